using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>All that the page shows of one moment of a run. It never changes, so going back costs nothing.</summary>
public sealed record Scene
{
    /// <summary>Microseconds of a watched run; 0 in a steered one.</summary>
    public long Time { get; init; }

    /// <summary>When something next comes due in a watched run; null if nothing will.</summary>
    public long? NextDue { get; init; }

    /// <summary>The same without the timers that only look whether their round can end.</summary>
    public long? NextChange { get; init; }

    public IReadOnlyList<RoleState> States { get; init; } = [];

    /// <summary>The variables of a model that has no roles.</summary>
    public IReadOnlyList<VariableFrame> Variables { get; init; } = [];

    /// <summary>What such a model draws of them.</summary>
    public Seq<Figure> Figures { get; init; }

    public Set<NodeId> Down { get; init; }

    public Set<NodeId> Paused { get; init; }

    public Set<Link> Cuts { get; init; }

    public Seq<LinkRule> Rules { get; init; }

    /// <summary>The commands that wait for their answers at this moment.</summary>
    public IReadOnlyList<Reply> Waiting { get; init; } = [];

    /// <summary>The commands that have ended since the scene before.</summary>
    public IReadOnlyList<Reply> Answered { get; init; } = [];

    /// <summary>The command that led to this scene; null if none did.</summary>
    public string? ReplyId { get; init; }

    public IReadOnlyList<Flight> Flights { get; init; } = [];

    /// <summary>Whether the step that led here lost a message.</summary>
    public bool HasLostMessage { get; init; }

    public IReadOnlyList<RunningTimer> Timers { get; init; } = [];

    /// <summary>The faults since the scene before, in order. A run has branches, so its scenes are its record.</summary>
    public IReadOnlyList<FaultAction> Faults { get; init; } = [];

    /// <summary>The turns since the scene before.</summary>
    public IReadOnlyList<Happening> Turns { get; init; } = [];

    /// <summary>What the crashes of a watched run have undone so far.</summary>
    public Seq<UndoneTurns> Undone { get; init; }

    /// <summary>What led to it.</summary>
    public required Lazy<IReadOnlyList<ToldTurn>> Told { get; init; }

    public required Lazy<IReadOnlyList<RunFinding>> Findings { get; init; }

    /// <summary>The lines of the roles' source that ran on the way to it.</summary>
    public required Lazy<IReadOnlyList<SourceLine>> Lines { get; init; }

    /// <summary>What is wrong, in the algorithm's terms; null if no property is broken.</summary>
    public string? Violation => Findings.Value.FirstOrDefault(finding => finding.IsBroken)?.Sentence;

    /// <summary>Why the run cannot go on; null if it can.</summary>
    public string? Ending { get; init; }

    /// <summary>Whether a turn on the way to this scene has outlived all crashes.</summary>
    public bool Keeps(Happening turn) => Undone.IsEmpty || !Undone.Any(undone => undone.Include(turn));
}

public sealed record RoleState(Address Address, object State);

/// <summary>A message under way.</summary>
/// <param name="Id">As the commands of <c>time</c> take it.</param>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Message">Its contents.</param>
/// <param name="Commands">Those of <c>time</c> that apply to it.</param>
public sealed record Flight(long Id, Address From, Address To, object Message, IReadOnlyList<string> Commands)
{
    /// <summary>When it was sent.</summary>
    public long Left { get; init; }

    /// <summary>When it arrives; null if it waits for the person who plays.</summary>
    public long? Due { get; init; }

    public bool IsLie { get; init; }

    /// <summary>Whether it has yet to leave, because its sender's disk is not safe. It gets another id when it leaves.</summary>
    public bool WaitsForDisk { get; init; }

    /// <summary>As frames list it; null until it is first shown.</summary>
    public Cached<FlightFrame>? Frame { get; set; }
}

/// <summary>An armed timer, which expires at <paramref name="Due"/> after <paramref name="Length"/> microseconds in all.</summary>
public sealed record RunningTimer(Address Role, string Name, long Due, long Length);
