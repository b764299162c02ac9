using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.Data.Sqlite;

namespace ActorLab.Testing;

/// <summary>
/// What the plain actors of one spec store. It begins empty, outlives the nodes, and ends with the spec. All nodes share what stands for
/// a database. Events are in memory, except those of an application with Akka.Persistence.Sql, whose queries need a database. What an
/// application keeps in its own memory is not here, and durable data is in the folder of each node.
/// </summary>
/// <param name="folder">The spec's temporary folder.</param>
internal sealed class SpecStores(string folder)
{
    private const string LocalSnapshots = "akka.persistence.snapshot-store.local";

    private readonly ConcurrentDictionary<string, SharedDatabase> _journals = [];
    private readonly Dictionary<string, string> _databases = [];
    private FaultPlan _faults = FaultPlan.None;

    /// <summary>The faults on the nodes' ways to the journals.</summary>
    public FaultPlan Faults => Volatile.Read(ref _faults);

    /// <summary>Ends the node that has this actor system.</summary>
    public Func<ActorSystem, Task> Exit { get; set; } = system => system.Terminate();

    public void Apply(params FaultAction[] actions) =>
        ImmutableInterlocked.Update(ref _faults, before => actions.Aggregate(before, (plan, action) => plan.After(action)!));

    /// <summary>What is stored by the plug-in that has this id.</summary>
    public SharedDatabase JournalOf(string plugin) => _journals.GetOrAdd(plugin, _ => new SharedDatabase());

    /// <summary>Returns the connection string of the SQLite database that takes the place of one of the application's.</summary>
    public string DatabaseFor(string connection)
    {
        lock (_databases)
        {
            if (!_databases.TryGetValue(connection, out var replacement))
            {
                var file = Path.Combine(folder, $".events-{_databases.Count + 1}.db");
                replacement = _databases[connection] = new SqliteConnectionStringBuilder { DataSource = file }.ConnectionString;

                // With a write-ahead log, the nodes' reads do not wait for each other's writes.
                using var database = new SqliteConnection(replacement);
                database.Open();
                using var command = new SqliteCommand("pragma journal_mode = wal", database);
                command.ExecuteNonQuery();
            }

            return replacement;
        }
    }

    /// <summary>The setting that keeps the snapshots of Akka's local store in the spec's folder.</summary>
    /// <param name="own">The spec's own settings. An absolute path among them is the user's choice, and stays.</param>
    /// <param name="node">The node.</param>
    /// <param name="hasApplication">If not, and the spec has not chosen that store either, it stands for a database.</param>
    public Config Snapshots(Config own, NodeId node, bool hasApplication)
    {
        if (Path.IsPathRooted(own.GetString($"{LocalSnapshots}.dir", "")))
        {
            return Config.Empty;
        }

        var isOnOwnDisk = hasApplication || own.HasPath(LocalSnapshots)
            || own.GetString("akka.persistence.snapshot-store.plugin", "") == LocalSnapshots;
        return $"{LocalSnapshots}.dir = {LabHocon.Quote(Path.Combine(folder, isOnOwnDisk ? $".snapshots-{node}" : ".snapshots"))}";
    }
}
