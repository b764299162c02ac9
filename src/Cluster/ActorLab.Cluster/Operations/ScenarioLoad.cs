namespace ActorLab.Cluster;

/// <summary>How a <see cref="Draw"/> ended.</summary>
/// <param name="Outcome">As the client role reported it.</param>
/// <param name="Text">The reply as text, or why there is none.</param>
/// <param name="Judged">The reply for the history's judge, in the place of the text: see <see cref="JudgedForm"/>.</param>
public sealed record DrawnAnswer(Outcome Outcome, string Text, byte[]? Judged = null);

/// <summary>
/// The workload that the simulator runs, on the cluster. A client and a node both draw an operation from the same seed, so the client
/// knows what it asked even if the node dies, and a workload needs no second form for the wire.
/// </summary>
public sealed class ScenarioLoad(ClusterForm form, Scenario scenario, IReadOnlyDictionary<string, int> parameters)
{
    private const int MaxReplyLength = 200;

    /// <summary>Null if no operation of the scenario is ever answered.</summary>
    public ClientLoad? Load { get; } = form.Test.LoadOf(scenario) ?? Repeating(scenario.Workload);

    public bool RepeatsPlanned => form.Test.LoadOf(scenario) is null;

    public Seq<PlannedOperation> Planned => scenario.Workload;

    /// <summary>Null if its history is kept as text.</summary>
    public JudgedForm? Judged { get; } =
        (form.Test.GuaranteeOf(parameters) ?? form.Test.KeptAs) is { } guarantee ? JudgedForm.Of(guarantee) : null;

    /// <summary>What the history, as it is kept, is judged by; null if the scenario guarantees nothing about histories.</summary>
    public HistoryGuarantee? Guarantee => form.Test.GuaranteeOf(parameters) is null ? null : Judged!.Guarantee;

    /// <exception cref="FormatException">The workload has no such operation.</exception>
    public object MessageOf(NodeId node, Draw draw) => (draw.Seed, new Address(node, draw.Role)) switch
    {
        ({ } seed, var client) when Load is not null && Load.Clients.Contains(client) =>
            (Load.NextAmong?.Invoke(draw.Users) ?? Load.Next)(new Dice(seed), client, draw.Number),
        (null, _) when draw.Number >= 0 && draw.Number < Planned.Count => Planned[(int)draw.Number].Message,
        _ => throw new FormatException($"The workload of {scenario.Name} has no such operation."),
    };

    /// <summary>The command of a message, as the history has it.</summary>
    public object CommandOf(Address client, object message) => Translate(client, message, null).Command;

    public DrawnAnswer Tell(Address client, object message, OperationResult result) =>
        result.Outcome != Outcome.Ok ? new(result.Outcome, result.Reason)
        : Judged?.Write(Translate(client, message, result.Reply).Reply) is { } bytes ? new(Outcome.Ok, "", bytes)
        : new(Outcome.Ok, result.Reply is null ? "" : SafeText.Shorten(form.Live.Describe(result.Reply) ?? RecordWords.Of(result.Reply), MaxReplyLength));

    /// <summary>Without a load of its own, users who wait for an answer ask for their planned operations again and again.</summary>
    private static ClientLoad? Repeating(Seq<PlannedOperation> planned)
    {
        var awaited = planned.Where(one => one.Message is Invoke { Operation: > 0 }).ToLookup(one => one.Target, one => (Invoke)one.Message);
        return awaited.Count == 0 ? null : new ClientLoad([.. awaited.Select(client => client.Key)], (dice, client, number) =>
            awaited[client].ElementAt(dice.Next(awaited[client].Count())) with { Operation = number });
    }

    private HistoryOperation Translate(Address client, object message, object? reply)
    {
        var command = (message as Invoke)?.Command ?? message;
        var operation = new HistoryOperation(client, 0, command, 0, reply is null ? null : 0, reply is null ? Outcome.Unknown : Outcome.Ok, reply);
        return Judged?.Translate(operation) ?? operation;
    }

    private sealed class Dice(int seed) : IChoices
    {
        private readonly Random _random = new(seed);

        public int Next(int options) => _random.Next(options);
    }
}
