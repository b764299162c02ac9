using ActorLab.Core;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Cluster.Crdt;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class CrdtMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            (members, interval) => new SumsAtMerge(members, interval), "Section 2.1: a merge is a least upper bound, so that a repeated update counts once.",
            "replicas=2 type=1 updates=1", CrdtProperties.CountersCount, CrdtProperties.StrongEventualConsistency),
        Of(
            (members, interval) => new NoTieBreak(members, interval), "LWW-Register: timestamps have a total order, with ties broken by node.",
            "replicas=2 type=4 updates=2", CrdtProperties.LastWriterWins, CrdtProperties.StrongEventualConsistency),
        Of(
            (members, interval) => new CollectsTombstonesEarly(members, interval),
            "OR-Set: a removed addition stays in the version vector, because others may still send it.",
            "replicas=2 type=3 updates=2", CrdtProperties.ObservedRemove, CrdtProperties.StrongEventualConsistency),
        Of(
            (members, interval) => new GossipsOnce(members, interval), "Section 2.1: replicas send their state infinitely often, so that losses do not matter.",
            "replicas=2 updates=1 drops=0 duplicates=0", CrdtProperties.Convergence),
        Of(
            (members, interval) => new Overwrites(members, interval), "Section 2.1: a replica merges the state that it gets with its own.",
            "replicas=2 type=1 updates=2", CrdtProperties.CountersCount, CrdtProperties.StrongEventualConsistency),
        Of(
            (members, interval) => new KeepsTheLargerTotal(members, interval), "G-Counter: a merge compares the counts node by node.",
            "replicas=2 type=1 updates=2", CrdtProperties.CountersCount),
    ];

    private static Mutant Of<T>(Func<Set<NodeId>, TimeSpan, T> make, string givesUp, string check, params Seq<string> breaks)
        where T : Gossiper =>
        Mutant.Of<T>(CrdtScenario.Family, givesUp, breaks, given => ScenarioOf(given, make)) with
        {
            Check = new(check),
            Simulate = new("type=0 updates=0", FaultMixes.Restless with { CrashEvery = TimeSpan.Zero }),
        };

    private static Scenario ScenarioOf<T>(ScenarioArguments given, Func<Set<NodeId>, TimeSpan, T> make)
        where T : Gossiper =>
        CrdtScenario.With(given, make) with
        {
            Illustration = CrdtCards.IllustrationOf(given, showsBookkeeping: !typeof(T).IsSubclassOf(typeof(Naive))),
        };

    /// <summary>Its mistake can be seen from the values alone, so the stage shows only those.</summary>
    private abstract class Naive(Set<NodeId> members, TimeSpan interval) : Gossiper(members, interval);

    private sealed class Overwrites(Set<NodeId> members, TimeSpan interval) : Naive(members, interval)
    {
        protected override Replica Merge(Replica mine, Replica theirs) => theirs;
    }

    private sealed class KeepsTheLargerTotal(Set<NodeId> members, TimeSpan interval) : Naive(members, interval)
    {
        protected override Replica Merge(Replica mine, Replica theirs) =>
            base.Merge(mine, theirs) with { Grows = theirs.Grows.Value > mine.Grows.Value ? theirs.Grows : mine.Grows };
    }

    private sealed class SumsAtMerge(Set<NodeId> members, TimeSpan interval) : Naive(members, interval)
    {
        protected override Replica Merge(Replica mine, Replica theirs) => base.Merge(mine, theirs) with
        {
            Grows = theirs.Grows.State.Aggregate(mine.Grows, (sum, one) => sum.Increment(one.Key, one.Value)).ResetDelta(),
        };
    }

    private sealed class NoTieBreak(Set<NodeId> members, TimeSpan interval) : Gossiper(members, interval)
    {
        protected override Replica Merge(Replica mine, Replica theirs) =>
            mine.Register is { } register && register.Timestamp == theirs.Register?.Timestamp
                ? base.Merge(mine, theirs) with { Register = register }
                : base.Merge(mine, theirs);
    }

    private sealed class CollectsTombstonesEarly(Set<NodeId> members, TimeSpan interval) : Naive(members, interval)
    {
        protected override ReplicaProjection Keep(ReplicaProjection replica)
        {
            var inForce = replica.Set.Dots.Values.SelectMany(dots => dots).GroupBy(dot => dot.Key, dot => dot.Value);
            return replica with { Set = replica.Set with { Seen = inForce.ToMap(dots => dots.Key, dots => dots.Max()) } };
        }
    }

    private sealed class GossipsOnce(Set<NodeId> members, TimeSpan interval) : Gossiper(members, interval)
    {
        public override GossiperState Expire(GossiperState state, Timer timer, Turn<GossipMessage> turn)
        {
            Spread(state, turn);
            return state;
        }
    }
}
