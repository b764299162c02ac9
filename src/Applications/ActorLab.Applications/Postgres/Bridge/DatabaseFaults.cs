using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The faults of the database that are in force, and how often each kind has met a connection. Safe for any thread.</summary>
public sealed class DatabaseFaults
{
    private static readonly TimeSpan Retransmit = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<DatabaseTrouble, long> _hits = [];

    /// <summary>The nodes that do not serve yet, each with whether a fault has met it.</summary>
    private readonly ConcurrentDictionary<string, bool> _starting = [];

    private ImmutableList<FaultAction.Database> _inForce = [];

    public bool AreInForce => !_inForce.IsEmpty;

    public void Set(FaultAction.Database fault) => ImmutableInterlocked.Update(
        ref _inForce, all => all.RemoveAll(earlier => FaultSpans.Ends(earlier, fault)).AddRange(fault.IsOver ? [] : [fault]));

    public void Clear() => _inForce = [];

    /// <summary>Counts a hit if such a fault is in force for this node.</summary>
    /// <returns>Null if none is.</returns>
    public FaultAction.Database? Meet(DatabaseTrouble trouble, string node)
    {
        var fault = Find(trouble, node);
        if (fault is not null)
        {
            _hits.AddOrUpdate(trouble, 1, (_, count) => count + 1);
            _starting.TryUpdate(node, newValue: true, comparisonValue: false);
        }

        return fault;
    }

    /// <summary>Waits while this node is cut off.</summary>
    public async Task AwaitRoute(string node)
    {
        for (var cut = Meet(DatabaseTrouble.Cut, node); cut is not null; cut = Find(DatabaseTrouble.Cut, node))
        {
            await Task.Delay(Retransmit).ConfigureAwait(false);
        }
    }

    public void NoteStarting(string node) => _starting[node] = false;

    public void NoteServing(string node) => _starting.TryRemove(node, out _);

    /// <summary>A program may end if its database fails while it starts, as in a migration. Its orchestrator then tries again.</summary>
    public bool HaveSpoiledStartOf(string node) => _starting.GetValueOrDefault(node);

    /// <summary>Adds to <see cref="NodeFacts.Hits"/>.</summary>
    public Map<string, long> AddHits(Map<string, long> hits) =>
        _hits.Aggregate(hits, (all, one) => all.Set(NodeFacts.OfDatabase(one.Key), one.Value));

    private FaultAction.Database? Find(DatabaseTrouble trouble, string node) =>
        _inForce.Find(fault => fault.Trouble == trouble && (fault.Node is not { } struck || struck.Name == Agent.Twins.PlaceOf(node)));
}
