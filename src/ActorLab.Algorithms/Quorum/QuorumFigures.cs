using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Quorum.QuorumMessage;

namespace ActorLab.Algorithms.Quorum;

/// <summary>Where the quorum of the last read meets that of the write, or the read, before it.</summary>
internal static class QuorumFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        NumberName = "version",
        Groups = LastQuorums,
        Figures = Draw,
        Label = message => message switch
        {
            Query query => $"read {query.Key}",
            Holds holds => $"has {holds.Copy}",
            Store store => $"store {store.Copy}",
            Repair repair => $"repair {repair.Copy}",
            Stored => "stored",
            _ => null,
        },
    };

    /// <summary>The replicas that answered the last operation and, if that was a read, the last write of its key.</summary>
    private static IEnumerable<ActorGroup> LastQuorums(RunSoFar run)
    {
        var answers = Answers(run);
        var replies = answers.Where(answer => answer.Key == answers[^1].Key).Select(answer => answer.Reply).ToList();
        if (replies.FindLast(reply => reply.IsWrite) is { } write)
        {
            yield return new(new("last write quorum", Ink.Blue), Replica.RoleName, [.. write.Quorum]);
        }

        if (replies is [.., { IsWrite: false } read])
        {
            yield return new(new("last read quorum", Ink.Purple), Replica.RoleName, [.. read.Quorum]);
        }
    }

    private static List<(string Key, QuorumReply Reply, RequestId Id, int Place)> Answers(RunSoFar run) =>
    [
        .. from place in Enumerable.Range(0, run.Turns.Count)
           let turn = run.Turns[place]
           from report in turn.Effects.OfType<Effect.Report>()
           let reply = (report.Event as HistoryEvent.Completed)?.Reply as QuorumReply
           let request = (turn.Before as CoordinatorState)?.Open.Find(report.Event.Operation)
           where reply is not null && request is not null
           select (request.Command.Key, reply, request.Id, place),
    ];

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var answers = Answers(run);
        if (answers is not [.., var (key, last, id, end)])
        {
            return [new Grid("Quorums", "No read or write has been answered yet.", [])];
        }

        // A read must see the newest version that was written or read before it began.
        var began = run.Messages.FirstOrDefault(sent => sent.From == run.Turns[end].Where && (sent.Message as Query)?.Id == id)?.SentIn;
        var earlier = last.IsWrite ? last : answers.Where(one => one.Key == key && one.Place < began).Select(one => one.Reply)
            .MaxBy(reply => (reply.Copy.Version.Number, reply.Copy.Version.Writer, reply.IsWrite));
        var read = last.IsWrite ? null : last;
        var replicas = run.All<ReplicaState>();
        var rows = ConsensusFigures.Overlap(
            run, replicas.Select(one => one.Node).ToSet(),
            (earlier is null ? "nothing before" : $"{(earlier.IsWrite ? "a write of" : "a read got")}\n{earlier.Copy}",
                earlier?.Quorum ?? []),
            (read is null ? "no read since" : $"a later read got\n{read.Copy}", read?.Quorum ?? []));
        var held = replicas.Select(one => one.State.Disk.RowOf(key).Copy)
            .Select(copy => new Box(copy.Value is null ? "nothing" : $"{SafeText.Shorten(copy.Value, 12)}\n{copy.Version}"));
        return [new Grid("Quorums", $"Key {SafeText.Shorten(key, 20)}: {Says(earlier, read)}", rows.Add(["holds now", .. held]))];
    }

    private static string Says(QuorumReply? earlier, QuorumReply? read)
    {
        if (earlier is null || read is null)
        {
            return "a read sees a finished write if their quorums meet, which R + W > N ensures.";
        }

        var both = earlier.Quorum.Where(read.Quorum.Contains).ToList();
        var outcome = earlier.Copy.Version.IsAfter(read.Copy.Version) ? "an older version" : "that version, or a newer one";
        return $"the quorums {(both.Count == 0 ? "do not meet" : $"meet at {string.Join(", ", both)}")}. The read returned {outcome}.";
    }

    /// <summary>A replica shows the key that changed last.</summary>
    private static ActorCard? CardOf(object state) => state switch
    {
        ReplicaState { Disk: var disk } when disk.RowOf(disk.LastKey).Copy is { Value: { } value } copy =>
            new(("holds", $"{disk.LastKey} = {value}"), ("version", $"{copy.Version}")) { Face = Cards.FaceOf(value) },
        ReplicaState { Disk.Rows.IsEmpty: true } => new(("holds", new("nothing", Ink.Dim))) { Face = "" },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ReplicaState { Disk: { Changes: > 0, LastKey: var key } disk } =>
            [disk.RowOf(key).Copy is { Value: not null } copy ? $"has version {copy.Version} of {key}" : $"has no copy of {key}"],
        _ => [],
    };
}
