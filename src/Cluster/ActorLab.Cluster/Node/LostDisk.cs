namespace ActorLab.Cluster;

/// <summary>What to do about a node whose disk is lost.</summary>
internal static class LostDisk
{
    private const int LeastNodes = 3; // of two, the one that is left is no majority

    /// <summary>
    /// How to go on without a copy. An empty server that still votes can elect one that lacks what a majority had acknowledged:
    /// of three servers of Raft that majority may have been the lost one and one more (section 5.4.1 counts on disks that last).
    /// So it has to leave the members first. Where those cannot change, or have no majority without it, there is no way on.
    /// </summary>
    /// <param name="node">Whose disk it was.</param>
    /// <param name="first">What makes the node stand still in a lab that is up.</param>
    /// <param name="lost">The scenarios whose disks are lost.</param>
    public static string Advice(string node, string first, params IReadOnlyList<ScenarioSetup> lost)
    {
        var promising = lost.Where(setup => setup.Scenario.Placements.Any(at => at.Address.Node.Name == node && at.Role.DiskType != typeof(NoDisk))).ToList();
        var obstacles = promising.Select(setup => Obstacle(setup, node)).OfType<string>().ToList();
        if (obstacles.Count > 0 || promising.Count == 0)
        {
            return DiskTroubles.StartOver(node, obstacles);
        }

        var commands = promising.Select(setup => setup.Membership!(node)).ToList();
        return $"Without a copy, remove {node} first, because an empty server that still votes can lose acknowledged writes: {first}, "
            + $"{string.Join(", ", commands.Select(command => command.Leave))}, move its data folder away, node start {node}, "
            + $"{string.Join(", ", commands.Select(command => command.Join))}.";
    }

    /// <summary>Why the node cannot leave the members of a scenario; null if it can.</summary>
    private static string? Obstacle(ScenarioSetup setup, string node) =>
        setup.Membership is null ? $"the members of {setup.Scenario.Name} cannot change"
        : setup.Scenario.Nodes.Count < LeastNodes ? $"{setup.Scenario.Name} has no majority without {node}"
        : null;
}
