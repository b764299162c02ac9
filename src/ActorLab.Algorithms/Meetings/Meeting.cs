using ActorLab.Algorithms.BenOr;
using ActorLab.Core;

namespace ActorLab.Algorithms.Meetings;

/// <summary>What a member reports to the convener.</summary>
/// <param name="Decision">Its value and round.</param>
/// <param name="Missed">In a synchronous protocol, the nodes of which a message did not come in its round.</param>
public sealed record Conclusion(Decision Decision, Set<NodeId> Missed);

/// <summary>
/// A message of the protocol, a conclusion for the convener, or neither, which is the convener's call. Whichever reaches a member first
/// makes it join the meeting.
/// </summary>
public sealed record Letter<TMessage>(Instance Meeting, TMessage? Said, Conclusion? Conclusion)
    where TMessage : class;

/// <summary>What the loyal members have reported, as far as the convener has heard.</summary>
public sealed record Minutes(Tally Tally, Set<NodeId> Missed)
{
    public bool IsComplete => Tally.Decisions.Count == Tally.Plan.Loyal.Count;

    /// <summary>Whether every loyal member reported, and got every message of a loyal member in its round.</summary>
    public bool WasSynchronous => IsComplete && Missed.Intersect(Tally.Plan.Loyal).IsEmpty;

    public Minutes With(NodeId member, Conclusion conclusion) =>
        new(Tally with { Decisions = Tally.Decisions.Set(member, conclusion.Decision) }, Missed.Union(conclusion.Missed));

    public override string ToString() => string.Join(" and ", Tally.Decisions.Select(one => $"{one.Key} decided {one.Value.Value}"));
}
