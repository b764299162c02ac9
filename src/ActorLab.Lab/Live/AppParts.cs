using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>An application's nodes as rows. The page does not draw these, but the feed of frames was released with them.</summary>
internal static class AppParts
{
    private const int MaxCells = 40;

    public static Cached<PartFrame>[] Of(AkkaFrame? akka) =>
        [.. (akka?.Nodes ?? []).Where(node => node.View is not null).Select(node => PartOf(node.Name, node.View!))];

    private static PartFrame PartOf(string node, NodeSnapshot snapshot)
    {
        var members = snapshot.Gossip.Members;
        var status = Array.Find(members, member => member.Uid == snapshot.Uid)?.Status.ToLowerInvariant() ?? "no member";
        var singletons = snapshot.Singletons.Where(manager => manager.Runs);
        return new PartFrame(node, snapshot.Gossip.Leader == node ? "leader" : status, Leads: null, Trouble: null,
        [
            Row("members", [.. members.Select(CellOf)]) with { ShouldAgree = true },
            Row("singletons", [.. singletons.Select(manager => new StateCell(manager.Path.Split('/')[^1], 0, Detail: manager.Path))]),
            .. snapshot.Regions.Where(region => !region.IsProxy).Select(region => Row(
                $"shards of {region.Name}",
                [.. region.Shards.Select(shard => new StateCell($"#{shard.Id} ({shard.Entities})", shard.Id.Sum(letter => letter)))])),
        ]);
    }

    private static StateCell CellOf(GossipMember member)
    {
        var doubt = member.IsReachable ? "" : " ?";
        var suffix = member.Status == "Up" ? doubt : $" {member.Status.ToLowerInvariant()}";
        return new StateCell(member.Node + suffix, null, !member.IsReachable, member.Address);
    }

    private static RowFrame Row(string name, StateCell[] cells) =>
        new(name, [.. cells.Take(MaxCells)], null, cells.Length > MaxCells ? $"and {cells.Length - MaxCells} more" : null, false);
}
