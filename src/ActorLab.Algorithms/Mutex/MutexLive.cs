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
            ? new("replies", Math.Max(0, lab.Nodes.Count - 1 - known.WaitsFor().Count), lab.Nodes.Count - 1)
            : null,

        // The mark outlasts the stay, and must not read as if the node were still inside.
        Moment = _ => "was just inside",
        Why = Why,
        Explain = (property, world) => property == MutexProperties.MutualExclusion ? $"{string.Join(" and ", Inside(world))} were inside at the same time" : null,
    };

    private static string? Why(Happening turn) => turn is not { Before: MutexState before, After: MutexState after } ? null
        : (turn.Received, after.Disk.Requests) switch
        {
            _ when after.Disk.Phase == Phase.Inside && before.Disk.Phase != Phase.Inside =>
                "it waits for nobody now, so it enters the critical section",
            (MutexMessage.Request(var number), SharedDatabase own) => turn.Sent<MutexMessage.Reply>() is null
                ? $"defers its reply: its own request has {(own.OurSequenceNumber == number ? "the same number and wins the tie" : "a lower number")}"
                : "replies at once: it has no earlier request of its own",
            (MutexMessage.Request(var time), LamportDatabase own) =>
                $"queues the request stamped {time}, and moves its clock past that, to {own.Clock} (rule 2)",
            (MutexMessage.Release, LamportDatabase) => "takes that node's request out of its queue (rule 4)",
            (MutexMessage.Reply or MutexMessage.Ack or MutexMessage.Locked, var own) when after.Disk.Phase == Phase.Waiting =>
                $"still waits for {string.Join(", ", own.WaitsFor())}",
            _ => null,
        };

    private static IEnumerable<NodeId> Inside(IWorld world) =>
        world.All<MutexState>().Where(one => one.State.Disk.Phase == Phase.Inside).Select(one => one.Address.Node);

    private static StateRow QueueOf(Database known) => known switch
    {
        LamportDatabase lamport => Requests("queue", lamport.Ours is { } ours ? lamport.Queue.Add(ours) : lamport.Queue),
        MaekawaDatabase maekawa => Requests("locked for", maekawa.LockedFor is { } holder ? maekawa.Queue.Prepend(holder) : []),
        _ => Nodes("defers", known.Defers()),
    };

    private static StateRow Nodes(string name, Set<NodeId> nodes) => new(name, [.. nodes.Select(node => new StateCell(node.Name))]);

    private static StateRow Requests(string name, IEnumerable<Stamp> requests) =>
        new(name, [.. requests.Select((request, i) => new StateCell($"{request}", request.Time, IsPending: i > 0))]);
}
