using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class MutexMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            options => new RepliesAtOnce(options), "A node that is inside, or waits with an earlier request, defers its reply.",
            MutexProperties.MutualExclusion, MutexProperties.NoIncrementIsLost),
        Of(
            options => new CountsOnlyItsOwn(options), "The sequence number of a request is higher than any that its node has received.",
            MutexProperties.MutualExclusion, MutexProperties.NoIncrementIsLost),
        Of(
            options => new IgnoresTheTieBreak(options), "Between requests with the same sequence number, the lower node goes first.",
            MutexProperties.NoStarvation),
        Of(
            options => new LetsTheHigherNodeFirst(options), "Between requests with the same sequence number, the lower node goes first.",
            MutexProperties.RequestsInOrder),
        Of(
            options => new ForgetsDeferredReplies(options), "A node that leaves the critical section sends the replies that it deferred.",
            MutexProperties.NoStarvation),
        Of(
            options => new LeavesBeforeItHasWritten(options), "A node leaves the critical section when its work there is done.",
            MutexProperties.NoIncrementIsLost),
    ];

    private static Mutant Of<T>(Func<MutexOptions, T> process, string givesUp, params Seq<string> breaks)
        where T : MutexProcess =>
        Mutant.Of<T>(MutexScenario.Family, givesUp, breaks, given => MutexScenario.Variant.With(given, process)) with { Check = new("nodes=2 entries=2") };

    private sealed class RepliesAtOnce(MutexOptions options) : RicartAgrawala(options)
    {
        protected override bool IsLater(long theirs, NodeId sender, long ours, NodeId self) => false;
    }

    private sealed class CountsOnlyItsOwn(MutexOptions options) : RicartAgrawala(options)
    {
        protected override long Highest(long highest, long heard) => highest;
    }

    /// <summary>Two with the same sequence number defer each other for ever.</summary>
    private sealed class IgnoresTheTieBreak(MutexOptions options) : RicartAgrawala(options)
    {
        protected override bool IsLater(long theirs, NodeId sender, long ours, NodeId self) => theirs >= ours;
    }

    private sealed class LetsTheHigherNodeFirst(MutexOptions options) : RicartAgrawala(options)
    {
        protected override bool IsLater(long theirs, NodeId sender, long ours, NodeId self) => base.IsLater(theirs, self, ours, sender);
    }

    private sealed class ForgetsDeferredReplies(MutexOptions options) : RicartAgrawala(options)
    {
        protected override MutexState Release(MutexState state, Turn<MutexMessage> turn) =>
            base.Release(state.With(Of(state) with { DeferredReplies = [] }), turn);
    }

    /// <summary>Its write is still on its way when the next one reads.</summary>
    private sealed class LeavesBeforeItHasWritten(MutexOptions options) : RicartAgrawala(options)
    {
        protected override MutexState WriteNext(MutexState state, long count, Turn<MutexMessage> turn) =>
            Finish(base.WriteNext(state, count, turn), turn);
    }
}
