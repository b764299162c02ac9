using ActorLab.Core;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>Which machine a node lives on. A node never moves: without its disk it would forget its votes and promises.</summary>
public static class NodePlacement
{
    /// <summary>Deals the nodes out to the machines in turn.</summary>
    public static Dictionary<string, string> Evenly(IEnumerable<string> nodes, IReadOnlyList<string> machines) =>
        nodes.Index().ToDictionary(node => node.Item, node => machines[node.Index % machines.Count]);

    public static string MachineOf(DataFolder folder, string node) => folder.Run.Placement?.GetValueOrDefault(node) ?? MachineIdentity.ConsoleName;

    public static IReadOnlyList<string> NodesOn(DataFolder folder, string machine) =>
        [.. NodeId.Range(folder.Run.Shape.Nodes).Select(id => id.Name).Where(node => MachineOf(folder, node) == machine)];

    /// <exception cref="BadInput">The nodes would start on other machines than their disks are on.</exception>
    public static void RequireKept(DataFolder folder, bool spread)
    {
        if (!spread && folder.Run.Placement is { } placement)
        {
            throw new BadInput($"The nodes of {folder.Root} have their disks on {string.Join(", ", placement.Values.Distinct())}: add --spread, or --fresh to start with empty disks here.");
        }

        if (spread && folder.Run is { Placement: null, Nodes.Count: > 0 })
        {
            throw new BadInput($"The nodes of {folder.Root} have their disks on this machine, and disks do not move: add --fresh to spread nodes with empty ones.");
        }
    }
}
