using System.Text.Json.Nodes;
using ActorLab.Console;

namespace ActorLab.Cluster;

/// <summary>The nodes of a running lab, as a scenario's own <see cref="ScenarioEntry.Commands"/> see them.</summary>
public interface ILabNodes
{
    /// <summary>Running or not.</summary>
    int Count { get; }

    bool AnyLinkIsCut { get; }

    /// <summary>Null if they never changed.</summary>
    DateTimeOffset? FaultsChangedAt { get; }

    /// <summary>Reads a route of every node at once. The answer is null for a node that is down or silent.</summary>
    Task<IReadOnlyList<(string Node, Cell Life, T? Answer)>> ReadAll<T>(string path, CancellationToken stopped)
        where T : class;

    /// <summary>Sends a request to the named node, or else to the first running one.</summary>
    /// <exception cref="BadInput">The node did not understand it.</exception>
    /// <exception cref="CommandFailed">The node is down, or the request failed.</exception>
    Task<JsonNode?> Ask(string? node, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped);
}
