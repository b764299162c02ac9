using ActorLab.Core;
using static ActorLab.Algorithms.Mutex.MutexProperties;

namespace ActorLab.Algorithms.Mutex;

/// <summary>Wrong variants of Lamport's algorithm.</summary>
internal static class LamportMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of(
            options => new TrustsItsQueue(options), "A process enters only after a later message from every other (rule 5).",
            MutualExclusion, RequestsInOrder, NoIncrementIsLost),
        Of(
            options => new JumpsTheQueue(options), "A process enters only when its request is first in its queue (rule 5).",
            RequestsInOrder, MutualExclusion, NoIncrementIsLost),
        Of(options => new KeepsReleasedRequests(options), "A RELEASE removes its sender's request from the queue (rule 4).", NoStarvation),
        Of(
            options => new CountsAlone(options), "A clock moves past every timestamp that it receives (IR2).",
            MutualExclusion, RequestsInOrder, NoIncrementIsLost),
    ];

    private static Mutant Of<T>(Func<MutexOptions, T> process, string givesUp, params Seq<string> breaks)
        where T : Lamport =>
        Mutant.Of<T>(LamportScenario.Family, givesUp, breaks, given => LamportScenario.Variant.With(given, process)) with { Check = new("nodes=2") };

    private sealed class TrustsItsQueue(MutexOptions options) : Lamport(options)
    {
        protected override bool MayEnter(LamportDatabase known) => base.MayEnter(known with { Unheard = [] });
    }

    private sealed class JumpsTheQueue(MutexOptions options) : Lamport(options)
    {
        protected override bool MayEnter(LamportDatabase known) => known.Unheard.IsEmpty;
    }

    /// <summary>Its timestamps cannot show that a message is later than a request, so it waits for the ACK itself.</summary>
    private sealed class CountsAlone(MutexOptions options) : Lamport(options)
    {
        protected override MutexState Hear(MutexState state, NodeId sender, MutexMessage message, Turn<MutexMessage> turn)
        {
            if (message is MutexMessage.Ack && state.Disk.Requests is LamportDatabase known)
            {
                state = state.With(known with { Unheard = known.Unheard.Remove(sender) });
            }

            return base.Hear(state, sender, message, turn);
        }

        private protected override LamportDatabase Witness(LamportDatabase known, NodeId sender, long time) => known;
    }

    private sealed class KeepsReleasedRequests(MutexOptions options) : Lamport(options)
    {
        protected override LamportDatabase Dequeue(LamportDatabase known, NodeId sender) => known;
    }
}
