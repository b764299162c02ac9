using ActorLab.Checking;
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

    public required Lazy<IReadOnlyList<Standing>> Standings { get; init; }

    /// <summary>The lines of the roles' source that ran on the way to it.</summary>
    public required Lazy<IReadOnlyList<SourceLine>> Lines { get; init; }

    /// <summary>What is wrong, in the algorithm's terms; null if no property is broken.</summary>
    public string? Violation => Standings.Value.FirstOrDefault(standing => standing.Holds == false)?.Sentence;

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

/// <summary>The verdict on a property so far.</summary>
/// <param name="Name">Of the property.</param>
/// <param name="Claim">What it claims.</param>
/// <param name="Holds">Null where nothing has been judged.</param>
/// <param name="Sentence">What was judged, what is wrong, or why nothing was judged.</param>
public sealed record Standing(string Name, string Claim, bool? Holds, string Sentence)
{
    public VerdictKind Verdict => Holds switch
    {
        true => VerdictKind.Holds,
        false => VerdictKind.Violated,
        null => IsInDoubt ? VerdictKind.Undecided : VerdictKind.NotJudged,
    };

    /// <summary>Whether there was something to judge, and it could not be judged.</summary>
    public bool IsInDoubt { get; private init; }

    public string? Headline { get; private init; }

    /// <summary>The same, after the headline that names a false premise, if there is one.</summary>
    public Standing Under(string? headline) =>
        headline is null ? this : this with { Sentence = $"{headline} {Sentence}", Headline = headline };

    public static Standing Held(Property property) => new(property.Name, property.Claim, true, "It has held after every step so far.");

    public static Standing NotJudged(Property property, string why) => new(property.Name, property.Claim, null, why);

    public static Standing InDoubt(Property property, string why) => NotJudged(property, why) with { IsInDoubt = true };

    public static Standing Broken(Property property, string sentence) => new(property.Name, property.Claim, false, sentence);

    public static Standing Failure(string sentence) => new("The code", "No turn throws, or fails an assertion.", false, sentence);

    /// <summary>A role may assert what its links promise. Once they have broken that promise, its failure proves no mistake.</summary>
    public static Standing Failure(string sentence, Scenario scenario, FaultsSoFar faults) =>
        faults.RepeatedMessages && scenario is { Network: { FifoPerLink: true, Duplicating: false }, Faults.Duplicates: 0 }
            ? Failure($"A message was repeated, and it assumes that none is. {sentence}") with { Holds = null, IsInDoubt = true }
            : Failure(sentence);

    public static Standing WithoutEvidence(Property property) => NotJudged(
        property, $"It has nothing to check yet: there has been no {property.TestedBy?.Noun ?? "step"}.");

    public static Standing Outside(Property property, Assumption assumption) =>
        InDoubt(property, $"The algorithm assumes what is no longer true: {assumption.Claim}");
}
