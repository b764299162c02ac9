using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Mutex.MutexMessage;

namespace ActorLab.Algorithms.Mutex;

/// <summary>Who waits for whom, and the logical clocks of the last events.</summary>
internal static class MutexFigures
{
    private const int MaxEvents = 12;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = state => state is MutexState { Disk: var disk }
            ? new(FieldsOf(disk))
            {
                Status = disk.Phase == Phase.Inside ? new("inside", Ink.Purple) : null,
                Face = FaceOf(disk),
                Queue = QueueOf(disk),
            }
            : null,
        Layout = StageLayout.Rows,
        Groups = MaekawaLocks,
        Arrows = Deferrals,
        Figures = run => [Waits(run), Clocks(run)],
        Label = message => message switch
        {
            Read => "Read",
            Value value => $"Value {value.Count}",
            Write write => $"Write {write.Count}",
            Written => "Written",
            MutexMessage and not (Work or Worked) => $"{message}",
            _ => null,
        },
    };

    /// <summary>In Maekawa's algorithm, the nodes that have lent their lock to the same requester.</summary>
    private static IEnumerable<ActorGroup> MaekawaLocks(RunSoFar run) =>
        from member in run.All<MutexState>()
        let holder = (member.State.Disk.Requests as MaekawaDatabase)?.LockedFor?.Node
        where holder is not null
        group member.Node by holder into members
        orderby members.Count() descending
        select new ActorGroup(new($"locked for {members.Key}", Ink.Blue), MutexProcess.RoleName, [.. members]);

    /// <summary>From each process to those that keep its request waiting.</summary>
    private static IEnumerable<Arrow> Deferrals(RunSoFar run) =>
        from holder in run.All<MutexState>()
        from waiter in holder.State.Disk.Requests.Defers()
        select new Arrow($"{waiter}/{MutexProcess.RoleName}", $"{holder.Node}/{MutexProcess.RoleName}", new Box("waits for", Ink.Warn));

    private static Seq<(string, Box)> FieldsOf(MutexDisk disk) => disk.Requests is LamportDatabase known
        ? [("clock", $"{known.Clock}"), ("queue", Cards.List(LamportQueue.Of(known)))]
        : [("request", Cards.OrNothing(disk.Phase == Phase.Outside ? null : disk.Requests.Number()))];

    /// <summary>A process is outlined while it waits, and filled while it is inside.</summary>
    private static Box FaceOf(MutexDisk disk)
    {
        var text = disk switch
        {
            { Requests: LamportDatabase known } => $"clock {known.Clock}",
            { Phase: Phase.Outside } => "",
            _ => $"no. {disk.Requests.Number()}",
        };
        return new Box(text, disk.Phase == Phase.Outside ? Ink.Plain : Ink.Purple, IsDashed: disk.Phase != Phase.Inside);
    }

    /// <summary>Lamport's queue of all requests. In the other algorithms, the nodes whose requests wait for this one.</summary>
    private static Seq<Box> QueueOf(MutexDisk disk) => disk.Requests is LamportDatabase known
        ? [.. LamportQueue.Of(known).Select(request => new Box($"{request.Node} at {request.Time}", Ink.Purple))]
        : [.. disk.Requests.Defers().Select(node => new Box($"{node}", Ink.Purple))];

    private static Graph Waits(RunSoFar run)
    {
        var processes = run.All<MutexState>().ToMap(one => one.Node, one => one.State.Disk);
        if (processes.Values.Any(process => process.Requests is MaekawaDatabase))
        {
            return MaekawaFigure.Of(run, processes);
        }

        var arrows = from waiter in processes
                     where waiter.Value.Phase == Phase.Waiting
                     from other in waiter.Value.Requests.WaitsFor().Remove(waiter.Key)
                     let isDeferred = processes.Find(other)?.Requests.Defers().Contains(waiter.Key) == true
                     select new Arrow(waiter.Key.Name, other.Name, new Box("waits for", isDeferred ? Ink.Warn : Ink.Dim, !isDeferred));
        var inside = processes.Where(one => one.Value.Phase == Phase.Inside).Select(one => one.Key.Name).ToList();
        var vertices = processes.Select(one => new Vertex(one.Key.Name, BoxOf(run.NameOf(one.Key), one.Value, inside.Count > 1)));
        var says = $"In the critical section: {string.Join(" and ", inside.DefaultIfEmpty("nobody"))}. A node enters when it waits for "
            + "nobody. The lower request goes first, and of equal ones the lower node's. A circle of waits that lasts is a deadlock.";
        return new Graph("Who waits for whom", says, [.. vertices]) { Arrows = [.. arrows] };
    }

    private static Box BoxOf(string name, MutexDisk process, bool isCrowded) => process.Phase switch
    {
        Phase.Inside => new Box($"{name} is INSIDE\nwith request {process.Requests.Number()}", isCrowded ? Ink.Bad : Ink.Blue),
        Phase.Waiting => new Box($"{name} waits\nwith request {process.Requests.Number()}", Ink.Warn),
        _ => $"{name} is outside",
    };

    private static Timeline Clocks(RunSoFar run)
    {
        var nodes = run.All<MutexState>().Select(one => one.Node.Name).ToSeq();
        var messages = run.Messages.Where(sent => sent.From.Node != sent.To.Node).ToList();
        var events = messages.SelectMany(sent => new[] { sent.SentIn, sent.ReceivedIn }).OfType<int>().ToSet().TakeLast(MaxEvents).ToList();
        var clocks = Map<int, (LamportClock Time, VectorClock Vector)>.Empty;
        foreach (var place in events)
        {
            var node = run.Turns[place].Where.Node;
            var own = clocks.LastOrDefault(earlier => run.Turns[earlier.Key].Where.Node == node).Value;
            var told = clocks.Find(messages.Find(sent => sent.ReceivedIn == place)?.SentIn ?? -1);
            clocks = clocks.Set(place, (own.Time.Receive(told.Time), own.Vector.Merge(told.Vector).Tick(node.Name)));
        }

        var spots = run
            .SpotsOf(events, place => $"{clocks[place].Time}\n({string.Join(',', nodes.Select(node => clocks[place].Vector[node]))})")
            .Zip(events, (spot, place) => spot with { Concurrent = ConcurrentWith(place) });
        return new Timeline(
            "Logical clocks", "Each event has its Lamport time, and below that its vector, both counted from the left edge. "
            + "Two events are concurrent if each vector exceeds the other somewhere. Lamport times do not tell.", nodes, [.. spots])
        {
            Arrows = [.. messages.Select(sent =>
                new Arrow($"{sent.SentIn}", sent.ReceivedIn?.ToString() ?? sent.To.Node.Name, new Box("", Ink.Dim)))],
        };

        Seq<string> ConcurrentWith(int place) =>
            [.. clocks.Where(one => one.Value.Vector.Compare(clocks[place].Vector) == Causality.Concurrent).Select(one => $"{one.Key}")];
    }

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        CounterState counter => [$"the counter is {counter.Disk.Count}"],
        MutexState { Disk: var disk } =>
        [
            disk.Phase == Phase.Outside ? "is outside" : $"has request number {disk.Requests.Number()}",
            disk.Requests is MaekawaDatabase { LockedFor: { } holder } ? $"is locked for {holder.Node}" : null,
        ],
        _ => [],
    };
}
