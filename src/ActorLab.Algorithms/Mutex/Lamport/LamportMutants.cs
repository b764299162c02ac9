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
        Of(
            options => new IgnoresTies(options), "Names order the requests that have equal timestamps.",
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
    private class CountsAlone(MutexOptions options) : Lamport(options)
    {
        protected override MutexState Hear(MutexState state, NodeId sender, MutexMessage message, Turn<MutexMessage> turn)
        {
            var known = (LamportDatabase)state.Disk.Requests;
            if (message is MutexMessage.Request)
            {
                turn.Tell(At(sender), new MutexMessage.Ack(known.Clock));
            }

            var after = message switch
            {
                MutexMessage.Request(var time) => known with { Queue = known.Queue.Add(new Stamp(time, sender)) },
                MutexMessage.Ack => known with { Unheard = known.Unheard.Remove(sender) },
                MutexMessage.Release => Dequeue(known, sender),
                _ => known,
            };
            return state.Disk.Phase == Phase.Waiting && MayEnter(after) ? Enter(state.With(after), turn) : state.With(after);
        }
    }

    /// <summary>An attempt of the lesson that comes before the clock's rule, and so lacks that too.</summary>
    private sealed class IgnoresTies(MutexOptions options) : CountsAlone(options)
    {
        protected override bool MayEnter(LamportDatabase known) =>
            known.Unheard.IsEmpty && known.Queue.All(request => request.Time >= known.Number());
    }

    private sealed class KeepsReleasedRequests(MutexOptions options) : Lamport(options)
    {
        protected override LamportDatabase Dequeue(LamportDatabase known, NodeId sender) => known;
    }
}
