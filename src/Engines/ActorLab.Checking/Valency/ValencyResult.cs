using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The worlds that share one valency, that is, the same set of reachable decisions.</summary>
/// <param name="Name">Such as <c>bivalent</c>, <c>0-valent</c>, <c>none</c>.</param>
/// <param name="Decisions">The decisions that they have made or can still reach, as canonical text.</param>
/// <param name="Count">The number of such worlds.</param>
public sealed record ValencyClass(string Name, Seq<string> Decisions, long Count);

/// <summary>Two initial worlds that differ in the state of one process and have no reachable decision in common.</summary>
/// <param name="Differs">The process whose state differs.</param>
/// <param name="OneValency">The valency of the first world.</param>
/// <param name="One">The first world, as a story without steps.</param>
/// <param name="OtherValency">The valency of the second world.</param>
/// <param name="Other">The second world, as a story without steps.</param>
public sealed record AdjacentStarts(Address Differs, string OneValency, Story One, string OtherValency, Story Other);

/// <summary>
/// Lemma 2 of Fischer, Lynch and Paterson: a protocol that is correct in spite of one fault has a bivalent initial world.
/// </summary>
/// <param name="Bivalent">The first bivalent initial world, as a story without steps; null if there is none.</param>
/// <param name="Adjacent">If none is bivalent, the two adjacent initial worlds that the proof considers; null if there are none.</param>
public sealed record Lemma2(Story? Bivalent, AdjacentStarts? Adjacent);

/// <summary>An example for Lemma 3: a path from one bivalent world to another that ends with a given event.</summary>
/// <param name="Event">The event.</param>
/// <param name="Story">The path from an initial world to the first bivalent world, and on to the second.</param>
/// <param name="From">The number of steps to the first bivalent world.</param>
public sealed record LastEvent(string Event, Story Story, int From)
{
    /// <summary>Whether applying the event at once leads to a world that may be bivalent beyond the bounds.</summary>
    public bool IsOpen { get; init; }
}

/// <summary>A counterexample to Lemma 3: a bivalent world and an event that always ends bivalence, whatever steps come before it.</summary>
/// <param name="Event">The event.</param>
/// <param name="Story">The path from an initial world to that world, and on to one of the proof's two neighbours.</param>
/// <param name="From">The number of steps to the bivalent world.</param>
/// <param name="Neighbour">The step between the neighbours.</param>
/// <param name="OneValency">The valency after applying the event to the first neighbour.</param>
/// <param name="OtherValency">The valency after applying it to the second, which is one <paramref name="Neighbour"/> step further.</param>
/// <param name="SameProcess">Whether the event and that step belong to the same process, which is case 2 of the proof.</param>
public sealed record LastEventMissing(
    string Event, Story Story, int From, string Neighbour, string OneValency, string OtherValency, bool SameProcess);

/// <summary>
/// Lemma 3 of Fischer, Lynch and Paterson: given a bivalent world and an event that is applicable in it, some path that ends with that
/// event leads to a bivalent world. An event that its receiver has started to ignore counts as applied at that point, since it changes
/// nothing.
/// </summary>
/// <param name="Pairs">The number of pairs of a bivalent world and an event that is applicable in it.</param>
/// <param name="Found">The number of pairs for which such a path exists.</param>
/// <param name="Unknown">
/// The number of pairs with no such path in the explored part, where a constraint or normalisation hides the rest.
/// </param>
/// <param name="Example">
/// The nearest pair in which applying the event at once would end bivalence, so that other events must come first.
/// </param>
/// <param name="Missing">The nearest pair with no such path; null if there always is one.</param>
public sealed record Lemma3(long Pairs, long Found, long Unknown, LastEvent? Example, LastEventMissing? Missing)
{
    public long None => Pairs - Found - Unknown;
}

/// <summary>The random choices that would escape from a run that never decides.</summary>
/// <param name="Worlds">The number of worlds in the cycle from which the same events, with other random outcomes, end bivalence.</param>
/// <param name="Story">A path from an initial world into the cycle and out of it.</param>
/// <param name="From">The number of steps after which the path leaves the cycle.</param>
/// <param name="Valency">The valency of the path's last world.</param>
public sealed record WayOut(int Worlds, Story Story, int From, string Valency);

/// <summary>A fair run that never decides.</summary>
/// <param name="Story">The run: a path followed by a cycle that repeats forever.</param>
/// <param name="Cycle">The valencies of the worlds of its cycle.</param>
/// <param name="WayOut">How other random choices would escape from the cycle; null if none would.</param>
public sealed record UndecidedRun(Story Story, Seq<ValencyClass> Cycle, WayOut? WayOut);

/// <summary>The result of a valency analysis: which decisions the worlds of a consensus scenario can still reach.</summary>
/// <param name="Distinct">The number of distinct worlds within the constraint.</param>
/// <param name="Generated">The number of initial worlds plus steps taken.</param>
/// <param name="Depth">The distance, in steps, from an initial world to the most distant one.</param>
/// <param name="Complete">Whether every reachable world was explored; if not, nothing else is known.</param>
/// <param name="Elapsed">Wall-clock time.</param>
public sealed record ValencyResult(long Distinct, long Generated, int Depth, bool Complete, TimeSpan Elapsed)
{
    /// <summary>Why the exploration is not complete; null if it is.</summary>
    public string? StoppedBecause { get; init; }

    /// <summary>Whether a step of a role failed, which stopped the exploration.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Every decision made in any world, as canonical text.</summary>
    public Seq<string> Decisions { get; init; }

    public Seq<ValencyClass> Worlds { get; init; }

    public Seq<ValencyClass> Starts { get; init; }

    /// <summary>
    /// The number of worlds with at most one known decision and a path that leaves the constraint. They may be able to reach more decisions
    /// than reported.
    /// </summary>
    public long Open { get; init; }

    /// <summary>The number of bivalent worlds in which an event has several outcomes because a role makes a random choice.</summary>
    public long Choosing { get; init; }

    /// <summary>How many of the <see cref="Choosing"/> worlds have an outcome that ends bivalence by itself.</summary>
    public long ChoosingOut { get; init; }

    public Lemma2? Lemma2 { get; init; }

    /// <summary>The result for Lemma 3; null if the scenario has faults, because the lemma's events are turns only.</summary>
    public Lemma3? Lemma3 { get; init; }

    /// <summary>A fair run that never decides; null if every fair run decides.</summary>
    public UndecidedRun? Undecided { get; init; }

    public Seq<string> Remarks { get; init; }

    /// <summary><see cref="Worlds"/>, with the <see cref="Open"/> ones in classes of their own.</summary>
    public Seq<ValencyClass> KnownWorlds { get; init; }

    /// <summary>The same for <see cref="Starts"/>.</summary>
    public Seq<ValencyClass> KnownStarts { get; init; }
}
