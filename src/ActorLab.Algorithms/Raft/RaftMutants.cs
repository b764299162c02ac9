using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Wrong variants of the server, each of which a property must catch.</summary>
public static class RaftMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            (members, options) => new CountsOldTerms(members, options),
            "Section 5.4.2: only entries of the leader's current term are committed by counting replicas (Figure 8).",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety),
        Of(
            (members, options) => new ForgetsItsVote(members, options),
            "Section 5.2: a server votes for at most one candidate in a term, and Figure 2 has votedFor on the disk.",
            RaftProperties.ElectionSafety) with { Check = Elections("terms=1"), Simulate = Servers(FaultMixes.Blinking) },
        Of(
            (members, options) => new ForgetsItsTerm(members, options),
            "Section 5.1: terms only grow, and Figure 2 has currentTerm on the disk.",
            RaftProperties.ElectionSafety) with { Check = Elections("terms=1 crashes=1"), Simulate = Servers(FaultMixes.Blinking) },
        Of(
            (members, options) => new SkipsUpToDateCheck(members, options),
            "Section 5.4.1: a voter denies its vote if its own log is more up-to-date than the candidate's.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety) with { Check = Elections("terms=2") },
        Of(
            (members, options) => new SkipsPrevlogCheck(members, options),
            "Section 5.3: a follower accepts entries only after an entry with the leader's index and term.",
            RaftProperties.LogMatching),
        Of(
            (members, options) => new TruncatesOnStaleAppend(members, options),
            "Figure 2, AppendEntries, step 3: entries are deleted only where they conflict with new ones.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety) with
        {
            Check = Elections("terms=2 rounds=1 hurry=1"),
            Simulate = Servers(FaultMixes.Late),
        },
        Of(
            (members, options) => new AcknowledgesBeforeDisk(members, options),
            "Figure 2: state is on stable storage before a server responds to RPCs.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety) with
        {
            Check = Elections("terms=2 crashes=1"),
            Simulate = Servers(FaultMixes.Brutal with { CrashInWrite = 0.9, PowerCut = 0.3 }),
        },
        Of(
            (members, options) => new ReadsAtOnce(members, options),
            "Section 8: before it answers a read, a leader exchanges heartbeats with a majority.") with { Simulate = Servers(FaultMixes.CutOff, users: 8) },
        Of(
            (members, options) => new AppliesRetriesAgain(members, options),
            "Section 8: a command whose serial number was executed already is answered without executing it again.") with
        {
            Simulate = Servers(FaultMixes.CutOff, users: 8),
        },
        Of(
            (members, options) => new ForgetsSessions(members, options),
            "Thesis 6.3: the sessions of clients are a part of the replicated state, and of its snapshots.",
            RaftProperties.SnapshotsAgree) with { Simulate = Servers(FaultMixes.Brutal, "compact=4") },
        Of(
            (members, options) => new TakesPiecesBehindHoles(members, options),
            "Figure 13: a follower writes a snapshot's chunks in order, and installs it only when it has them all.",
            RaftProperties.SnapshotsAgree) with
        {
            Check = Elections("stage=2") with { Symmetry = false },
            Simulate = Servers(FaultMixes.CutOff with { Loss = 0.3, PartitionFor = Wait.Millis(300, 900) }, "compact=4"),
        },
        Of(
            (members, options) => new ChangesBeforeCommit(members, options),
            "Thesis 4.1, as amended in 2015: a leader commits an entry of its term before it changes the members.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety, RaftProperties.ElectionSafety) with
        {
            Check = Elections("stage=1") with { Symmetry = false },
        },
        Mutant.Of<RaftAttempts.HasNoLeader>(
            RaftScenario.Family.WithDefault("colours", 2), "Section 5: one leader decides the order of the commands.",
            [RaftProperties.StateMachineSafety.Name],
            given => RaftAttempts.Leaderless(
                RaftScenario.With(given, (members, options) => new RaftAttempts.HasNoLeader(members, options)))) with
        {
            Check = Elections("terms=1 colours=2") with { Symmetry = false },
            Simulate = Servers(FaultMixes.Late, "colours=3"),
        },
        Of(
            (members, options) => new RaftAttempts.ElectsItself(members, options),
            "Section 5.2: a candidate wins only with the votes of a majority.",
            RaftProperties.ElectionSafety) with { Check = Elections("terms=1") },
        Of(
            (members, options) => new RaftAttempts.CommitsAlone(members, options),
            "Section 5.3: an entry is committed only when a majority has stored it.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety) with { Check = Elections("terms=2") },
        Of(
            (members, options) => new ComparesOnlyLengths(members, options),
            "Section 5.4.1: of two logs that end in different terms, the one with the later term is more up-to-date.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety),
        Of(
            (members, options) => new RaftAttempts.ObeysOldTerms(members, options),
            "Section 5.1: a server rejects a request with a stale term.",
            RaftProperties.LeaderCompleteness, RaftProperties.StateMachineSafety) with
        {
            Check = Elections("terms=2"),
            Simulate = Servers(FaultMixes.Late),
        },
    ];

    /// <summary>Three servers without clients, elections as in Figure 2; a message that never arrives is as good as lost.</summary>
    private static CheckerSetting Elections(string values) => new(
        ScenarioArguments.Read("servers=3 clients=0 prevote=0 lossy=0 operations=0 rounds=0").SetAll(ScenarioArguments.Read(values)),
        new CheckWorld { OneCopy = true, NoOpsStay = true }, Symmetry: true);

    /// <summary>Three servers whose elections are as in Figure 2, and whose timeouts delays often exceed.</summary>
    private static SimulatorSetting Servers(FaultOptions faults, string values = "", int users = 1) =>
        new($"servers=3 prevote=0 hurry=1 operations=0 {values}", faults, time: 5, quiet: 1, users);

    /// <summary>One that breaks no property of states is seen in the clients' histories.</summary>
    private static Mutant Of<T>(Func<Set<NodeId>, RaftOptions, T> server, string givesUp, params Seq<Property> breaks)
        where T : RaftServer =>
        Mutant.Of<T>(
            RaftScenario.Family, givesUp, breaks.IsEmpty ? [Mutant.Linearizability] : [.. breaks.Select(property => property.Name)],
            given => RaftScenario.With(given, server)) with
        {
            Check = null,
            Simulate = Servers(FaultMixes.FewReached),
        };

    /// <summary>Batches of one entry let a leader send an old one alone.</summary>
    public sealed class CountsOldTerms(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override bool MayCommitByCounting(RaftState leader, long index) => true;
    }

    public sealed class ForgetsItsVote(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override RaftDisk RecordVote(RaftDisk disk, NodeId candidate) => disk;
    }

    public sealed class ForgetsItsTerm(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        public override RaftState Boot(RaftDisk disk, Turn<RaftMessage> turn) =>
            base.Boot(disk with { CurrentTerm = 0, VotedFor = null }, turn);
    }

    public sealed class SkipsUpToDateCheck(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected internal override bool IsUpToDate(RaftState voter, long lastLogIndex, long lastLogTerm) => true;
    }

    private sealed class ComparesOnlyLengths(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected internal override bool IsUpToDate(RaftState voter, long lastLogIndex, long lastLogTerm) =>
            lastLogIndex >= voter.Log.LastIndex;
    }

    /// <summary>A message that comes late takes away what a later one brought and what was acknowledged.</summary>
    public sealed class TruncatesOnStaleAppend(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override Log StoreEntries(RaftState state, RaftMessage.AppendEntries append) =>
            state.Log.KeepThrough(append.PrevLogIndex).AddRange(append.Entries);
    }

    public sealed class AcknowledgesBeforeDisk(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override void Acknowledge(Address leader, RaftMessage.AppendEntriesReply reply, Turn<RaftMessage> turn) =>
            turn.TellBeforeDisk(leader, reply);
    }

    public sealed class SkipsPrevlogCheck(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override bool IsConsistent(Log log, RaftMessage.AppendEntries append) =>
            append.PrevLogIndex <= log.LastIndex; // a log cannot have gaps
    }

    /// <summary>A leader that was cut off answers what was true before another was elected.</summary>
    public sealed class ReadsAtOnce(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override bool MayAnswerAtOnce(RaftState state, KvCommand read) =>
            base.MayAnswerAtOnce(state, read)
            || (state.Leadership is { } leads && state.LastApplied >= leads.FirstIndex);
    }

    /// <summary>All servers do, so that their states agree.</summary>
    public sealed class AppliesRetriesAgain(Set<NodeId> members, RaftOptions options) : RaftServer(members, options)
    {
        protected override (RequestStatus Status, KvReply? Reply) FindReply(
            SessionTable<KvReply> sessions, LogCommand.Operation operation) =>
            base.FindReply(sessions, operation) is (RequestStatus.Applied, _)
                ? (RequestStatus.New, null)
                : base.FindReply(sessions, operation);
    }

    /// <summary>A retried command is then applied on some servers and not on others.</summary>
    public sealed class ForgetsSessions : RaftServer
    {
        public ForgetsSessions(Set<NodeId> members, RaftOptions options)
            : base(members, options) => Modules = Modules with { Compaction = new Wrong(options) };

        private sealed class Wrong(RaftOptions options) : Compaction(options)
        {
            public override RaftState Restore(RaftState state, Snapshot snapshot) =>
                base.Restore(state, snapshot with { Sessions = SessionTable<KvReply>.Empty });
        }
    }

    public sealed class TakesPiecesBehindHoles : RaftServer
    {
        public TakesPiecesBehindHoles(Set<NodeId> members, RaftOptions options)
            : base(members, options) => Modules = Modules with { SnapshotReceiver = new Wrong(this) };

        private sealed class Wrong(RaftServer server) : SnapshotReceiver(server)
        {
            protected override bool Follows(Seq<byte> received, RaftMessage.InstallSnapshot chunk) => true;
        }
    }

    /// <summary>The published bug in single-server changes: two leaders commit with majorities that do not overlap.</summary>
    public sealed class ChangesBeforeCommit : RaftServer
    {
        public ChangesBeforeCommit(Set<NodeId> members, RaftOptions options)
            : base(members, options) => Modules = Modules with { Membership = new Wrong(this, options) };

        private sealed class Wrong(RaftServer server, RaftOptions options) : Membership(server, options)
        {
            public override bool MayChange(RaftState leader) => true;
        }
    }
}
