using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>The logs side by side, and where a leader's voters meet the servers that store a committed entry.</summary>
internal static class RaftFigures
{
    private const int MaxEntries = 6;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        Groups = Votes,
        Figures = run => [Logs(run), .. Majorities(run)],
        Label = message => message switch
        {
            RequestVote ask => $"RequestVote, term {ask.Term}",
            RequestVoteReply reply => $"{(reply.VoteGranted ? "yes" : "no")}: vote in term {reply.Term}",
            RequestPreVote ask => $"pre-vote? term {ask.NextTerm}",
            RequestPreVoteReply reply => reply.VoteGranted ? "yes: would vote" : "no: would not vote",
            AppendEntries { Entries.IsEmpty: true } => "AppendEntries: heartbeat",
            AppendEntries { Entries.Count: 1 } one => $"AppendEntries: entry {one.PrevLogIndex + 1}",
            AppendEntries many => $"AppendEntries: {many.PrevLogIndex + 1} to {many.PrevLogIndex + many.Entries.Count}",
            AppendEntriesReply reply => reply.Success ? $"ok: has {reply.Index}" : "refused",
            Persisted own => $"saving entry {own.Index}",
            StoreMessage.Request request => KvLive.Describe(request.Command),
            StoreMessage.Read read => KvLive.Describe(read.Command),
            _ => null,
        },
        IsPlumbing = message => message is StoreMessage.FindLeader or StoreMessage.LeaderIs,
    };

    /// <summary>In the newest term, the servers whose disks hold a vote for a candidate, or for a leader that has yet to commit.</summary>
    private static IEnumerable<ActorGroup> Votes(RunSoFar run)
    {
        var servers = run.All<RaftState>();
        foreach (var (node, candidate) in servers.Where(server => run.IsUp(server.Node) && IsCandidateOrNewLeader(server.State)))
        {
            var term = candidate.CurrentTerm;
            var voters = servers.Where(server => server.State.CurrentTerm == term && server.State.Disk.VotedFor == node)
                .Select(server => server.Node).ToSet();
            if (!voters.IsEmpty && servers.All(server => server.State.CurrentTerm <= term))
            {
                var label = Quorums.IsMajority(voters, candidate.Voters) ? $"a majority voted for {node}" : $"voted for {node}";
                yield return new(new(label, Box.InkOf(term)), RaftServer.RoleName, voters);
            }
        }
    }

    private static bool IsCandidateOrNewLeader(RaftState server) =>
        server.Role == ServerRole.Candidate || server.CommitIndex < server.Leadership?.FirstIndex;

    private static Grid Logs(RunSoFar run)
    {
        var servers = run.All<RaftState>();
        var indexes = ShownIndexes([.. servers.Select(server => server.State.Log)]);
        var rows = servers.Select(one => Seq.Of<Box>(
        [
            new Box(
                $"{run.NameOf(one.Node)} {RaftOnCluster.WordFor(one.State.Role)}\nterm {one.State.CurrentTerm}"
                + (one.State.Disk.VotedFor is { } candidate ? $", voted {candidate}" : ""),
                !run.IsUp(one.Node) ? Ink.Dim : one.State.Role == ServerRole.Leader ? Box.InkOf(one.State.CurrentTerm) : Ink.Plain),
            .. indexes.Select(index => EntryOf(one.State, index)),
        ]));
        var leaders = Leaders(run).Select(one => $"{one.Node} leads term {one.State.CurrentTerm}").DefaultIfEmpty("Nobody leads");
        return new Grid(
            "Logs", $"{string.Join(", and ", leaders)}. A dashed entry is not committed, as far as its server knows.",
            [["", .. indexes.Select(index => new Box($"{index}"))], .. rows]);
    }

    /// <summary>The last indexes. If the logs part before those, two more columns show where.</summary>
    internal static List<long> ShownIndexes(List<Log> logs)
    {
        var first = Math.Max(1, logs.Select(log => log.LastIndex).Append(0).Max() - MaxEntries + 1);
        var common = logs.Select(log => log.LastIndex).DefaultIfEmpty().Min();
        while (logs.Where(log => common > log.SnapshotIndex).DistinctBy(log => log.TermAt(common)).Count() > 1)
        {
            common--;
        }

        var parting = Seq.Of(common, common + 1).Where(index => index >= 1 && index < first);
        return [.. parting, .. Enumerable.Range(0, MaxEntries).Select(column => first + column)];
    }

    private static Box EntryOf(RaftState server, long index)
    {
        var log = server.Log;
        return index > log.LastIndex ? ""
            : index <= log.SnapshotIndex ? new Box("snapshot", Ink.Dim)
            : new Box(
                $"term {log[index].Term}\n{KvLive.Brief(log[index].Command)}", Box.InkOf(log[index].Term), index > server.CommitIndex);
    }

    private static IEnumerable<Figure> Majorities(RunSoFar run)
    {
        var servers = run.All<RaftState>();
        foreach (var (node, leader) in Leaders(run).TakeLast(1))
        {
            var index = Math.Min(leader.CommitIndex, leader.Leadership!.FirstIndex - 1);
            if (index <= leader.Log.SnapshotIndex)
            {
                yield break;
            }

            var storing = Those(one =>
                index <= one.Log.SnapshotIndex || (index <= one.Log.LastIndex && one.Log[index].Term == leader.Log[index].Term));
            var voters = Those(one => one.CurrentTerm == leader.CurrentTerm && one.Disk.VotedFor == node);
            yield return new Grid(
                "Two majorities", "A committed entry is on a majority, and a leader needs the votes of a majority. "
                + "A server in both refuses a candidate whose log is behind its own.",
                ConsensusFigures.Overlap(
                    run, Those(_ => true), ($"stores entry {index}", storing), ($"voted for {node} in term {leader.CurrentTerm}", voters)));
        }

        Set<NodeId> Those(Func<RaftState, bool> holds) => servers.Where(one => holds(one.State)).Select(one => one.Node).ToSet();
    }

    private static IEnumerable<(NodeId Node, RaftState State)> Leaders(RunSoFar run) => run.All<RaftState>()
        .Where(one => run.IsUp(one.Node) && one.State.Role == ServerRole.Leader).OrderBy(one => one.State.CurrentTerm);

    private static ActorCard? CardOf(object state) => state switch
    {
        RaftState { CurrentTerm: var term } server => new(
            ("term", $"{term}"), ("voted", Cards.OrNothing(server.Disk.VotedFor)), ("commit", $"{server.CommitIndex}"))
        {
            Status = new(RaftOnCluster.WordFor(server.Role), server.Role == ServerRole.Leader ? Box.InkOf(term) : Ink.Plain),
            Face = new($"term {term}", term == 0 ? Ink.Plain : Box.InkOf(term), IsDashed: server.Role != ServerRole.Leader),
            IsLeader = server.Role == ServerRole.Leader,
            Row = "log",
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        RaftState server =>
        [
            $"is in term {server.CurrentTerm}",
            server.Disk.VotedFor is { } candidate ? $"has voted for {candidate}" : null,
            $"its log ends at entry {server.Log.LastIndex}",
            $"has committed through entry {server.CommitIndex}",
        ],
        _ => [],
    };
}
