using System.Globalization;
using System.Net;

namespace ActorLab.Agent;

/// <summary>What an application on processes may reach outside the lab.</summary>
/// <param name="entries">Each is a full path, a host, a host with a port, or the abstract name of a Unix socket after an <c>@</c>.</param>
public sealed class Allowance(IReadOnlyList<string> entries)
{
    public const string Switch = "--allow";

    private const string Localhost = "localhost";

    public IEnumerable<string> Paths => entries.Where(Path.IsPathFullyQualified);

    /// <summary>The hosts that are given by name.</summary>
    public IEnumerable<string> Names =>
        Addresses.Select(one => one.Host).Where(host => host != Localhost && !IPAddress.TryParse(host, out _)).Distinct();

    private IEnumerable<(string Host, int? Port)> Addresses =>
        entries.Select(AddressIn).Where(one => one is not null).Select(one => one!.Value);

    /// <returns>Null unless the text is a host, with or without a port.</returns>
    public static (string Host, int? Port)? AddressIn(string text)
    {
        var colon = text.LastIndexOf(':');
        var hasPort = colon > 0 && (text.IndexOf(':', StringComparison.Ordinal) == colon || text[colon - 1] == ']');
        var host = (hasPort ? text[..colon] : text).Trim('[', ']');
        if (Uri.CheckHostName(host) == UriHostNameType.Unknown || host.All(char.IsAsciiDigit))
        {
            return null;
        }

        if (!hasPort)
        {
            return (Spelled(host), null);
        }

        return ushort.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port > 0
            ? (Spelled(host), port)
            : null;
    }

    /// <param name="target">An address.</param>
    /// <param name="names">The names that are known to lead to it.</param>
    public bool Has(IPEndPoint target, IEnumerable<string> names)
    {
        var hosts = names.Append($"{target.Address}").Select(Spelled).ToList();
        return Addresses.Any(one => (one.Port ?? target.Port) == target.Port && hosts.Contains(one.Host));
    }

    public bool HasSocket(string name) => entries.Contains(name);

    /// <summary>One spelling for each host. A client of <c>localhost</c> tries both of its addresses, so the three count as one.</summary>
    private static string Spelled(string host) => IPAddress.TryParse(host, out var ip)
        ? ip.Equals(IPAddress.Loopback) || ip.Equals(IPAddress.IPv6Loopback) ? Localhost : $"{ip}"
        : host.TrimEnd('.').ToLowerInvariant();
}
