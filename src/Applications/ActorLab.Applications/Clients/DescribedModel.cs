using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>A description's own model, for the lab's checker of linearizability. A node runs its code.</summary>
/// <param name="workload">Its name.</param>
/// <param name="ask">Throws <see cref="CommandFailed"/> if the node or the model fails.</param>
internal sealed class DescribedModel(string workload, Func<ModelQuery, ModelAnswer> ask) : HistoryModel
{
    private readonly Dictionary<(int State, long Command), ModelAnswer> _answers = [];
    private string? _trouble;

    public override string Name => workload;

    public override string Summary => "the description's own";

    public RunFinding Judge(string name, History history, CancellationToken stopped)
    {
        var examined = new LinearizabilityJudge(this, typeof(PlainCall)).Examine(history, stopped);
        return _trouble is null ? RunFinding.Of(name, examined) : new(name, Basis.Clients, VerdictKind.Undecided, _trouble);
    }

    public override string? ObjectOf(HistoryOperation operation) => ((PlainCall)operation.Command).Key;

    public override string Describe(HistoryOperation operation) =>
        Answer(0, operation).Command + (operation.Outcome == Outcome.Ok ? $": {operation.Reply}" : "");

    public override Specification Specify(ReadOnlySpan<HistoryOperation> operations, Span<int> kinds)
    {
        for (var i = 0; i < operations.Length; i++)
        {
            kinds[i] = i;
        }

        return new OfOneKey(this, [.. operations]);
    }

    private ModelAnswer Answer(int state, HistoryOperation operation)
    {
        var command = (long)((PlainCall)operation.Command).Value!;
        lock (_answers)
        {
            try
            {
                if (_trouble is null && !_answers.ContainsKey((state, command)))
                {
                    _answers[(state, command)] = ask(new(workload, state, command));
                }
            }
            catch (CommandFailed e)
            {
                _trouble = $"The model could not be run. {e.Message}";
            }

            return _answers.GetValueOrDefault((state, command)) ?? new(Specification.None, "", $"command {command}", "");
        }
    }

    private sealed class OfOneKey(DescribedModel model, HistoryOperation[] operations) : Specification
    {
        private readonly Dictionary<int, string> _states = [];

        public override int Initial => 0;

        public override int Step(int state, int kind)
        {
            var operation = operations[kind];
            var answer = model.Answer(state, operation);
            _states[answer.State] = answer.StateJson;
            return operation.Outcome != Outcome.Ok || $"{operation.Reply}" == answer.ReplyJson ? answer.State : None;
        }

        public override bool Observes(int kind) => false;

        public override string Describe(int state) => _states.GetValueOrDefault(state, "the first state");
    }
}
