using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Raft;

/// <summary>The mutants from which the lesson derives the leader, its term and the two majorities.</summary>
internal static class RaftAttempts
{
    private static readonly Property.Always CopiesAgree = new(
        "Copies Agree", "Servers that have applied the same writes hold the same data.",
        world => world.All<RaftState>().GroupBy(server => WritesOf(server.State).ToSet(), server => server.State.Machine)
            .All(copies => copies.Distinct().Count() == 1))
    {
        Covers = RaftProperties.StateMachineSafety.Covers,
        Assumes = Premise.CrashFaults,
        Explain = _ => "two servers have applied the same writes, and hold different data",
    };

    /// <summary>Without a leader there are no terms, votes or commits to show.</summary>
    public static Scenario Leaderless(Scenario raft) => raft with
    {
        Properties = [RaftProperties.StateMachineSafety, CopiesAgree],
        ValidEnd = ValidEnds.Anywhere,
        Illustration = raft.Illustration with
        {
            Facts = state => state is RaftState server ? WritesOf(server).Select(write => $"applies {write}") : [],
            Card = state => state is RaftState server
                ? new ActorCard(("data", RaftDataCards.DataOf(server)), ("log", Cards.List(WritesOf(server)))) { Status = "running" }
                : null,
        },
    };

    private static IEnumerable<string> WritesOf(RaftState server) =>
        server.Log.Entries.Select(entry => KvLive.Describe(entry.Command)).OfType<string>();

    /// <summary>Applies each write as it arrives, and passes those of users on to the other servers.</summary>
    public sealed class HasNoLeader(Set<NodeId> members, RaftOptions options)
        : RaftServer(members, options), IHears<RaftState, StoreMessage, RaftMessage>
    {
        public override RaftState Boot(RaftDisk disk, Turn<RaftMessage> turn) => ApplyLog(Modules.Recover(disk, turn.Self.Node));

        public new RaftState Hear(RaftState state, Address sender, StoreMessage message, Turn<RaftMessage> turn)
        {
            if (message is not StoreMessage.Request request)
            {
                return state;
            }

            if (sender.Role != RoleName)
            {
                turn.Tell(state.Voters.Remove(turn.Self.Node).Select(ServerOn), request);
            }

            var log = state.Log.Add(new LogEntry(0, request.From(Address.Outside)));
            return ApplyLog(state with { Disk = state.Disk with { Log = log } });
        }

        private RaftState ApplyLog(RaftState state)
        {
            var last = state.Log.LastIndex;
            var applied = Snapshot.Empty.Through(state.Log, last, Options.MaxSessions);
            return state with { CommitIndex = last, LastApplied = last, Machine = applied.Machine };
        }
    }

    /// <summary>Counts its own vote as everybody's.</summary>
    public sealed class ElectsItself(Set<NodeId> members, RaftOptions options)
        : RaftServer(members, options), IRole<RaftState, RaftDisk, RaftMessage>
    {
        public new RaftState Receive(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn)
        {
            if (sender == turn.Self && state.Role == ServerRole.Candidate && message is RaftMessage.RequestVoteReply)
            {
                state = state with { Candidacy = new Candidacy(state.Voters, []) };
            }

            return base.Receive(state, sender, message, turn);
        }
    }

    /// <summary>A follower answers an old leader as if its term still ran, unless that touches entries it has applied.</summary>
    public sealed class ObeysOldTerms(Set<NodeId> members, RaftOptions options)
        : RaftServer(members, options), IRole<RaftState, RaftDisk, RaftMessage>
    {
        public new RaftState Receive(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn)
        {
            if (state.Role != ServerRole.Follower || message is not RaftMessage.AppendEntries append
                || append.Term >= state.CurrentTerm || append.PrevLogIndex < state.CommitIndex)
            {
                return base.Receive(state, sender, message, turn);
            }

            var after = base.Receive(state with { Disk = state.Disk with { CurrentTerm = append.Term } }, sender, message, turn);
            return after with { Disk = after.Disk with { CurrentTerm = state.CurrentTerm } };
        }
    }

    /// <summary>Once an entry is on its own disk, the leader counts copies as if it were the only member.</summary>
    public sealed class CommitsAlone(Set<NodeId> members, RaftOptions options)
        : RaftServer(members, options), IRole<RaftState, RaftDisk, RaftMessage>
    {
        public new RaftState Receive(RaftState state, Address sender, RaftMessage message, Turn<RaftMessage> turn)
        {
            if (message is not RaftMessage.Persisted)
            {
                return base.Receive(state, sender, message, turn);
            }

            var alone = state with { Configuration = new([turn.Self.Node], []) };
            return base.Receive(alone, sender, message, turn) with { Configuration = state.Configuration };
        }
    }
}
