using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>The mutexes on the live page: who waits for whom.</summary>
internal static class MutexLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "A node enters when it waits for nobody. A request is shown as number:node, and is dashed while it is queued behind another.",
        Rows = state => state switch
        {
            MutexState { Disk.Requests: var known } => [Nodes("waits for", known.WaitsFor()), QueueOf(known)],
            CounterState { Disk: var disk } => [new StateRow("counter", [new StateCell($"{disk.Count}")]) { Note = Counted.Of(disk.Writes, "increment") }],
            _ => [],
        },
        Caption = state => (state as MutexState)?.Disk.Phase.ToString().ToLowerInvariant(),
        Collects = (state, lab) => state is MutexState { Disk: { Phase: Phase.Waiting, Requests: not MaekawaDatabase and var known } }
            ? new("replies", Math.Max(0, lab.Nodes.Count - 1 - YetToReply(known).Count), lab.Nodes.Count - 1)
            : null,

        // The mark outlasts the stay, and must not read as if the node were still inside.
        Moment = _ => "was just inside",
        Why = MutexWhy.Of,
        Explain = (property, world) => property == MutexProperties.MutualExclusion ? $"{string.Join(" and ", Inside(world))} were inside at the same time" : null,
    };

    private static IEnumerable<NodeId> Inside(IWorld world) =>
        world.All<MutexState>().Where(one => one.State.Disk.Phase == Phase.Inside).Select(one => one.Address.Node);

    /// <summary>In Lamport's algorithm a process also waits for those that have replied, but are ahead in its queue.</summary>
    private static Set<NodeId> YetToReply(Database known) => known is LamportDatabase lamport ? lamport.Unheard : known.WaitsFor();

    private static StateRow QueueOf(Database known) => known switch
    {
        LamportDatabase lamport => Requests("queue", LamportQueue.Of(lamport)),
        MaekawaDatabase maekawa => Requests("locked for", maekawa.LockedFor is { } holder ? maekawa.Queue.Prepend(holder) : []),
        _ => Nodes("defers", known.Defers()),
    };

    private static StateRow Nodes(string name, Set<NodeId> nodes) => new(name, [.. nodes.Select(node => new StateCell(node.Name))]);

    private static StateRow Requests(string name, IEnumerable<Stamp> requests) =>
        new(name, [.. requests.Select((request, i) => new StateCell($"{request}", request.Time, IsPending: i > 0))]);
}
