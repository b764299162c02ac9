namespace ActorLab.Seeded;

/// <summary>What the processes of a traced run write together. Writing takes no step and draws no dice.</summary>
public sealed class ActLog
{
    private const int MaxKept = 200_000;

    private readonly List<Act> _all = [];

    /// <summary>By the ids of their hops.</summary>
    private readonly Dictionary<int, Act> _messages = [];
    private int _lastForgotten;
    private int _lastHop;

    /// <summary>In their order, without those that stand for hops.</summary>
    public IReadOnlyList<Act> All => _all;

    /// <summary>How many steps all processes have written to the record of messages.</summary>
    public int Steps { get; set; }

    /// <summary>One for each process. It gives that process's steps as JSON, with times from the given microsecond.</summary>
    public List<Func<long, string>> StepReaders { get; } = [];

    /// <summary>The hops that have left in a packet and have not arrived, by the packet's receiver and hash, the oldest first.</summary>
    public Dictionary<(string Node, int Packet), List<(Act Message, bool IsOwn)>> InFlight { get; } = [];

    /// <summary>From this time on, the first handler of the user's stops in the debugger. Null for none.</summary>
    public TimeSpan? BreaksAt { get; set; }

    /// <summary>Null unless a person plays the run. Then each reader gives only the steps since its last call.</summary>
    public MessageHolds? Holds { get; init; }

    /// <summary>After this many more steps of a program, the world's breakpoint is reached at once. Null for no such limit.</summary>
    public int? StepsToHalt { get; set; }

    public Act? LastOperation { get; private set; }

    /// <summary>The record has a step at which "Next message" halts.</summary>
    public void CountHalt()
    {
        if (StepsToHalt > 0 && --StepsToHalt == 0 && World.Current.Breakpoint is var (_, reached))
        {
            World.Current.Breakpoint = (TimeSpan.Zero, reached);
        }
    }

    /// <summary>A played run has no report, and may go on for hours. So it keeps only the hops that can still be causes.</summary>
    public void ForgetOld()
    {
        _all.Clear();
        while (_lastForgotten < _lastHop - MaxKept)
        {
            _messages.Remove(++_lastForgotten);
        }
    }

    public Act Add(Act act)
    {
        if (act.Kind == ActKind.Operation)
        {
            LastOperation = act;
        }

        if (act.Kind == ActKind.Message)
        {
            _messages[act.Hop] = act;
        }
        else if (_all.Count < MaxKept)
        {
            _all.Add(act);
        }

        return act;
    }

    /// <summary>Hops count across all processes, so a cause may be on another node.</summary>
    public int NextHop() => ++_lastHop;

    /// <summary>The act that stands for a hop; null for the id 0.</summary>
    public Act? MessageOf(int hop) => _messages.GetValueOrDefault(hop);
}
