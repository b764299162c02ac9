using System.Net;

namespace ActorLab.Seeded;

/// <summary>A machine of the simulated network. It owns all addresses that begin with its <see cref="Subnet"/>.</summary>
public sealed class Host(string name, int number)
{
    private const int FirstFreePort = 40_000;

    private int _lastPort = FirstFreePort;

    public string Name => name;

    /// <summary>Such as <c>10.0.2.</c></summary>
    public string Subnet { get; } = $"10.0.{number}.";

    public IPAddress Address { get; } = new([10, 0, (byte)number, 1]);

    /// <summary>The sockets that are open.</summary>
    public List<SimulatedSocket> Sockets { get; } = [];

    /// <summary>Every port that anything has listened on.</summary>
    public HashSet<int> ServedPorts { get; } = [];

    /// <summary>Whether it refuses every connection.</summary>
    public bool IsDown { get; private set; }

    /// <summary>The attempts to connect that met it while it was down.</summary>
    public long Refused { get; set; }

    /// <summary>Whether it has vanished, and answers no packet. A new process on it ends that.</summary>
    public bool IsGone { get; set; }

    /// <summary>Whether its connections to other hosts are being reset.</summary>
    public bool IsResetting { get; set; }

    /// <summary>How many connections that has struck.</summary>
    public long Resets { get; set; }

    /// <summary>Its ends of the connections to other hosts.</summary>
    public List<TcpSocket> Connections => [.. Sockets.OfType<TcpSocket>().Where(socket => socket.LeadsOutOfHost)];

    public bool Owns(IPAddress address) => address.GetAddressBytes() is [10, 0, var third, _] && third == number;

    public int FreePort()
    {
        do
        {
            _lastPort = _lastPort == IPEndPoint.MaxPort ? FirstFreePort : _lastPort + 1;
        }
        while (Sockets.Exists(socket => socket.Local?.Port == _lastPort));
        return _lastPort;
    }

    /// <summary>Call it just before its process is killed, which then tells no peer.</summary>
    public void Vanish()
    {
        IsGone = true;
        foreach (var socket in Connections)
        {
            socket.Vanish();
        }
    }

    /// <summary>Going down resets its connections. Its listeners serve again when it is back.</summary>
    public void SetDown(bool isDown)
    {
        IsDown = isDown;
        foreach (var socket in Sockets.Where(socket => isDown && socket is TcpSocket { Remote: not null }).ToList())
        {
            socket.Close(isAbortive: true);
        }
    }
}
