using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorLab.Agent;

/// <summary>Takes the place of Akka's TCP. Its handshake, serializers, heartbeats and quarantine above it stay real.</summary>
internal sealed class SimulatedTransport : Transport
{
    private readonly SimulatedAgent _node = (SimulatedAgent)NodeAgent.Current;
    private readonly TaskCompletionSource<IAssociationEventListener> _listener = new();
    private readonly List<Connection> _connections = [];

    public SimulatedTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "tcp";
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size") ?? 128_000;
    }

    private SimulatedTcp Network => _node.Channel.Network;

    private Address Own => AddressOf(_node.Config.Node).WithHost(Config.GetString("hostname"));

    public override bool IsResponsibleFor(Address remote) => true;

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        Network.Listen(Own.Host!, async connection =>
        {
            var handle = HandleOf(connection, AddressOf(connection.Peer.Owner.Name));
            (await _listener.Task.ConfigureAwait(false)).Notify(new InboundAssociation(handle));
        });
        return Task.FromResult((Own, _listener));
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        try
        {
            var node = _node.NodeAt(remoteAddress) ?? $"{remoteAddress}";
            return HandleOf(await Network.Connect(node, remoteAddress.Host!).ConfigureAwait(false), remoteAddress);
        }
        catch (IOException e)
        {
            throw new InvalidAssociationException($"{e.Message}: {remoteAddress}");
        }
    }

    public override Task<bool> Shutdown()
    {
        Network.Listen(Own.Host!, null);
        foreach (var connection in _connections)
        {
            connection.Close();
        }

        return Task.FromResult(true);
    }

    private Address AddressOf(string node) => new("tcp", System.Name, "127.0.0.1", _node.Config.Ports[node]);

    private Handle HandleOf(Connection connection, Address remote)
    {
        var handle = new Handle(connection, Own, remote, Network);
        _connections.Add(connection);
        _ = handle.ReadHandlerSource.Task.ContinueWith(
            reader => connection.Read(bytes => reader.Result.Notify(
                bytes is null ? new Disassociated(DisassociateInfo.Unknown) : new InboundPayload(UnsafeByteOperations.UnsafeWrap(bytes)))),
            TaskScheduler.Default);
        return handle;
    }

    private sealed class Handle(Connection connection, Address local, Address remote, SimulatedTcp network)
        : AssociationHandle(local, remote)
    {
        /// <summary>The endpoint's writer calls this while it handles the message.</summary>
        public override bool Write(ByteString payload) => connection.Write(
            payload.ToByteArray(),
            network.Observer is null ? null : UserMessages.Within(InternalCurrentActorCellKeeper.Current?.CurrentMessage));

        [Obsolete("Akka still calls it.")]
        public override void Disassociate() => connection.Close();
    }
}
