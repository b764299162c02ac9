using ActorLab.Core.Entities;
using Akka.Actor;

namespace ActorLab.Cluster;

/// <summary>
/// An entity as Akka.Cluster.Sharding sees it. Where this actor runs, the node's region claims the entity and takes its turns, so they
/// are traced, judged and replayed like any others. When Akka stops the actor, the region lets go.
/// </summary>
internal sealed class EntityActor(NodeId here) : UntypedActor
{
    private readonly RoleDirectory _directory = RoleDirectory.Of(Context.System);
    private (IActorRef Region, RoleEnvelope Eviction)? _host;

    protected override void OnReceive(object message)
    {
        if (message is ShardedLetter letter)
        {
            Deliver(letter);
        }
        else if (message is OutgoingFrame passed && _host is { } host)
        {
            HandOver(FrameCodec.Read(passed.Bytes, _directory), host.Region, host.Eviction.Target);
        }
        else if (message is Terminated)
        {
            Context.Stop(Self); // The scenario has stopped.
        }
    }

    protected override void PostStop() => _host?.Region.Tell(_host.Value.Eviction);

    private void Deliver(ShardedLetter letter)
    {
        var entity = Address.Outside with { Role = letter.Entity };
        if (ShardedHost.Of(Context.System).Find(letter.Scenario, entity) is not { } hosted)
        {
            return; // The scenario does not run here yet, or any more. Senders repeat their letters.
        }

        var region = new Address(here, hosted.Kind.Kind.RegionRole);
        _host ??= (Context.Watch(hosted.Region), RoleEnvelope.FromHost(region, hosted.Kind.Eviction(EntityKind.KeyOf(entity))));
        var read = FrameCodec.Read(letter.Frame, _directory);
        if (read is not RoleEnvelope envelope || hosted.Scenario.Links.Lines?.FindArrivals(envelope.Sender.Node) is not { } line)
        {
            HandOver(read, hosted.Region, region);
            return;
        }

        // The line sends the frame back to this actor, as often and as late as the rules say.
        var name = MessageNames.Of(envelope.Message);
        if (line.Send(Self, letter.Frame, hosted.Scenario.Plan.Name, name).LostTo is { } fate)
        {
            hosted.Scenario.Trace.Record(TraceRing.Now, TraceKind.Note, region, $"never gets a {name} from {envelope.Sender}: {fate}");
        }
    }

    private static void HandOver(object read, IActorRef actor, Address region) =>
        actor.Tell(read is RoleEnvelope envelope ? envelope with { Target = region } : read);
}
