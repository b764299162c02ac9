using System.Collections.Concurrent;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>What can take a leader its followers, as it is at one moment. While it stays equal, who led still leads or knows who does.</summary>
/// <param name="Faults">The version of the fault plan.</param>
/// <param name="Scenarios">The version of what the nodes run.</param>
/// <param name="Nodes">The processes, by node.</param>
public readonly record struct LabMark(long Faults, long Scenarios, Seq<(int Starts, NodeLife Life)> Nodes);

/// <summary>
/// Which node to ask for a scenario's operations: without it, each operation would begin with a question to every node. A node is
/// known until the lab changes, or until it does not do what it is asked.
/// </summary>
public sealed class KnownLeaders
{
    private readonly ConcurrentDictionary<string, (string Node, LabMark Since)> _known = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, DateTimeOffset> _changeExpectedUntil = new(StringComparer.Ordinal);

    /// <summary>A user has asked for another leader. Watchers get a moment beyond the given time to see the change.</summary>
    public void ExpectChange(string scenario, TimeSpan within) =>
        _changeExpectedUntil[scenario] = DateTimeOffset.Now + within + TimeSpan.FromSeconds(2);

    public bool IsChangeExpected(string scenario) => DateTimeOffset.Now < _changeExpectedUntil.GetValueOrDefault(scenario);

    /// <summary>Null where none is known, or the lab has changed since.</summary>
    public string? Find(string scenario, LabMark now) =>
        _known.TryGetValue(scenario, out var known) && known.Since == now ? known.Node : null;

    /// <param name="scenario">Whose operations it takes.</param>
    /// <param name="node">The node.</param>
    /// <param name="since">The mark before it was asked: a change that came while it answered counts.</param>
    public void Learn(string scenario, string node, LabMark since) => _known[scenario] = (node, since);

    public void Forget(string scenario) => _known.TryRemove(scenario, out _);
}
