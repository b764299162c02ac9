using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// The five properties of Figure 3, what section 7 adds, and witnesses that a run reached the interesting cases. Each is a fold over turns
/// that looks at what a turn changed only, so that a check costs the same however long the logs are. A fold that met a
/// breach keeps it.
/// </summary>
public static class RaftProperties
{
    /// <summary>Most turns are heartbeats and acknowledgements, which change nothing that the observers read.</summary>
    private static readonly Func<object, object, bool> ChangesServer = (earlier, later) =>
        earlier is RaftState before && later is RaftState after
        && (!ReferenceEquals(before.Disk, after.Disk)
            || (before.Role, before.CommitIndex, before.LastApplied) != (after.Role, after.CommitIndex, after.LastApplied));

    /// <summary>Who ever led, by term.</summary>
    public static readonly Observer<Leaders> LeadersByTerm =
        new("leaders by term", new Leaders(default, null, true), Leaders.After) { Concerns = ChangesServer };

    /// <summary>Every entry that ever was in a log.</summary>
    public static readonly Observer<Written> EntriesWritten =
        new("entries written", new Written(default, true), Written.After) { Concerns = ChangesServer, Forget = Compacting<Written>(Written.Compact) };

    /// <summary>Every entry that was known to be committed, and the logs with which leaders began.</summary>
    public static readonly Observer<Committed> EntriesCommitted =
        new("entries committed", new Committed(default, default, true), Committed.After)
        {
            Concerns = ChangesServer,
            Forget = Compacting<Committed>(Committed.Compact),
        };

    /// <summary>What was applied at each index.</summary>
    public static readonly Observer<Applied> EntriesApplied =
        new("entries applied", new Applied(default, true), Applied.After) { Concerns = ChangesServer, Forget = Compacting<Applied>(Applied.Compact) };

    /// <summary>What snapshots held.</summary>
    public static readonly Observer<Snapshots> SnapshotsTaken =
        new("snapshots taken", new Snapshots(default, true), Snapshots.After) { Concerns = ChangesServer, Forget = Compacting<Snapshots>(Snapshots.Compact) };

    public static readonly Seq<Observer> Observers =
        [LeadersByTerm, EntriesWritten, EntriesCommitted, EntriesApplied, SnapshotsTaken];

    public static readonly Property.Always ElectionSafety = new(
        "Election Safety",
        "At most one leader can be elected in a given term.",
        world => world.Observed(LeadersByTerm).OnePerTerm)
    {
        Covers = new("election", world => world.Observed(LeadersByTerm).ByTerm.Count),
        Assumes = Premise.CrashFaults,
    };

    public static readonly Property.Always LeaderAppendOnly = new(
        "Leader Append-Only",
        "A leader never overwrites or deletes entries in its log; it only appends new entries.",
        world => world.Observed(LeadersByTerm).AppendOnly)
    {
        Covers = Coverage.When("log entry", world => !world.Observed(EntriesWritten).ByIndex.IsEmpty),
        Assumes = Premise.CrashFaults,
    };

    public static readonly Property.Always LogMatching = new(
        "Log Matching",
        "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through "
        + "the given index.",
        world => world.Observed(EntriesWritten).Match)
    {
        Covers = Coverage.When(
            "replicated entry", world => world.All<RaftState>().Count(server => server.State.Log.LastIndex > 0) > 1),
        Assumes = Premise.CrashFaults,
        Explain = world => Conflicts(world, (one, other, index) =>
                SharedIndexes(one.Log, other.Log).Any(later => later > index && one.Log[later].Term == other.Log[later].Term))
            .Select(conflict => $"{conflict}, although they share a later one").FirstOrDefault(),
    };

    public static readonly Property.Always LeaderCompleteness = new(
        "Leader Completeness",
        "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all "
        + "higher-numbered terms.",
        world => world.Observed(EntriesCommitted).Complete)
    {
        Covers = Coverage.When("election after a commit", HasElectionAfterCommit),
        Assumes = Premise.CrashFaults,
        Explain = world => (
            from leader in world.All<RaftState>()
            where leader.State.Role == ServerRole.Leader
            from committed in world.Observed(EntriesCommitted).ByIndex.Index()
            let log = leader.State.Log
            let index = committed.Index + 1
            where committed.Item?.Term < leader.State.CurrentTerm && index > log.SnapshotIndex
            where index > log.LastIndex || log[index] != committed.Item.Entry
            select $"{leader.Address.Node} leads term {leader.State.CurrentTerm} without entry {index}, "
                + $"which was committed in term {committed.Item.Term}").FirstOrDefault(),
    };

