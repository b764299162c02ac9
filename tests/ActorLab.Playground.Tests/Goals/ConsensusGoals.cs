using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Paxos;
using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.RotatingCoordinator;
using ActorLab.Algorithms.TwoGenerals;
using ActorLab.Algorithms.WaitForAll;
using ActorLab.Core;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on consensus.</summary>
internal static class ConsensusGoals
{
    private static readonly string[] FiveNodes = ["n1", "n2", "n3", "n4", "n5"];

    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["raft"] =
        [
            Roles("Three copies", seen => Servers(seen).Where(server => server.LastApplied == 2).DistinctBy(ValueOfX).Count() > 1),
            Roles("Two leaders", seen => Leaders(seen).Count > 1, seen => Leaders(seen).TrueForAll(IsOfTermOne)),
            Roles("Wait for a majority", seen => Leaders(seen).Count > 1, seen => VotesFor(seen, "n1") && VotesFor(seen, "n2")),
            Roles("One vote in a term", seen => seen.Sent<RaftMessage.RequestVoteReply>()
                .Where(vote => vote is { From: "n3", To: not "n3" })
                .GroupBy(vote => vote.Message.Term).Any(term => term.DistinctBy(vote => vote.Message.VoteGranted).Count() == 2)),
            Roles("A voter restarts", seen => Leads(seen, "n1") && Leads(seen, "n2"), seen => VotesFor(seen, "n2")),
            Roles("A split vote", seen => Server(seen, "n2").Disk.CurrentTerm == Server(seen, "n3").Disk.CurrentTerm
                && KeepsOwnVote(seen, "n2") && KeepsOwnVote(seen, "n3"), seen => Leaders(seen).Count == 0),
            Roles("Timers that run", seen => FiveNodes.Skip(1).Any(node => Leads(seen, node))),
            Roles("A confirmed write is lost", seen => Leaders(seen).Exists(leader => !HasRed(leader))),
            Roles("A server that fell behind", seen => Leaders(seen).Exists(leader => !HasRed(leader)), seen => HasRed(Server(seen, "n2"))),
            Roles("Voters compare logs", seen => IsRefusedForItsLog(seen, "n3")),
            Roles("Length is not enough", seen => Leads(seen, "n1"), seen => !TermsOf(Server(seen, "n1")).Contains(2)),
            Roles("The last term counts first", seen => IsRefusedForItsLog(seen, "n1")),
            Roles("A leader in the minority", seen => Leaders(seen).Count > 1,
                seen => Leads(seen, "n1") && Server(seen, "n1").CommitIndex == 1),
            Roles("The partition heals", seen => !Leads(seen, "n1") && Server(seen, "n1").CommitIndex == 1
                && seen.Received<RaftMessage.AppendEntries>().Any(letter => letter.From == "n1")),
            Roles("Equal at the end", seen => Servers(seen).Select(TermsOf).GroupBy(terms => (terms.Count, terms[^1]))
                .Any(alike => alike.Distinct().Count() > 1), seen => HasRed(Server(seen, "n1"))),
            Roles("Check the entry before", seen => TermsOf(Server(seen, "n1")) is [1, 2, 3, ..],
                seen => seen.Sent<RaftMessage.AppendEntriesReply>().Any(letter => letter is { From: "n1", Message.Success: false })),
            Roles("A majority is not enough", seen => !HasRed(Server(seen, "n2"))),
            Roles("Count only your own entries", seen => IsRefusedForItsLog(seen, "n3")),
        ],
        ["raft-partition"] =
        [
            Roles("A write that hangs", seen => Server(seen, "n1") is var n1 && n1.Log.Entries.Skip((int)n1.CommitIndex).Any(IsRed)
                && FiveNodes.Count(node => HasRed(Server(seen, node), from: n1.CommitIndex)) < 3),
            Roles("Reading on the smaller side", seen => seen.Operations.Exists(read => read.Reply is KvReply.Found { Value: "blue" })),
        ],
        ["paxos"] =
        [
            Roles("Let one machine decide", seen => seen.At<AcceptorState>("n1").Disk.Accepted?.Value == "v2"),
            Roles("Three acceptors", seen =>
                seen.All<AcceptorState>().Select(one => one.Disk.Accepted?.Value).OfType<string>().Distinct().Count() == 3),
            Roles("Chosen twice", seen => IsChosen(seen, "v2")),
            Roles("An answer goes stale", seen => IsChosen(seen, "v1")),
            Roles("Make it a promise", seen => !IsChosen(seen, "v1") && seen.Received<PaxosMessage.Accept>().Count() == 2),
            Roles("Adopt the oldest?", seen => IsChosen(seen, "v1")),
            Roles("Which report counts?", seen => seen.Turns.Any(turn =>
                turn.Sent<PaxosMessage.Accept>() is { Proposal.Value: "v2" } && HasHeardFromN1(seen, before: turn))),
            Roles("An acceptor that forgets", seen => IsChosen(seen, "v1") && IsChosen(seen, "v2"),
                seen => seen.Had(new FaultAction.Restart(new NodeId("n3")))),
            Roles("A duel", seen => seen.Sent<PaxosMessage.Rejected>().DistinctBy(letter => letter.To).Count() == 2),
        ],
        ["flp"] =
        [
            Roles("One crash", seen => seen.All<WaiterState>().Exists(one => one.Disk.Decided is null)
                && FiveNodes[..3].All(node => seen.IsDown(node) || seen.HasTimerFired(node))
                && seen.UnderWay<object>().All(letter => seen.IsDown(letter.To))),
            Roles("Do not wait for the last one", seen =>
                seen.All<WaiterState>().Select(one => one.Disk.Decided).OfType<int>().Distinct().Count() == 2),
            Roles("A wrong suspicion", seen => Processes(seen).Exists(one => one.Disk.Decided == 1),
                seen => seen.Received<CoordinatorMessage.Estimate>().Any(letter => letter is { To: "n2", Message.Value: 0 })),
            Roles("Carry the value along", seen => HasSuspected(seen, "n2") && Processes(seen).Count(one => one.Disk.Decided == 0) > 1
                && seen.Sent<CoordinatorMessage.Estimate>().Any(letter => letter is { From: "n2", Message: { Round: 2, Value: 0 } })),
            Roles("An open outcome", seen => Processes(seen).Exists(one => one.Disk.Decided == 1)),
            Roles("Delay the deciding message", seen => Processes(seen).TrueForAll(one => one is { Round: 2, Disk.Decided: null })
                && seen.At<CoordinatedState>("n2").Estimate == 0 && seen.At<CoordinatedState>("n3").Estimate == 1),
        ],
        ["two-generals"] =
        [
            Roles("The acknowledgement is captured", OneAttacksAlone, seen => seen.At<GeneralState>("n2").Disk.Attacks == true),
            Roles("More acknowledgements", OneAttacksAlone),
        ],
    };

    private static List<RaftState> Servers(RolesSeen seen) => seen.All<RaftState>();

    private static RaftState Server(RolesSeen seen, string node) => seen.At<RaftState>(node);

    private static List<RaftState> Leaders(RolesSeen seen) => Servers(seen).FindAll(server => server.Role == ServerRole.Leader);

    private static bool Leads(RolesSeen seen, string node) => !seen.IsDown(node) && Server(seen, node).Role == ServerRole.Leader;

    private static bool IsOfTermOne(RaftState server) => server.Disk.CurrentTerm == 1;

    private static string? ValueOfX(RaftState server) => server.Machine.Values.FindOr("x", "");

    private static Seq<long> TermsOf(RaftState server) => [.. server.Log.Entries.Select(entry => entry.Term)];

    private static bool IsRed(LogEntry entry) => entry.Command is LogCommand.Operation { Command: KvCommand.Put { Value: "red" } };

    private static bool HasRed(RaftState server, long from = 0) => server.Log.Entries.Skip((int)from).Any(IsRed);

    private static bool VotesFor(RolesSeen seen, string candidate) =>
        seen.Sent<RaftMessage.RequestVoteReply>().Any(vote => vote is { From: "n3", Message.VoteGranted: true } && vote.To == candidate);

    /// <summary>Whether it was asked for its vote in its present term, in which it is a candidate itself.</summary>
    private static bool KeepsOwnVote(RolesSeen seen, string node) => seen.Turns.Any(turn => turn.Where.Node.Name == node
        && turn is { Received: RaftMessage.RequestVote request, After: RaftState { Role: ServerRole.Candidate } }
        && request.Term == Server(seen, node).Disk.CurrentTerm);

    /// <summary>Whether a voter has refused it, although the request was of the present term and the vote was free.</summary>
    private static bool IsRefusedForItsLog(RolesSeen seen, string candidate) => seen.Turns.Any(turn =>
        turn is { Input: Input.Deliver { Message: RaftMessage.RequestVote request } asked, After: RaftState { Disk.VotedFor: null } after }
        && asked.Sender.Node.Name == candidate && request.Term == after.Disk.CurrentTerm);

    /// <summary>Whether two of the three acceptors have ever accepted one proposal with this value.</summary>
    private static bool IsChosen(RolesSeen seen, string value) => seen.AllTurns
        .Select(turn => (turn.Where, Proposal: (turn.After as AcceptorState)?.Disk.Accepted)).Where(vote => vote.Proposal?.Value == value)
        .Distinct().GroupBy(vote => vote.Proposal).Any(votes => votes.Count() >= 2);

    private static bool HasHeardFromN1(RolesSeen seen, Happening before) => seen.Turns.TakeWhile(turn => turn != before).Append(before)
        .Any(turn => turn.Input is Input.Deliver { Message: PaxosMessage.Promise, Sender.Node.Name: "n1" });

    private static List<CoordinatedState> Processes(RolesSeen seen) => seen.All<CoordinatedState>();

    private static bool HasSuspected(RolesSeen seen, string node) =>
        seen.Sent<CoordinatorMessage.Estimate>().Any(letter => letter.From == node && letter.Message is { Round: 1, Value: null });

    private static bool OneAttacksAlone(RolesSeen seen) => seen.All<GeneralState>().Select(general => general.Disk.Attacks).ToList()
        is [true, false] or [false, true];
}
