using ActorLab.Core.Entities;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Cluster;

/// <summary>
/// Answers one region's claims and saves from the shared database. Calls block, so it has a thread of its own. A request that fails gets
/// no answer, and the region repeats it.
/// </summary>
internal sealed class SharedJournal(ShardedKind kind, SqlEntityStore store, Address address, IActorRef region) : UntypedActor
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    private readonly QuietLog _log = new(Context.GetLogger(), TimeSpan.FromSeconds(10));

    protected override void PreStart() => Try(() => store.Connect());

    protected override void OnReceive(object message)
    {
        // While the database hangs, repeats arrive faster than they fail. Dropping the old ones bounds the mailbox.
        if (message is Request request && Context.System.Scheduler.MonotonicClock - request.At < MaxAge)
        {
            Try(() => region.Tell(RoleEnvelope.FromHost(address, kind.Answer(address.Node, request.Message, store))));
        }
    }

    protected override void PostStop() => store.Dispose();

    private void Try(Action call)
    {
        try
        {
            call();
        }
        catch (Exception error)
        {
            // Drivers and codecs throw many things. None of them may be acknowledged, and all may pass.
            _log.Warning("The shared journal cannot be used, so entities wait", error.Message);
            store.Disconnect();
        }
    }

    internal sealed record Request(object Message, TimeSpan At) : INoSerializationVerificationNeeded;
}
