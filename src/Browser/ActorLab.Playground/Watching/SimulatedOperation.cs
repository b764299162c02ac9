using System.Buffers;
using System.Text.Json.Nodes;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>An operation that the console has given to one simulated role.</summary>
internal sealed class SimulatedOperation(ClusterForm form, RoleSlot role, OperationRequest request)
{
    public const int Done = 200;

    private const int NotDone = 503;
    private const int Unknown = 504;

    private readonly object _before = SimulatedNodes.StateOf(role);
    private readonly long _incarnation = role.Node.Incarnation;
    private OperationAnswer? _answer;

    public RoleSlot Role => role;

    public object Message { get; } = MessageOf(form, role.Binding, request);

    /// <summary>A command that is itself a message carries no operation number, so the role cannot answer it.</summary>
    public bool IsOneWay => ReferenceEquals(Message, request.Command);

    public HistoryEvent.Completed? Completion { get; set; }

    public OperationAnswer Answer => _answer ?? OperationAnswer.Error(Unknown,
        $"{role.Address} {(HasCrashed ? CrashClause : "did not answer in time")}. It is unknown whether this took effect.");

    /// <summary>What the answer says of a node that has crashed.</summary>
    public required string CrashClause { get; init; }

    private bool HasCrashed => !role.Node.IsUp || role.Node.Incarnation != _incarnation;

    /// <summary>A form may have other roles than the scenario. A role understands an operation if it can encode its example.</summary>
    public static bool IsUnderstood(Scenario scenario, ClusterForm form, OperationKind kind)
    {
        if (scenario.Placements.FirstOrDefault(placement => placement.Address.Role == kind.Role)?.Role is not { } binding)
        {
            return false;
        }

        try
        {
            var example = kind.Parameters.Where(parameter => !parameter.Optional || parameter.Example is not null)
                .ToMap(parameter => parameter.Name, parameter => parameter.Example ?? $"{parameter.Range?.Least ?? 1}");
            var trial = new OperationRequest(kind.Role, 1, kind.Build(example), kind.Limit ?? FormSyntax.UsualLimit);
            binding.WriteMessage(new ArrayBufferWriter<byte>(), MessageOf(form, binding, trial));
            return true;
        }
        catch (Exception error) when (error is InvalidCastException or FormatException)
        {
            return false;
        }
    }

    /// <summary>Looks for the answer, and returns false while one may still come.</summary>
    public bool TryFinish()
    {
        if (_answer is null && Completion is { } completed)
        {
            _answer = AnswerOf(completed);
            if (_answer.Status == Done && form.FinalAnswerTo(request.Command) is { } final)
            {
                _answer = HasCrashed ? null : final(_before, SimulatedNodes.StateOf(role));
            }
        }

        return _answer is not null || HasCrashed;
    }

    private static object MessageOf(ClusterForm form, RoleBinding binding, OperationRequest request) =>
        form.Invoke?.Invoke(request) ?? binding.MessageFor(request);

    private OperationAnswer AnswerOf(HistoryEvent.Completed completed) => completed switch
    {
        { Outcome: Outcome.Unknown } => OperationAnswer.Error(Unknown, completed.Reason),
        { Outcome: Outcome.Failed } => OperationAnswer.Error(NotDone, completed.Reason),
        { Reply: { } reply and not Betray } =>
            form.Answer?.Invoke(reply) ?? OperationAnswer.Ok(new JsonObject { ["reply"] = Canonical.Text(reply) }),
        _ => OperationAnswer.Ok([]),
    };
}
