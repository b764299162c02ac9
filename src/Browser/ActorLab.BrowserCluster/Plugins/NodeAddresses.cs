using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>A node's host is its name, so Akka's log is easy to read: n3 is <c>akka.tcp://system@n3:2553</c>.</summary>
public static class NodeAddresses
{
    public const int MaxNodes = 9;

    public static Dictionary<string, int> Ports { get; } =
        Enumerable.Range(1, MaxNodes).ToDictionary(number => $"n{number}", number => 2550 + number);

    public static Address Of(string node, string system) => new("akka.tcp", system, node, Ports[node]);

    public static string NameOf(Address address) => address.Host ?? $"{address}";

    public static bool IsOfNode(string? host, int? port) => Ports.TryGetValue(host ?? "", out var known) && known == port;
}
