using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>
/// The names of a run's clients. Maelstrom replaces a client now and then: its successor asks the same node under a new name, and numbers
/// its requests from 1 again. Not safe for several threads.
/// </summary>
public sealed class ClientRoster(WorkloadOptions options)
{
    private readonly Dictionary<long, Address> _successors = [];

    /// <summary>Those that a run begins with. The lowest numbers are taken by the clients that send <c>init</c>.</summary>
    public Seq<Address> First { get; } =
    [
        .. Enumerable.Range(0, options.Concurrency)
            .Select(i => new Address(options.Nodes[i % options.Nodes.Count], $"c{options.Nodes.Count + i}")),
    ];

    /// <summary>The client's first process in Jepsen's numbering, in which a successor is higher by the number of clients.</summary>
    public long ProcessOf(Address client) => long.Parse(client.Role.AsSpan(1), CultureInfo.InvariantCulture) - options.Nodes.Count;

    /// <summary>The client itself, or its latest successor.</summary>
    public Address Current(Address client) => _successors.GetValueOrDefault(PlaceOf(client), client);

    /// <returns>The successor.</returns>
    public Address Replace(Address client)
    {
        var process = ProcessOf(Current(client)) + First.Count;
        return _successors[PlaceOf(client)] = new Address(client.Node, $"c{options.Nodes.Count + process}");
    }

    private long PlaceOf(Address client) => ProcessOf(client) % First.Count;
}
