using ActorLab.Agent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorLab.BrowserCluster;

/// <summary>Cuts, drops and delays are made by the same adapter as on processes.</summary>
internal sealed class FaultAdapter : ITransportAdapterProvider
{
    public Transport Create(Transport wrappedTransport, ExtendedActorSystem system) =>
        new LinkAdapter(wrappedTransport, NodeProcess.Current.Links);
}

/// <summary>Carries Akka's packets as TCP would: in order, without loss, and until one of the two processes ends.</summary>
public sealed class LoopTransport : Transport
{
    private static readonly TimeSpan MinLatency = TimeSpan.FromMicroseconds(200);
    private static readonly TimeSpan Jitter = TimeSpan.FromMilliseconds(1);

    private readonly EventLoop _loop = EventLoop.Current;
    private readonly NodeProcess _process = NodeProcess.Current;
    private readonly TaskCompletionSource<IAssociationEventListener> _listener = new();
    private readonly List<Connection> _connections = [];
    private readonly Address _address;

    public LoopTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "tcp";
        MaximumPayloadBytes = system.Settings.Config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size") ?? 0;
        _address = new Address(SchemeIdentifier, system.Name, _process.Endpoint.Host, _process.Endpoint.Port);
        _process.Transport = this;
    }

    private int Port => _address.Port!.Value;

    public override bool IsResponsibleFor(Address remote) => true;

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        if (!_process.Network.Listeners.TryAdd(Port, this))
        {
            throw new InvalidOperationException($"Another actor system listens at port {Port} already.");
        }

        _process.Network.Register(_process.Name, _address);
        return Task.FromResult((_address, _listener));
    }

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        await Task.Delay(1).ConfigureAwait(false);
        if (!_process.Network.Listeners.TryGetValue(remoteAddress.Port ?? 0, out var server))
        {
            throw new InvalidAssociationException($"Connection refused {remoteAddress}");
        }

        var outbound = new Connection(this, remoteAddress);
        var inbound = new Connection(server, _address) { Peer = outbound };
        outbound.Peer = inbound;
        _loop.After(MinLatency, server._process, () => server._listener.Task.ContinueWith(
            listener => listener.Result.Notify(new InboundAssociation(inbound)), TaskScheduler.Default));
        return outbound;
    }

    public override Task<bool> Shutdown()
    {
        Close();
        return Task.FromResult(true);
    }

    /// <summary>An operating system also does this for a process that is killed.</summary>
    public void Close()
    {
        if (_process.Network.Listeners.GetValueOrDefault(Port) == this)
        {
            _process.Network.Listeners.Remove(Port);
        }

        foreach (var connection in _connections.ToList())
        {
            connection.Close();
        }
    }

    /// <summary>One end of a connection.</summary>
    private sealed class Connection : AssociationHandle
    {
        private readonly LoopTransport _owner;
        private readonly Queue<IHandleEvent> _arriving = new();
        private bool _isClosed;

        public Connection(LoopTransport owner, Address remote)
            : base(owner._address, remote)
        {
            _owner = owner;
            owner._connections.Add(this);
        }

        public Connection Peer { get; set; } = null!;

        public override bool Write(ByteString payload)
        {
            if (_isClosed)
            {
                return false;
            }

            _owner._loop.AddToTrace(payload.Span);
            Peer.Expect(new InboundPayload(payload));
            return true;
        }

        [Obsolete("Akka calls it through the overload with a reason.")]
        public override void Disassociate() => Close();

        public void Close()
        {
            if (!_isClosed)
            {
                _isClosed = true;
                _owner._connections.Remove(this);
                Peer.Expect(new Disassociated(DisassociateInfo.Unknown));
            }
        }

        private void Expect(IHandleEvent arrival)
        {
            _arriving.Enqueue(arrival);
            if (_arriving.Count == 1)
            {
                _owner._loop.After(MinLatency + _owner._loop.DrawUpTo(Jitter), _owner._process, Read);
            }
        }

        private void Read()
        {
            var reader = ReadHandlerSource.Task;
            if (!reader.IsCompleted)
            {
                reader.ContinueWith(_ => Read(), TaskScheduler.Default);
                return;
            }

            while (!_isClosed && _arriving.TryDequeue(out var arrival))
            {
                reader.Result.Notify(arrival);
            }
        }
    }
}