    public static readonly Property.Always StateMachineSafety = new(
        "State Machine Safety",
        "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a "
        + "different log entry for the same index.",
        world => world.Observed(EntriesApplied).Same)
    {
        Covers = Coverage.When(
            "entry that two servers applied",
            world => world.All<RaftState>().Count(server => server.State.LastApplied > 0) > 1),
        Assumes = Premise.CrashFaults,
        Explain = world => Conflicts(world, (one, other, index) => index <= Math.Min(one.LastApplied, other.LastApplied))
            .Select(conflict => $"{conflict}, and each has applied its own").FirstOrDefault(),
    };

    public static readonly Property.Always SnapshotsAgree = new(
        "Snapshots Agree",
        "All servers with a snapshot through an index have the same state machine, sessions and members there, and go on from "
        + "them.",
        world => world.Observed(SnapshotsTaken).Agree)
    {
        Covers = Coverage.When("snapshot", world => !world.Observed(SnapshotsTaken).ByIndex.IsEmpty),
        Assumes = Premise.CrashFaults,
    };

    public static readonly Property.Sometimes LeaderElected = new(
        "a leader is elected", "Some server is the leader.", world => !world.Observed(LeadersByTerm).ByTerm.IsEmpty);

    public static readonly Property.Sometimes EntryCommitted = new(
        "a command commits", "A client's command was committed.",
        world => world.Observed(EntriesCommitted).ByIndex.Any(entry => entry.Entry.Command is LogCommand.Operation));

    public static readonly Property.Sometimes LeaderReplaced = new(
        "the leader changes", "Two servers led, in different terms.",
        world => world.Observed(LeadersByTerm).ByTerm.Values.Distinct().Skip(1).Any());

    public static readonly Seq<Property> All =
    [
        ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety, SnapshotsAgree,
        LeaderElected, EntryCommitted, LeaderReplaced,
    ];

    /// <summary>Of scenarios in which servers take snapshots.</summary>
    public static readonly Property.Sometimes SnapshotInstalled = new(
        "a snapshot is installed", "A server has a snapshot through an index that it never applied entry by entry.",
        world => world.Running<RaftState>().Any(server => server.State.Log is { SnapshotIndex: > 0, Entries.IsEmpty: true }
            && server.State.LastApplied == server.State.Log.SnapshotIndex));

    /// <summary>A turn of a server, with what it was before; null where it booted.</summary>
    internal static bool IsServerTurn(Happening happening, out RaftState? before, out RaftState after)
    {
        before = happening.Before as RaftState;
        after = (happening.After as RaftState)!;
        return after is not null;
    }

    /// <summary>In words, each index at which two servers have different entries, if that difference matters.</summary>
    private static IEnumerable<string> Conflicts(IWorld world, Func<RaftState, RaftState, long, bool> matters) =>
        from one in world.All<RaftState>()
        from other in world.All<RaftState>()
        from index in SharedIndexes(one.State.Log, other.State.Log)
        where one.State.Log[index] != other.State.Log[index] && matters(one.State, other.State, index)
        select $"{one.Address.Node} and {other.Address.Node} differ in entry {index}";

    private static IEnumerable<long> SharedIndexes(Log one, Log other)
    {
        for (var index = Math.Max(one.SnapshotIndex, other.SnapshotIndex) + 1; index <= Math.Min(one.LastIndex, other.LastIndex); index++)
        {
            yield return index;
        }
    }

    /// <summary>The judge of a long run forgets the first entries, and so may know only when the last one was committed.</summary>
    private static bool HasElectionAfterCommit(IWorld world) =>
        world.Observed(LeadersByTerm).ByTerm is { Count: > 1 } leaders
        && world.Observed(EntriesCommitted).ByIndex is { IsEmpty: false } committed
        && (committed[0] ?? committed.Last)?.Term < leaders.Keys.Last();

    /// <summary>No server will have an entry again that all of them have cut from their logs.</summary>
    private static Func<object, IWorld, object> Compacting<T>(Func<T, long, T> compact)
        where T : notnull => (value, world) => compact((T)value, world.All<RaftState>().Min(server => server.State.Log.SnapshotIndex));

    /// <summary>Keeps the places of the entries through an index, but nothing in them.</summary>
    internal static Seq<T> Blank<T>(Seq<T> byIndex, long through) =>
        through < 1 || through > byIndex.Count || byIndex[(int)through - 1] is null ? byIndex : [.. byIndex.Select((entry, i) => i < through ? default! : entry)];

    internal static bool BeganToLead(RaftState? before, RaftState after) =>
        after.Role == ServerRole.Leader
        && (before?.Role != ServerRole.Leader || before.CurrentTerm != after.CurrentTerm);
}
