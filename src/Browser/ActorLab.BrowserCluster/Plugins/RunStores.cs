using ActorLab.Agent;

namespace ActorLab.BrowserCluster;

/// <summary>What the nodes of one run have stored. It outlasts their restarts, and is empty in the next run.</summary>
public sealed class RunStores
{
    /// <summary>In a browser, .NET keeps its files in memory. Tests run several clusters on one disk.</summary>
    private static readonly string DurableRoot = $"/tmp/actorlab-durable-{Environment.ProcessId}";

    private readonly Dictionary<string, SharedDatabase> _databases = [];

    public RunStores() => Erase();

    public LeaseStore Leases { get; } = new();

    /// <summary>Whether a node has started a journal or a snapshot store.</summary>
    public bool HasDatabase => _databases.Count > 0;

    /// <summary>Tells the reader of something that the lab has replaced.</summary>
    public Action<string> Say { get; set; } = _ => { };

    /// <summary>Where a node keeps the durable keys of Distributed Data.</summary>
    public static string DurableFolderOf(string node) => $"{DurableRoot}/{node}";

    /// <param name="plugin">The path of a journal's or a snapshot store's section.</param>
    public SharedDatabase DatabaseOf(string plugin) =>
        _databases.TryGetValue(plugin, out var database) ? database : _databases[plugin] = new SharedDatabase();

    /// <summary>No node may be running.</summary>
    public void Erase()
    {
        _databases.Clear();
        Leases.Erase();
        if (Directory.Exists(DurableRoot))
        {
            Directory.Delete(DurableRoot, recursive: true);
        }
    }
}
