using System.Text.RegularExpressions;
using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Algorithms.LaiYang;
using ActorLab.Algorithms.Termination;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Released;

/// <summary>Reads the disks and messages of the first release, where Chandy-Lamport, Lai-Yang and termination detection shared their records.</summary>
internal static partial class ReleasedBank
{
    public static IReadOnlyList<EarlierForm> OfAccounts { get; } = WithAndWithoutLinks(AccountOf, InputOf);

    public static IReadOnlyList<EarlierForm> OfWorkers { get; } = WithAndWithoutLinks(old => new WorkerDisk(AccountOf(old), old.Watch), old => old switch
    {
        OldMessage.Work(var operation, var tasks) => new Invoke(operation, new WorkCommand.Work(tasks)),
        OldMessage.Detect(var operation) => new Invoke(operation, new WorkCommand.Detect()),
        _ => InputOf(old),
    });

    public static IReadOnlyList<EarlierForm> OfLaiYang { get; } =
    [
        EarlierForm.Of((OldDisk old) => new LaiYangDisk(
            AccountOf(old), old.Ledger ?? Ledger.Empty, old.Parts.ToMap(part => part.Key, part => new Tally(part.Value.Before, part.Value.Sent)))),
        EarlierForm.OfMessages<OldMessage, BankMessage>(old => old switch
        {
            OldMessage.Transfer(var amount, var colour) => new ColouredMessage.Transfer(amount, colour),
            OldMessage.Marker(var snapshot, var sent) => new ColouredMessage.Marker(snapshot, sent),
            _ => InputOf(old),
        }) with { Reword = TextOf },
    ];

    private static EarlierForm[] WithAndWithoutLinks<TDisk>(Func<OldDisk, TDisk> diskOf, Func<OldMessage, object> inputOf)
        where TDisk : class =>
    [
        EarlierForm.Of(diskOf),
        EarlierForm.OfMessages<OldMessage, BankMessage>(inputOf) with { Reword = text => ColoursAndCounts().Replace(TextOf(text), " ") },
        EarlierForm.Of((LinkDisk<OldDisk, OldMessage> old) => new LinkDisk<TDisk, BankMessage>(
            diskOf(old.Inner),
            old.Sent.ToMap(link => link.Key, link => new Outbox<BankMessage>(link.Value.First, [.. link.Value.Waiting.Select(MessageOf)])),
            old.Arrived)),
        EarlierForm.OfMessages<Frame<OldMessage>, Frame<BankMessage>>(old => old is { Kind: FrameKind.Plain, Message: { } command }
            ? inputOf(command)
            : new Frame<BankMessage>(old.Kind, old.Number, old.Message is null ? null : MessageOf(old.Message))),
    ];

    private static object InputOf(OldMessage old) => old switch
    {
        OldMessage.Send(var operation, var to, var amount) => new Invoke(operation, new BankCommand.Send(to, amount)),
        OldMessage.Spend(var operation, var amount) => new Invoke(operation, new BankCommand.Spend(amount)),
        OldMessage.Take(var operation) => new Invoke(operation, new BankCommand.Take()),
        OldMessage.Load(var operation, var rate) => new Invoke(operation, new BankCommand.Load(rate)),
        OldMessage.Show(var operation) => new Invoke(operation, new BankCommand.Show()),
        _ => MessageOf(old),
    };

    private static AccountDisk AccountOf(OldDisk old) => new(
        old.Balance, old.Rate, old.Next, old.Taken, old.Parts.ToMap(part => part.Key, part => PartOf(part.Value)),
        old.Collected.ToMap(one => one.Key, one => new GlobalSnapshot(one.Value.Id, one.Value.Parts.ToMap(part => part.Key, part => PartOf(part.Value)))));

    private static LocalSnapshot PartOf(OldPart old) => new(old.State, old.Channels, old.Open);

    private static BankMessage MessageOf(OldMessage old) => old switch
    {
        OldMessage.Transfer transfer => new BankMessage.Transfer(transfer.Amount),
        OldMessage.Marker marker => new BankMessage.Marker(marker.Snapshot),
        OldMessage.Recorded(var snapshot, { } part) => new BankMessage.Recorded(snapshot, PartOf(part)),
        _ => throw new MemoryPackSerializationException("The bytes hold no message between accounts."),
    };

    private static string TextOf(string old) => Commands().Replace(Tallies().Replace(old, " "), command => command.Result(
        command.Groups[3].Success ? "Invoke { Operation = $2, Command = $1 { $3 } }" : "Invoke { Operation = $2, Command = $1 }"));

    [GeneratedRegex(@"(Send|Spend|Take|Load|Show|Work|Detect) \{ Operation = (\d+)(?:, ([^{}]*))? \}")]
    private static partial Regex Commands();

    // A schedule may quote only the start of a message, so both patterns also accept a text that ends within the members.
    [GeneratedRegex(@"(?<=Open = \{\}),( Before = \{\}, Sent = \{\} |.*$)")]
    private static partial Regex Tallies();

    [GeneratedRegex(@"(?<=Transfer \{ Amount = \d+|Marker \{ Snapshot = \w+#\d+),( Colour = \{\} | Sent = 0 |.*$)")]
    private static partial Regex ColoursAndCounts();
}
