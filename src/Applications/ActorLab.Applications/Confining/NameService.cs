using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The machine's services for the names of hosts and users. Asking them changes nothing, so it is allowed.</summary>
internal sealed class NameService
{
    private const string Settings = "/etc/resolv.conf";
    private const int Port = 53;

    private static readonly TimeSpan LookupLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan KeptFor = TimeSpan.FromSeconds(10);

    private static readonly string[] SocketFolders =
    [
        "/run/nscd", "/var/run/nscd", "/run/systemd/resolve", "/run/systemd/userdb", "/run/systemd/machine", "/run/avahi-daemon",
        "/var/lib/sss/pipes",
    ];

    private readonly Dictionary<string, (long At, IPAddress[] Addresses)> _known = [];

    public static bool HasSocket(string path) => Array.Exists(SocketFolders, folder => VirtualDisk.IsWithin(path, folder));

    /// <summary>Where the settings name no server, the C library asks loopback.</summary>
    public static bool HasServer(IPEndPoint target) => target.Port == Port && (File.Exists(Settings) ? File.ReadLines(Settings) : [])
        .Select(line => line.Split([' ', '\t', '%'], StringSplitOptions.RemoveEmptyEntries))
        .Where(words => words is ["nameserver", _, ..]).Select(words => words[1]).DefaultIfEmpty("127.0.0.1")
        .Any(server => IPAddress.TryParse(server, out var address) && address.Equals(target.Address));

    /// <returns>None if the name is not found in time.</returns>
    public IPAddress[] AddressesOf(string name)
    {
        if (!_known.TryGetValue(name, out var known) || Stopwatch.GetElapsedTime(known.At) > KeptFor)
        {
            var addresses = LookUp(name);
            known = _known[name] = (Stopwatch.GetTimestamp(), addresses);
        }

        return known.Addresses;
    }

    private static IPAddress[] LookUp(string name)
    {
        try
        {
            return Dns.GetHostAddressesAsync(name).WaitAsync(LookupLimit).GetAwaiter().GetResult();
        }
        catch (Exception e) when (e is SocketException or TimeoutException)
        {
            return [];
        }
    }
}
