using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;

namespace ActorLab.Seeded;

/// <summary>Reads Linux' tables of the sockets that wait for connections or datagrams on this machine.</summary>
public static class LocalSockets
{
    private static readonly Lazy<HashSet<IPAddress>> OwnAddresses = new(() =>
    [
        .. NetworkInterface.GetAllNetworkInterfaces().SelectMany(card => card.GetIPProperties().UnicastAddresses)
            .Select(one => new IPAddress(one.Address.GetAddressBytes())),
    ]);

    public static IPAddress Plain(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    public static bool IsOfThisMachine(IPAddress address) =>
        IPAddress.IsLoopback(address) || IsWildcard(address) || OwnAddresses.Value.Contains(address);

    /// <summary>The inodes of the sockets that could get what is sent to an address of this machine.</summary>
    /// <param name="target">The address.</param>
    /// <param name="protocol">See <see cref="AddressCalls.ProtocolOf"/>.</param>
    public static List<string> ReceiversAt(IPEndPoint target, string protocol)
    {
        var atPort = Waiting(protocol).Where(one => one.Address.Port == target.Port).ToList();
        var exact = atPort.FindAll(one => one.Address.Address.Equals(target.Address));
        var receivers = exact.Count > 0 ? exact : atPort.FindAll(one => IsWildcard(one.Address.Address) || IsWildcard(target.Address));
        return receivers.ConvertAll(one => one.Inode);
    }

    public static IEnumerable<(IPEndPoint Address, string Inode)> Waiting(string protocol)
    {
        const string listening = "0A";
        string[] tables = protocol switch
        {
            "TCP" => ["/proc/net/tcp", "/proc/net/tcp6"],
            "UDP" => ["/proc/net/udp", "/proc/net/udp6"],
            _ => [],
        };

        // Linux lists the listeners of TCP before its connections, of which there may be very many.
        return tables.Where(File.Exists).SelectMany(table => File.ReadLines(table).Skip(1)
            .Select(line => line.Split([' ', ':'], StringSplitOptions.RemoveEmptyEntries))
            .TakeWhile(fields => protocol != "TCP" || fields[5] == listening)
            .Select(fields => (EndPointOf(fields[1], fields[2]), fields[13])));
    }

    private static bool IsWildcard(IPAddress address) => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    /// <summary>An address is written as hexadecimal words of four bytes, each with its last byte first.</summary>
    private static IPEndPoint EndPointOf(string address, string port) => new(
        Plain(new IPAddress(Convert.FromHexString(address).Chunk(4).SelectMany(Enumerable.Reverse).ToArray())),
        int.Parse(port, NumberStyles.HexNumber, CultureInfo.InvariantCulture));
}
