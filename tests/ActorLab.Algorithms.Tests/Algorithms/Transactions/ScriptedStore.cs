using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using ActorLab.Core.Entities;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Tests.Transactions;

/// <summary>Three coordinators and three ranges in virtual time. Messages arrive at once, and every one arrives twice.</summary>
internal sealed class ScriptedStore
{
    private const long Bound = 1_000;

    private static readonly RoleBinding Coordinator = RoleBinding.Of(new TxCoordinator(KeySpan.Split(3)));
    private static readonly RoleBinding Range = RoleBinding.Of(new KeyRange(NodeId.Range(3)));

    private readonly Dictionary<Address, object> _states = [];
    private readonly Dictionary<(Address Where, string Name), (long At, Timer Timer)> _timers = [];
    private readonly Queue<(Address To, Input Input)> _mail = [];
    private readonly List<Answer> _answers = [];
    private long _now = 1_000_000;

    /// <summary>How far n2's clock is off, in microseconds.</summary>
    public long SkewOfN2 { get; set; }

    public bool IsN2CutOff { get; set; }

    /// <summary>What the judge of a cluster would have seen.</summary>
    public TxGraph Graph { get; private set; } = new();

    public RangeState RangeOf(string name) => (RangeState)_states[KeyRange.Kind.At(name)];

    public TxState NodeOf(int node) => (TxState)_states[CoordinatorOn(node)];

    public Answer Begin(string session, TxLevel level = TxLevel.Serializable, int node = 1) => Ask(new TxCommand.Begin(session, level), node);

    public Answer Do(string session, string statement, int node = 1) =>
        Ask(new TxCommand.Execute(session, statement == "commit" ? new Statement.Commit() : TxScript.Parse(statement)[0]), node);

    public Answer Run(string script, TxLevel level = TxLevel.Serializable, int node = 1) => Ask(new TxCommand.Run(level, TxScript.Parse(script)), node);

    /// <summary>To a range, a move is a crash and a boot.</summary>
    public void Move(string range) => Take(KeyRange.Kind.At(range), new Input.Boot(RangeOf(range).Disk));

    public void Restart(int node) => Deliver(CoordinatorOn(node), new Input.Boot(Coordinator.ReadDisk(Coordinator.WriteDisk(NodeOf(node).Disk))));

    public void Pass(double seconds)
    {
        var end = _now + (long)(seconds * 1e6);
        while (_timers.Count > 0 && _timers.MinBy(timer => timer.Value.At) is var (key, (at, timer)) && at <= end)
        {
            _now = Math.Max(_now, at);
            _timers.Remove(key);
            Deliver(key.Where, new Input.Expire(timer));
        }

        _now = end;
    }

    private static Address CoordinatorOn(int node) => new(new NodeId($"n{node}"), CommitPlaces.CoordinatorRole);

    private Answer Ask(TxCommand command, int node)
    {
        _now += 10;
        _answers.Add(new Answer());
        Deliver(CoordinatorOn(node), new Input.Deliver(Address.Outside, new Invoke(_answers.Count, command)));
        return _answers[^1];
    }

    private void Deliver(Address to, Input input)
    {
        for (_mail.Enqueue((to, input)); _mail.TryDequeue(out var next);)
        {
            Take(next.To, next.Input);
        }
    }

    private void Take(Address where, Input input)
    {
        var (role, shown) = (KeyRange.Kind.Has(where) ? Range : Coordinator, _now + (where == CoordinatorOn(2) ? SkewOfN2 : 0));
        var context = new TurnContext(where, null!, () => new ClockInterval(shown - Bound, shown + Bound));
        var before = _states.GetValueOrDefault(where) ?? role.Boot(role.EmptyDisk, context).State;
        var step = role.Take(before, input, context);
        var posted = input is Input.Deliver(var from, TxMessage message) ? new Input.Deliver(from, new Letter<TxMessage>(from, where, message, 0)) : input;
        Graph = Graph.After(new Happening(where, posted, before, step.State, step.Effects));
        _states[where] = step.State;
        foreach (var effect in step.Effects)
        {
            switch (effect)
            {
                case Effect.Send send when !IsN2CutOff || (where != CoordinatorOn(2) && send.To != CoordinatorOn(2)):
                    _mail.Enqueue((send.To, new Input.Deliver(where, send.Message)));
                    _mail.Enqueue((send.To, new Input.Deliver(where, send.Message)));
                    break;
                case Effect.StartTimer(var timer):
                    _timers[(where, timer.Name)] = (_now + (long)timer.Earliest.TotalMicroseconds, timer);
                    break;
                case Effect.CancelTimer(var name):
                    _timers.Remove((where, name));
                    break;
                case Effect.Report(HistoryEvent.Completed end):
                    _answers[(int)end.Operation - 1].Source.SetResult(end);
                    break;
            }
        }
    }

    internal sealed class Answer
    {
        public TaskCompletionSource<HistoryEvent.Completed> Source { get; } = new();

        public bool Waits => !Source.Task.IsCompleted;

        public TxReply? Reply => Waits ? null : (TxReply?)Source.Task.Result.Reply;

        /// <summary>The rows if there are any, else the summary or the refusal.</summary>
        public string Text => Waits ? "waits" : Reply is null ? Source.Task.Result.Reason : Reply.Rows.IsEmpty ? Reply.Summary : string.Join(", ", Reply.Rows);
    }
}
