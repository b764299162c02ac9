using ActorLab.Core;

namespace ActorLab.Algorithms.ChainReplication;

/// <summary>A chain waits while a link between two of its servers is cut. Its status says which link that is.</summary>
internal static class ChainStatus
{
    public static ClusterForm AddTo(ClusterForm form) => form with
    {
        Inspectors = form.Inspectors.Set(
            ChainServer.RoleName, state => form.Inspectors[ChainServer.RoleName](state).AddRange(PlaceOf((ChainServerState)state))),
        Status = form.Status! with { Show = form.Status.Show + ShowWaits + ShowWay },
    };

    private static Seq<Fact> PlaceOf(ChainServerState server) =>
    [
        new("epoch", server.Disk.Chain.Epoch),
        new("way", string.Join(" → ", server.Disk.Chain.Servers)),
        new("version", server.Disk.Copy.Version),
        new("successor", server.Disk.Chain.After(server.Self).Select(next => next.Name).FirstOrDefault()),
    ];

    /// <summary>A write that never reaches the head, or whose answer is lost, leaves no trace in the servers' versions.</summary>
    private static void ShowWay(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader)
    {
        if (nodes.Select(node => node.Facts).MaxBy(facts => (long?)facts?["epoch"])?["way"] is { } way)
        {
            output.Line($"A write goes client → {way} → client, and waits while any of those links is cut.", Tone.Dim);
        }
    }

    private static void ShowWaits(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader)
    {
        var servers = nodes.Where(node => node.Facts?["epoch"] is not null).ToMap(node => node.Node, node => node.Facts!);
        foreach (var (name, server) in servers)
        {
            if ((string?)server["successor"] is { } successor && servers.TryGetValue(successor, out var next)
                && (long?)next["epoch"] == (long?)server["epoch"] && (long?)next["version"] < (long?)server["version"])
            {
                output.Line(
                    $"Writes wait for version {server["version"]} to get from {name} to {successor}. If that link is cut, heal it or stop "
                    + "one of the two: the master removes only servers that it cannot hear.",
                    Tone.Warn);
            }
        }
    }
}
