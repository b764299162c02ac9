using ActorLab.Exhibits;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>How a run ends for the nodes that are up and honest, from the best to the worst.</summary>
internal enum TrialOutcome
{
    Decides,

    /// <summary>All decide, but against the request.</summary>
    Aborts,

    /// <summary>A majority decides, and the rest waits.</summary>
    Majority,

    Waits,

    /// <summary>A property is violated.</summary>
    Breaks,
}

/// <summary>One simulated run, in which a protocol is asked for one decision and meets one fault.</summary>
internal sealed class Trial
{
    public const int Seconds = 3;

    /// <summary>Ends a run whose rounds follow each other without any timeout.</summary>
    private const int MaxMoments = 10_000;

    private readonly Protocol _protocol;
    private readonly List<NodeId> _nodes;
    private readonly List<NodeId> _liars;

    public Trial(AlgorithmSet algorithms, Protocol protocol, TrialFault fault, long seed)
    {
        _protocol = protocol;
        Run = WatchedRun.Of(algorithms, protocol.SetupFor(fault, seed));
        Tally = new DecisionTally(Run.Subject.Scenario!);
        _nodes = [.. Run.Subject.Nodes];
        var namedLiar = protocol.Trials[fault].Liar;
        _liars = [.. Parts.Where(part => part.IsTraitor || part.Node == namedLiar).Select(part => new NodeId(part.Node))];
        foreach (var request in protocol.Requests)
        {
            Run.Restore(request.Replace($" {protocol.Setup.Text("name")} ", $" {Run.Setup.Name} ", StringComparison.Ordinal));
        }

        Start = Run.Now;
        Count();
        IsComparable = TryToStrike(fault);
        if (IsComparable)
        {
            PassUntil(() => !Waiting.Any());
        }
    }

    public WatchedRun Run { get; }

    public DecisionTally Tally { get; }

    /// <summary>The moment of the request.</summary>
    public Moment Start { get; }

    /// <summary>The moment of the crash or partition; null if there is none.</summary>
    public Moment? Struck { get; private set; }

    /// <summary>What the fault was, as a sentence.</summary>
    public string Fault { get; private set; } = "Nothing fails.";

    /// <summary>Whether the first node leads, the request finds a quiet network, and the moment for the fault comes.</summary>
    public bool IsComparable { get; }

    public RunFinding? Broken => Run.Now.Scene.Findings.Value.FirstOrDefault(finding => finding.IsBroken);

    public TrialOutcome Outcome => Waiting.Count() switch
    {
        _ when Broken is not null => TrialOutcome.Breaks,
        0 => Tally.Decisions.Values.Any(decision => decision.Words == "aborts") ? TrialOutcome.Aborts : TrialOutcome.Decides,
        var waiting => 2 * (Deciders.Count() - waiting) > _nodes.Count ? TrialOutcome.Majority : TrialOutcome.Waits,
    };

    /// <summary>How many messages followed each other until the first node had decided or, if it only gives an order, all others.</summary>
    public int Delays => (_protocol.OnlyOthersDecide ? Deciders : Deciders.Take(1)).Max(node => Tally.Decisions[node].Delays);

    /// <summary>What became of each node, such as "n2 commits".</summary>
    public IEnumerable<string> Fates => _nodes.Select(node => $"{node} {FateOf(node)}");

    private IEnumerable<NodeId> Deciders => _nodes.Skip(_protocol.OnlyOthersDecide ? 1 : 0).Except(_liars).Except(Run.Now.Scene.Down);

    private IEnumerable<NodeId> Waiting => Deciders.Except(Tally.Decisions.Keys);

    private bool AnotherNodeLeads => Parts.Skip(1).Any(part => part.Leads is not null);

    private IEnumerable<PartFrame> Parts => new SceneFrames(Run).Now(drawsFigures: false).Parts.Select(part => part.Value);

    private string FateOf(NodeId node) => Tally.Decisions.GetValueOrDefault(node) switch
    {
        _ when Run.Now.Scene.Down.Contains(node) => "is down",
        _ when _liars.Contains(node) => "is the liar",
        _ when !Deciders.Contains(node) => "gave the order",
        var decision => decision?.Words ?? "has not decided",
    };

    private bool TryToStrike(TrialFault fault)
    {
        var first = _nodes[0];
        if (Start.Before?.Scene.Flights.Count > 0 || AnotherNodeLeads)
        {
            return false;
        }

        switch (fault)
        {
            case TrialFault.Liar or TrialFault.Fewer when _liars.Count > 0:
                Fault = $"{_liars[0]} is a liar among {_nodes.Count} nodes.";
                return true;
            case TrialFault.Other or TrialFault.Fewer:
                Strike($"node kill {_nodes[^1]}", $"{_nodes[^1]}, one of {_nodes.Count} nodes, dies at the start.");
                return true;
            case TrialFault.Leader
                when PassUntil(() => _nodes.Skip(1).All(node => Tally.Arrived.Contains((_protocol.Proposal, first, node)))):
                Strike($"node kill {first}", $"{first} dies once its {_protocol.Proposal} has reached the others.");
                return !_nodes.Skip(_protocol.OnlyOthersDecide ? 1 : 0).Any(Tally.Decisions.ContainsKey);
            case TrialFault.Partition
                when PassUntil(() => Tally.Arrived.Count(got => got.Name == _protocol.Answer && got.To == first) >= _protocol.Answers):
                var (near, far) = (_nodes[..(_nodes.Count / 2)], _nodes[(_nodes.Count / 2)..]);
                var moment = _protocol.Answer is { } answer
                    ? $"once {first} has received {Counted.Of(_protocol.Answers, $"{answer} message")}"
                    : "at the start";
                Strike(
                    $"partition split {string.Join(',', near)}|{string.Join(',', far)}",
                    $"A partition separates {string.Join(" and ", near)} from {string.Join(" and ", far)} {moment}.");
                return !far.Exists(Tally.Decisions.ContainsKey);
            default:
                return fault == TrialFault.None;
        }
    }

    private void Strike(string command, string sentence)
    {
        Run.Obey(command, Run.Now.Scene.Time);
        Count();
        Struck = Run.Now;
        Fault = sentence;
    }

    private bool PassUntil(Func<bool> isDone)
    {
        var end = Start.Scene.Time + (Seconds * TimeSpan.MicrosecondsPerSecond);
        while (!isDone() && Run.Now.Scene.NextChange <= end && Run.Now.Number < MaxMoments && Run.TryNext())
        {
            Count();
        }

        return isDone();
    }

    private void Count()
    {
        foreach (var turn in Run.Now.Scene.Turns)
        {
            Tally.Add(turn);
        }
    }
}
