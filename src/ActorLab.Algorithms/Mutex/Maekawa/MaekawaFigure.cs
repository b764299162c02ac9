using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Mutex;

/// <summary>The locks that each requester has, and who has those that it still needs. Nodes that only lend a lock are left out.</summary>
internal static class MaekawaFigure
{
    private const string Rule = "Each node has one lock to lend, and a node may enter once it has the locks of its whole set.";

    public static Graph Of(RunSoFar run, Map<NodeId, MutexDisk> processes)
    {
        var waits = (from waiter in processes
                     where waiter.Value.Phase == Phase.Waiting
                     from member in waiter.Value.Requests.WaitsFor()
                     let holder = HolderOf(member)
                     where holder is not null && holder != waiter.Key
                     select new Wait(waiter.Key, member, holder.Value)).ToList();
        var shown = processes.Keys.Where(node => processes[node].Phase != Phase.Outside || waits.Exists(wait => wait.Holder == node));
        var inside = processes.Where(one => one.Value.Phase == Phase.Inside).Select(one => one.Key).ToList();
        var circle = waits.Select(wait => CircleFrom([wait], waits)).FirstOrDefault(found => found is not null);
        var story = circle is null
            ? $"In the critical section: {string.Join(" and ", inside.Select(node => node.Name).DefaultIfEmpty("nobody"))}."
            : $"Here {string.Join(", ", circle.Select(wait => $"{wait.Waiter} waits for {wait.Holder}"))}. "
                + "This circle is a deadlock unless one of them gives a lock back.";
        var arrows = waits.GroupBy(wait => (wait.Waiter, wait.Holder)).Select(same => new Arrow(
            same.Key.Waiter.Name, same.Key.Holder.Name, new Box($"needs {LocksOf(same.Select(wait => wait.Member))}", Ink.Warn)));
        return new Graph("Who waits for whom", $"{Rule} {story}", [.. shown.Select(node => new Vertex(node.Name, BoxOf(node)))])
        {
            Arrows = [.. arrows],
        };

        NodeId? HolderOf(NodeId member) => (processes.Find(member)?.Requests as MaekawaDatabase)?.LockedFor?.Node;

        Box BoxOf(NodeId node)
        {
            var name = run.NameOf(node);
            var locks = $"has {LocksOf(processes.Keys.Where(member => HolderOf(member) == node))}";
            return processes[node].Phase switch
            {
                Phase.Inside => new Box($"{name} is INSIDE\n{locks}", inside.Count > 1 ? Ink.Bad : Ink.Blue),
                Phase.Waiting => new Box($"{name} wants to enter\n{locks}", Ink.Warn),
                _ => $"{name} has left\nstill {locks}",
            };
        }
    }

    private static string LocksOf(IEnumerable<NodeId> members) => members.ToList() switch
    {
        [] => "no lock",
        [var only] => $"the lock of {only}",
        var several => $"the locks of {string.Join(", ", several)}",
    };

    /// <summary>Continues a chain of waits until it returns to its first waiter; null if it cannot.</summary>
    private static List<Wait>? CircleFrom(List<Wait> chain, List<Wait> waits) => chain[^1].Holder == chain[0].Waiter
        ? chain
        : waits.Where(next => next.Waiter == chain[^1].Holder && !chain.Exists(one => one.Waiter == next.Waiter))
            .Select(next => CircleFrom([.. chain, next], waits)).FirstOrDefault(found => found is not null);

    private sealed record Wait(NodeId Waiter, NodeId Member, NodeId Holder);
}
