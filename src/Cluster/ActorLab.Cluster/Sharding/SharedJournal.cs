using ActorLab.Core.Entities;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Cluster;

/// <summary>
/// Answers one region's claims and saves from the shared database. Calls block, so it has a thread of its own. A request that fails gets
/// no answer, and the region repeats it. Meanwhile users are told why they wait.
/// </summary>
internal sealed class SharedJournal(ShardedKind kind, SqlEntityStore store, HostedRole role, IActorRef region) : UntypedActor, IWithTimers
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    private readonly QuietLog _log = new(Context.GetLogger(), TimeSpan.FromSeconds(10));

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Try(() => store.Connect());

    protected override void OnReceive(object message)
    {
        // While the database hangs, repeats arrive faster than they fail. Dropping the old ones bounds the mailbox.
        if (message is Request request && Context.System.Scheduler.MonotonicClock - request.At < MaxAge)
        {
            Try(() => region.Tell(RoleEnvelope.FromHost(role.Address, kind.Answer(role.Address.Node, request.Message, store))));
        }
        else if (message is Recovered)
        {
            role.Stalled = null;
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

            // One success would prove little, because a full disk can still be read. What fails is repeated much sooner than this.
            role.Stalled = SentenceOf(error);
            Timers.StartSingleTimer(nameof(Recovered), new Recovered(), MaxAge + kind.Kind.RetryAfter);
        }
    }

    private static string SentenceOf(Exception error) => (DiskTroubles.Of(error), DiskTroubles.CauseOf(error).Message.TrimEnd('.')) switch
    {
        (DiskTrouble.Full, var cause) => $"The disk of the shared journal is full, so entities wait; what they acknowledged is kept. Make room, and they go on. ({cause})",
        (DiskTrouble.Damaged, var cause) => $"The shared journal cannot be read: {cause}. Restore a copy, or start over with lab up --fresh.",
        var (_, cause) => $"The shared journal cannot be used, so entities wait: {cause}.",
    };

    private sealed record Recovered : INoSerializationVerificationNeeded;

    internal sealed record Request(object Message, TimeSpan At) : INoSerializationVerificationNeeded;
}
