using System.Net;
using System.Net.Sockets;

namespace ActorLab.Seeded;

/// <summary>
/// What a kernel keeps for any socket, with the errors of Linux. No call here waits: it says <see cref="SocketError.WouldBlock"/>, and the
/// socket signals itself when something has changed.
/// </summary>
public abstract class SimulatedSocket
{
    private const int UsualBuffer = 1 << 20;
    private const int MinBuffer = 4_096;

    private readonly Dictionary<(SocketOptionLevel, SocketOptionName), int> _options = [];

    protected SimulatedSocket(SimulatedNetwork network, SimulatedProcess owner, AddressFamily family)
    {
        Network = network;
        Owner = owner;
        Family = family;
        Host = network.HostNamed(owner.Name);
        Reads = new PendingCalls(this, () => IsReadable);
        Writes = new PendingCalls(this, () => IsWritable);
        _options[(SocketOptionLevel.IPv6, SocketOptionName.IPv6Only)] = 1;
        Host.Sockets.Add(this);
        owner.ReleaseAtEnd(() => Close(isAbortive: false));
    }

    public SimulatedProcess Owner { get; }

    public Host Host { get; }

    public AddressFamily Family { get; }

    public abstract SocketType Type { get; }

    /// <summary>Null until it is bound. An IPv4 address is never mapped to IPv6 here.</summary>
    public IPEndPoint? Local { get; protected set; }

    /// <summary>Null until it is connected.</summary>
    public IPEndPoint? Remote { get; protected set; }

    public bool Blocks { get; set; } = true;

    public bool IsClosed { get; protected set; }

    public bool IsListening { get; protected set; }

    public bool IsConnecting { get; protected set; }

    public LingerOption Linger { get; set; } = new(false, 0);

    /// <summary>The bytes that can be read now.</summary>
    public int Available { get; protected set; }

    /// <summary>The asynchronous receives and accepts that wait.</summary>
    public PendingCalls Reads { get; }

    /// <summary>The asynchronous sends and connects that wait.</summary>
    public PendingCalls Writes { get; }

    public abstract bool IsReadable { get; }

    public abstract bool IsWritable { get; }

    public bool HasError => Error != SocketError.Success;

    /// <summary>What the next call will be told.</summary>
    protected SocketError Error { get; set; }

    protected SimulatedNetwork Network { get; }

    protected World World => Network.World;

    public static bool IsAny(IPAddress address) => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    public int Option(SocketOptionLevel level, SocketOptionName name) => (level, name) switch
    {
        (SocketOptionLevel.Socket, SocketOptionName.Error) => (int)TakeError(),
        (SocketOptionLevel.Socket, SocketOptionName.Type) => (int)Type,
        (SocketOptionLevel.Socket, SocketOptionName.SendBuffer or SocketOptionName.ReceiveBuffer) =>
            Math.Max(MinBuffer, _options.GetValueOrDefault((level, name), UsualBuffer)),
        (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime) => _options.GetValueOrDefault((level, name), 7_200),
        (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval) => _options.GetValueOrDefault((level, name), 75),
        (SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount) => _options.GetValueOrDefault((level, name), 9),
        _ => _options.GetValueOrDefault((level, name)),
    };

    public void SetOption(SocketOptionLevel level, SocketOptionName name, int value) => _options[(level, name)] = value;

    public SocketError Bind(IPEndPoint point)
    {
        var rivals = Host.Sockets.Where(other => other.Type == Type && other.Local?.Port == point.Port && other.KeepsPortFrom(this));
        var error = Local is not null ? SocketError.InvalidArgument
            : Network.HostAt(point.Address, Host) != Host ? SocketError.AddressNotAvailable
            : rivals.Any(other => other.Hears(other.Local!.Address, point.Address) || Hears(point.Address, other.Local.Address))
                ? SocketError.AddressAlreadyInUse
            : SocketError.Success;
        if (error == SocketError.Success)
        {
            Local = new IPEndPoint(point.Address, point.Port == 0 ? Host.FreePort() : point.Port);
        }

        return error;
    }

    /// <summary>Begins to connect. <see cref="ConnectResult"/> says what became of it.</summary>
    public abstract void Connect(IPEndPoint to);

    public SocketError ConnectResult() => IsClosed ? SocketError.OperationAborted
        : IsConnecting ? SocketError.WouldBlock
        : Remote is null ? TakeError()
        : SocketError.Success;

    public abstract SocketError Send(ReadOnlySpan<byte> bytes, out int count);

    public abstract SocketError Receive(Span<byte> into, bool peeks, out int count);

    public abstract SocketError Shutdown(SocketShutdown how);

    public abstract void Close(bool isAbortive);

    public void Changed()
    {
        World.Signal(this);
        Reads.Wake();
        Writes.Wake();
    }

    /// <summary>Whether another socket of its kind is refused the port that this one has.</summary>
    protected abstract bool KeepsPortFrom(SimulatedSocket other);

    /// <summary>Whether this socket, if it is bound to one address, gets what is sent to another.</summary>
    protected bool Hears(IPAddress bound, IPAddress target) => bound.Equals(target)
        || (IsAny(bound) && bound.AddressFamily == target.AddressFamily)
        || (bound.Equals(IPAddress.IPv6Any) && Option(SocketOptionLevel.IPv6, SocketOptionName.IPv6Only) == 0);

    /// <summary>The address from which it reaches another.</summary>
    protected IPAddress SourceFor(IPAddress target) => Local is { } bound && !IsAny(bound.Address) ? bound.Address
        : IPAddress.IsLoopback(target) ? target
        : Host.Address;

    protected void CopyOptionsOf(SimulatedSocket other)
    {
        foreach (var (key, value) in other._options)
        {
            _options[key] = value;
        }
    }

    protected SocketError TakeError()
    {
        var error = Error;
        Error = SocketError.Success;
        return error;
    }
}
