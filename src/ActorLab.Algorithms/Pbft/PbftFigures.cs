using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>The quorums of each phase for the newest sequence number, and who told whom which batch has that number.</summary>
internal static class PbftFigures
{
    public static Illustration Of(PbftGroup group) => new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        Groups = run => PreparedQuorum(run, group),
        Figures = run => Draw(run, group),
        Label = message => message switch
        {
            Vote vote => $"{PhaseOf(vote)} #{vote.Number}: {BatchOf(vote)}",
            ViewChange change => $"view-change to {change.View}",
            NewView view => $"new-view {view.View}",
            Request request => KvLive.Describe(request.Operation),
            _ => null,
        },
        IsPlumbing = message => message is Status,
    };

    /// <summary>The replicas that prepared the same batch in the same view for the newest number, if they are a quorum.</summary>
    private static IEnumerable<ActorGroup> PreparedQuorum(RunSoFar run, PbftGroup group)
    {
        var replicas = run.All<ReplicaState>();
        var number = NewestNumber(run);
        var proposals = replicas.Select(replica => (replica.Node, Proposal: replica.State.SlotAt(number).Prepared?.PrePrepare));
        return proposals.Where(replica => replica.Proposal is not null)
            .GroupBy(replica => $"{replica.Proposal!.View} {replica.Proposal.Digest}", replica => replica.Node)
            .Where(same => same.Count() >= group.Quorum)
            .Select(same => new ActorGroup(
                new($"{same.Count()} of {replicas.Count} prepared #{number}", Ink.Purple), PbftGroup.ReplicaRole, [.. same]));
    }

    private static long NewestNumber(RunSoFar run) =>
        run.All<ReplicaState>().Select(replica => replica.State.Disk.Log.Keys.LastOrDefault()).Append(1).Max();

    private static IEnumerable<Figure> Draw(RunSoFar run, PbftGroup group)
    {
        var replicas = run.All<ReplicaState>();
        var number = NewestNumber(run);
        var rows = replicas.Select(one => RowOf(run, one.Node, one.State, number, group));
        yield return new Grid(
            "Quorums", $"Sequence number {number}. A replica is prepared once {group.Quorum} agree on its batch, counting the primary, "
            + $"and commits once {group.Quorum} say that they are prepared.",
            [["", "pre-prepare", "prepares from", "commits from", ""], .. rows]);

        var votes = run.Messages.Where(sent => sent.Message is Vote vote && vote.Number == number).ToList();
        var told =
            group.Nodes.Select(from => Seq.Of<Box>([$"{run.NameOf(from)} tells", .. group.Nodes.Select(to => Told(votes, from, to))]));
        yield return new Grid(
            "Who told whom", $"What each replica said about sequence number {number}.",
            [["", .. group.Nodes.Select(node => new Box(node.Name))], .. told]);
    }

    private static Seq<Box> RowOf(RunSoFar run, NodeId node, ReplicaState replica, long number, PbftGroup group)
    {
        var name = $"{run.NameOf(node)}\n{(replica.IsPrimary ? "primary" : "backup")}, view {replica.View}";
        Box outcome = replica.Executed >= number ? new Box("executed", Ink.Purple) : "";
        var slot = replica.SlotAt(number);
        if (slot.Accepted is not { } accepted)
        {
            return [name, "", "", "", outcome];
        }

        var votes = replica.Votes.Find(number).Values.Concat(slot.Prepared?.Prepares ?? []).Where(vote => Proofs.Match(vote, accepted))
            .ToList();
        var isPrepared = slot.Prepared?.PrePrepare.View == accepted.View;
        var prepares = votes.OfType<Prepare>().Select(vote => vote.From).Append(accepted.From).Append(node);
        var commits = replica.IsCommitted(number)
            ? replica.CommitsAt(number).Select(vote => vote.From)
            : votes.OfType<Commit>().Select(vote => vote.From).Concat(isPrepared ? [node] : []);
        return
        [
            name, new Box($"batch {BatchOf(accepted)}\nin view {accepted.View}", InkOf(accepted)),
            Count(prepares.ToSet(), isPrepared), Count(commits.ToSet(), replica.IsCommitted(number)), outcome,
        ];

        Box Count(Set<NodeId> voters, bool isEnough) => voters.IsEmpty ? ""
            : new Box($"{string.Join(' ', voters)}\n{voters.Count} of {group.Quorum}", isEnough ? Ink.Purple : Ink.Plain, !isEnough);
    }

    private static Box Told(List<PastMessage> votes, NodeId from, NodeId to)
    {
        var said = votes.FindAll(sent => sent.From.Node == from && sent.To.Node == to);
        var lines = said.Select(sent => $"{PhaseOf((Vote)sent.Message)} {BatchOf((Vote)sent.Message)}").Distinct().TakeLast(3);
        return said.Exists(sent => sent.IsLie) ? new Box(string.Join('\n', lines.Append("LIE")), Ink.Bad)
            : said is [.., { Message: Vote last }] ? new Box(string.Join('\n', lines), InkOf(last))
            : "";
    }

    private static string PhaseOf(Vote vote) => vote switch { PrePrepare => "pre-prepare", Prepare => "prepare", _ => "commit" };

    private static string BatchOf(Vote vote) => PbftLive.Brief(vote.Digest);

    private static Ink InkOf(Vote vote) => Box.InkOf(vote.Digest.Sum(letter => letter));

    private static ActorCard? CardOf(object state) => state switch
    {
        ReplicaState replica => new(("view", $"{replica.View}"), ("executed", $"{replica.Executed}"))
        {
            Face = $"view {replica.View}",
            Row = "log",
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ReplicaState replica =>
        [
            $"its stable checkpoint is number {replica.Low}",
            .. replica.ViewChanges.Select(change => $"knows that {change.Key} asks for view {change.Value.View}"),
        ],
        _ => [],
    };
}
