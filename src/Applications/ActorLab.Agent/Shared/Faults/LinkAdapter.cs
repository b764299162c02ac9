using Akka.Actor;
using Akka.Remote.Transport;

namespace ActorLab.Agent;

/// <summary>
/// Stands between Akka's protocol and the application's transport. Unlike Akka's throttler it keeps the addresses as they are, can
/// delay, and obeys the plan from the first packet on. It connects to nothing but the lab's nodes. In a simulation it only drops
/// packets, and the network does the rest.
/// </summary>
public sealed class LinkAdapter(Transport inner, PeerLinks links) : Transport
{
    public override string SchemeIdentifier => inner.SchemeIdentifier;

    public override long MaximumPayloadBytes => inner.MaximumPayloadBytes;

    public override bool IsResponsibleFor(Address remote) => inner.IsResponsibleFor(remote);

    public override Task<bool> Shutdown() => inner.Shutdown();

    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var (address, below) = await inner.Listen().ConfigureAwait(false);
        var above = new TaskCompletionSource<IAssociationEventListener>();
        _ = above.Task.ContinueWith(listener => below.TrySetResult(new Acceptor(listener.Result, links)), TaskScheduler.Default);
        return (address, above);
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        var peer = links.At(remoteAddress.Host, remoteAddress.Port)
            ?? throw new InvalidAssociationException(
                $"No node of the lab listens at {remoteAddress} now, and the lab connects to nothing else.");

        // Refused at once. If the attempt waited, it could succeed after Akka has given it up for a connection from the peer. The peer
        // would then read only the abandoned one, for good.
        if (peer.IsMute || peer.IsDeaf)
        {
            peer.Lose();
            throw new InvalidAssociationException($"The link to {peer.Name} is cut.");
        }

        return new LinkHandle(await inner.Associate(remoteAddress).ConfigureAwait(false), links, peer);
    }

    private sealed class Acceptor(IAssociationEventListener above, PeerLinks links) : IAssociationEventListener
    {
        public void Notify(IAssociationEvent ev) =>
            above.Notify(ev is InboundAssociation inbound ? new InboundAssociation(new LinkHandle(inbound.Association, links, null)) : ev);
    }
}
