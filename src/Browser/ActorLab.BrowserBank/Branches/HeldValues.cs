using ActorLab.Agent;
using ActorLab.Bank;
using ActorLab.Core;
using ActorLab.Inspection;
using Akka.Actor;

namespace ActorLab.BrowserBank;

/// <summary>Reads what the bank's actors hold without sending them anything. That is safe here, between the steps of one thread.</summary>
internal static class HeldValues
{
    private const string AccountPrefix = "account-";
    private const int MaxAccounts = 6;
    private const int MaxEvents = 8;

    public static HeldValue[] Of(BranchRun bank, List<RunningNode> living, RunStores stores)
    {
        var open = living.FindAll(node => bank.BranchOf(node) is not null);
        var journal = open.Take(1).SelectMany(node => InJournal(stores.Database, node.Membership!.System));
        var lease = new HeldValue(null, "lease", "the lease, outside the cluster:", HolderOf(stores.Leases, open));
        return [.. open.SelectMany(OnNode), .. living.SelectMany(node => bank.ReplicaOf(node)?.Values ?? []), .. journal, lease];
    }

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
        if (ActorTree.Find(cluster.System, "/user/display") is { } actor && ActorTree.InstanceOf(actor) is Display display)
        {
            var queued = ActorTree.QueuedFor(actor);
            yield return new(node.Name, "display", "display", $"shows {display.Shown}");
            yield return new(node.Name, "mailbox", "its mailbox", queued == 0 ? "empty" : Counted.Of(queued, "message"));
        }

        var entities = ActorTree.ChildrenOf(ActorTree.Find(cluster.System, "/system/sharding/accounts")).SelectMany(ActorTree.ChildrenOf);
        foreach (var entity in entities.Take(MaxAccounts))
        {
            if (ActorTree.InstanceOf(entity) is Account account)
            {
                yield return new(node.Name, "account", $"{entity.Path.Name}, in #{entity.Path.Parent.Name}", $"balance {account.Amount}");
            }
        }
    }

    private static IEnumerable<HeldValue> InJournal(SharedDatabase database, ActorSystem system) => database.Actors
        .Where(actor => actor.Key.StartsWith(AccountPrefix, StringComparison.Ordinal)).Take(MaxAccounts)
        .Select(actor => new HeldValue(
            null, "journal", $"journal of {actor.Key[AccountPrefix.Length..]}",
            string.Join(" · ", actor.Value.Events.TakeLast(MaxEvents).Select(row => $"{row.Number}: {TextOf(row.Value.Read(system))}"))));

    private static string TextOf(object stored) => stored is Deposited deposit ? $"Deposited {deposit.Amount}" : stored.GetType().Name;
}
