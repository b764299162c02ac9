using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using Akka.Actor;

namespace ActorLab.BrowserPrograms;

/// <summary>Reads what the bank's actors hold without sending them anything. That is safe here, between the steps of one thread.</summary>
/// <param name="cluster">Runs a lesson.</param>
/// <param name="isReady">Whether a node has started its actors.</param>
internal sealed class LessonValues(LiveCluster cluster, Func<RunningNode, bool> isReady)
{
    /// <summary>The first word of <c>run:</c> for a lesson that uses only the replicator of the bank's nodes.</summary>
    public const string Replicator = "crdt";

    private const string Journal = "akka.persistence.journal.sql";
    private const string AccountPrefix = "account-";
    private const int MaxAccounts = 6;
    private const int MaxEvents = 8;

    private readonly Dictionary<NodeProcess, NodeReplica> _replicas = [];

    /// <summary>As in a lab of algorithms, no resolver ends a replica that is cut off.</summary>
    public ClusterTuning Tuning =>
        HasBank ? ClusterTuning.None : new([new(null, "akka.cluster.downing-provider-class", "\"\"", 0)], Seeds: null);

    private bool HasBank => cluster.Setup.Lesson != Replicator;

    public HeldValue[] Look(List<RunningNode> living)
    {
        var open = living.FindAll(node => node.Membership is not null && isReady(node));
        foreach (var node in open.Where(node => !_replicas.ContainsKey(node.Process)))
        {
            _replicas[node.Process] = new NodeReplica(cluster.Loop, node.Process, node.System!, HasBank);
        }

        var stores = cluster.Stores;
        var journal = open.Take(1).SelectMany(node => InJournal(stores.DatabaseOf(Journal), node.Membership!.System));
        var lease = new HeldValue(null, "lease", "the lease, outside the cluster:", HolderOf(stores.Leases, open));
        var ofReplicas = open.SelectMany(node => _replicas[node.Process].Values);
        return HasBank ? [.. open.SelectMany(OnNode), .. ofReplicas, .. journal, lease] : [.. ofReplicas];
    }

    /// <summary>The bank's types are those of a program that was loaded, so they are known only by their names.</summary>
    private static object? PropertyOf(object? owner, string name) => owner?.GetType().GetProperty(name)?.GetValue(owner);

    /// <summary>The resolver takes a lease in the name of its node's host and port.</summary>
    private static string HolderOf(LeaseStore leases, List<RunningNode> nodes) => leases.Owners.FirstOrDefault() is { } owner
        ? $"held by {nodes.Find(node => owner == node.Membership!.SelfAddress.HostPort())?.Name ?? "a node that has ended"}"
        : "free";

    private static IEnumerable<HeldValue> OnNode(RunningNode node)
    {
        var cluster = node.Membership!;
        yield return new(node.Name, "uid", "UID", $"{cluster.SelfUniqueAddress.Uid}");
        yield return new(node.Name, "version", "version", $"{cluster.Settings.AppVersion}");
        yield return new(node.Name, "roles", "role", cluster.SelfRoles.IsEmpty ? "none" : string.Join(", ", cluster.SelfRoles.Order()));
        if (ActorTree.Find(cluster.System, "/user/display") is { } actor && PropertyOf(ActorTree.InstanceOf(actor), "Shown") is { } shown)
        {
            var queued = ActorTree.QueuedFor(actor);
            yield return new(node.Name, "display", "display", $"shows {shown}");
            yield return new(node.Name, "mailbox", "its mailbox", queued == 0 ? "empty" : Counted.Of(queued, "message"));
        }

        var entities = ActorTree.ChildrenOf(ActorTree.Find(cluster.System, "/system/sharding/accounts")).SelectMany(ActorTree.ChildrenOf);
        foreach (var entity in entities.Take(MaxAccounts))
        {
            if (PropertyOf(ActorTree.InstanceOf(entity), "Amount") is { } amount)
            {
                yield return new(node.Name, "account", $"{entity.Path.Name}, in #{entity.Path.Parent.Name}", $"balance {amount}");
            }
        }
    }

    private static IEnumerable<HeldValue> InJournal(SharedDatabase database, ActorSystem system) => database.Actors
        .Where(actor => actor.Key.StartsWith(AccountPrefix, StringComparison.Ordinal)).Take(MaxAccounts)
        .Select(actor => new HeldValue(
            null, "journal", $"journal of {actor.Key[AccountPrefix.Length..]}",
            string.Join(" · ", actor.Value.Events.TakeLast(MaxEvents).Select(row => $"{row.Number}: {TextOf(row.Value.Read(system))}"))));

    private static string TextOf(object stored) => $"{stored.GetType().Name} {PropertyOf(stored, "Amount")}".TrimEnd();
}
