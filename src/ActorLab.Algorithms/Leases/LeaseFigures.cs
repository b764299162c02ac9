using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Leases;

/// <summary>The last writes in the order in which they reached the file, each with its token.</summary>
internal static class LeaseFigures
{
    private const int MaxWrites = 5;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        Figures = run => run.All<FileState>().Select(file => Writes(run, file.State.Disk)),
        Label = message => message is LeaseMessage.Write write ? $"write with token {write.Token}" : null,
    };

    private static Grid Writes(RunSoFar run, FileDisk file)
    {
        var writes = file.Recent.TakeLast(MaxWrites).ToList();
        var rows = run.All<LockClientState>().Select(client => Seq.Of<Box>(
        [
            run.NameOf(client.Node), .. writes.Select((write, i) => write.Writer == client.Node ? BoxOf(write, writes[..i]) : ""),
            client.State.IsHolding ? new Box($"token {client.State.Known.Token}", Box.InkOf(client.State.Known.Token), IsDashed: true) : "",
        ]));
        return new Grid(
            "Tokens", "Each holder of the lock gets a higher token. One whose lease ran out may still write, so the file must refuse a "
            + "token below one that it has written.",
            [["", .. writes.Select((_, i) => new Box(i == 0 ? "the file got" : "then")), "believes that\nit holds"], .. rows]);
    }

    private static Box BoxOf(Attempt attempt, List<Attempt> earlier) => attempt switch
    {
        { IsAccepted: false } => new Box($"token {attempt.Write.Token}\nREFUSED", Ink.Dim),
        _ when attempt.IsLate || earlier.Exists(one => one.IsAccepted && one.Write.Token > attempt.Write.Token) =>
            new Box($"token {attempt.Write.Token}\nwritten late", Ink.Bad),
        _ => new Box($"token {attempt.Write.Token}\nwritten", Box.InkOf(attempt.Write.Token)),
    };

    private static ActorCard? CardOf(object state) => state switch
    {
        FileState { Disk.Content: var content } =>
            new(("writer", Cards.OrNothing(content?.Writer)), ("token", Cards.OrNothing(content?.Write.Token)))
            {
                Shape = ActorShape.Cylinder,
                Face = content is null ? "" : new Box($"token {content.Write.Token}", InkOf(content.Write.Token)),
            },
        SingleStoreState store => CardOf(store.Disk),
        LockClientState { Known: var known } => CardOf(known)! with
        {
            Shape = ActorShape.Disc,
            Face = FaceOf(known) with { IsDashed = true },
        },
        LockRecord record => new(("holder", Cards.OrNothing(record.Holder)), ("token", $"{record.Token}"))
        {
            Shape = ActorShape.Square,
            Face = FaceOf(record),
        },
        _ => null,
    };

    /// <summary>A token has one colour, so a former holder stands out.</summary>
    private static Box FaceOf(LockRecord record) =>
        record.Holder is { } holder ? new Box($"{holder}: token {record.Token}", InkOf(record.Token)) : new Box("free");

    private static Ink InkOf(long token) => Cards.InkOf($"token {token}");

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        FileState { Disk: { Content: { } content } disk } =>
        [
            $"the file has the write of {content.Writer}, with token {content.Write.Token}",
            disk.Recent is [.., { IsAccepted: false } last] ? $"has rejected token {last.Write.Token} of {last.Writer}" : null,
        ],
        SingleStoreState store => FactsOf(store.Disk),
        LockClientState client => FactsOf(client.Known).Select(fact => $"has heard that {fact}"),
        LockRecord record => [record.Holder is { } holder ? $"{holder} holds the lock with token {record.Token}" : "the lock is free"],
        _ => [],
    };
}
