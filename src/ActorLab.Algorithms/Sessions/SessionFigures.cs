using ActorLab.Algorithms.Quorum;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Sessions;

/// <summary>For the key of the last operation, which replicas are new enough for which session.</summary>
internal static class SessionFigures
{
    private const string Title = "Who may answer";

    public static Grid Draw(RunSoFar run, Ring ring)
    {
        var commands = run.Turns.Select(turn => (turn.Received as Invoke)?.Command).OfType<QuorumCommand>();
        if (commands.LastOrDefault() is not { Key: var key })
        {
            return new Grid(Title, "No session has read or written yet.", []);
        }

        var homes = ring.PreferenceList(key).Take(ring.Replicas).ToSet();
        var copies = run.All<ReplicaState>().Where(replica => homes.Contains(replica.Node))
            .Select(replica => (replica.Node, replica.State.Disk.RowOf(key).Copy)).ToList();
        var sessions = run.All<SessionState>().Select(one => (one.Node, Floor: one.State.Disk.FloorOf(key))).ToList();
        Seq<Box> heading = ["", .. copies.Select(one => new Box($"replica {run.NameOf(one.Node)}\nholds {TextOf(one.Copy)}"))];
        var says = $"Which replica may answer a read of {SafeText.Shorten(key, 20)}? "
            + "A user never gets a value older than one that she has written or read.";
        var (user, newest) = sessions.Aggregate((one, other) => other.Floor.IsAfter(one.Floor) ? other : one);
        if (copies.Where(one => newest.IsAfter(one.Copy.Version)).Select(one => one.Node).ToList() is [_, ..] behind)
        {
            says += $" The user on {user} {PastOf(user, newest)}, which has not reached {string.Join(" and ", behind)}. "
                + "So her session refuses the older copy, although other users may still get it.";
        }

        return new Grid(Title, says, [heading, .. sessions.Select(one => RowOf(one.Node, one.Floor))]);

        Seq<Box> RowOf(NodeId node, VersionTag floor) =>
        [
            $"user on {node}\n{PastOf(node, floor)}",
            .. copies.Select(one => floor.IsAfter(one.Copy.Version)
                ? new Box($"refuses {ValueOf(one.Copy)}:\nolder than hers", Ink.Bad)
                : new Box($"accepts {ValueOf(one.Copy)}", Ink.Blue)),
        ];

        // The answer that raised the floor may be older than the turns that a figure has.
        string PastOf(NodeId node, VersionTag floor) => floor == VersionTag.Zero ? "has seen nothing"
            : AnswersAt(node, key, run).FirstOrDefault(reply => reply.Copy.Version == floor) is { } answer
                ? $"{(answer.IsWrite ? "wrote" : "read")} {TextOf(answer.Copy)}"
                : $"has seen version {floor}";
    }

    private static IEnumerable<QuorumReply> AnswersAt(NodeId node, string key, RunSoFar run) =>
        from turn in run.Turns
        where turn.Where.Node == node
        from end in turn.Effects.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>()
        where end.Reply is QuorumReply && (turn.Before as SessionState)?.Open.Find(end.Operation)?.Command.Key == key
        select (QuorumReply)end.Reply!;

    private static string ValueOf(Copy copy) => SafeText.Shorten(copy.Value ?? "nothing", 12);

    private static string TextOf(Copy copy) => copy.Value is null ? "nothing" : $"{ValueOf(copy)} (version {copy.Version})";
}
