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
    public static IReadOnlyList<EarlierForm> OfAccounts { get; } = WithAndWithoutLinks(AccountOf);

    public static IReadOnlyList<EarlierForm> OfWorkers { get; } = WithAndWithoutLinks(old => new WorkerDisk(AccountOf(old), old.Watch));

    public static IReadOnlyList<EarlierForm> OfLaiYang { get; } =
    [
        EarlierForm.Of((OldDisk old) => new LaiYangDisk(
            AccountOf(old), old.Ledger ?? Ledger.Empty, old.Parts.ToMap(part => part.Key, part => new Tally(part.Value.Before, part.Value.Sent)))),
        Messages<OldMessage, BankMessage>(old => old switch
        {
            OldMessage.Transfer(var amount, var colour) => Write<ColouredMessage>(new ColouredMessage.Transfer(amount, colour)),
            OldMessage.Marker(var snapshot, var sent) => Write<ColouredMessage>(new ColouredMessage.Marker(snapshot, sent)),
            _ => Write(MessageOf(old)),
        }) with { Reword = text => Tallies().Replace(text, " ") },
    ];

    private static EarlierForm[] WithAndWithoutLinks<TDisk>(Func<OldDisk, TDisk> diskOf)
        where TDisk : class =>
    [
        EarlierForm.Of(diskOf),
        EarlierForm.Of<OldMessage, BankMessage>(MessageOf) with { Reword = text => ColoursAndCounts().Replace(Tallies().Replace(text, " "), " ") },
        EarlierForm.Of((LinkDisk<OldDisk, OldMessage> old) => new LinkDisk<TDisk, BankMessage>(
            diskOf(old.Inner),
            old.Sent.ToMap(link => link.Key, link => new Outbox<BankMessage>(link.Value.First, [.. link.Value.Waiting.Select(MessageOf)])),
            old.Arrived)),
        Messages<Frame<OldMessage>, Frame<BankMessage>>(old => old.Message is OldMessage.Work or OldMessage.Detect
            ? Write(old.Message) // a WorkCommand has the same bytes, but needs no frame
            : Write(new Frame<BankMessage>(old.Kind, old.Number, old.Message is null ? null : MessageOf(old.Message)))),
    ];

    /// <summary>For messages of which some now belong to another of the role's protocols.</summary>
    private static EarlierForm Messages<TOld, TNow>(Func<TOld, byte[]> convert)
    {
        PackedTypes.Prepare(typeof(TOld), typeof(TNow), typeof(ColouredMessage));
        return new(typeof(TNow), null, typeof(TOld), bytes =>
            convert(MemoryPackSerializer.Deserialize<TOld>(bytes) ?? throw new MemoryPackSerializationException("The bytes hold no message.")));
    }

    private static byte[] Write<T>(T message) => MemoryPackSerializer.Serialize(message);

    private static AccountDisk AccountOf(OldDisk old) => new(
        old.Balance, old.Rate, old.Next, old.Taken, old.Parts.ToMap(part => part.Key, part => PartOf(part.Value)),
        old.Collected.ToMap(one => one.Key, one => new GlobalSnapshot(one.Value.Id, one.Value.Parts.ToMap(part => part.Key, part => PartOf(part.Value)))));

    private static LocalSnapshot PartOf(OldPart old) => new(old.State, old.Channels, old.Open);

    private static BankMessage MessageOf(OldMessage old) => old switch
    {
        OldMessage.Transfer transfer => new BankMessage.Transfer(transfer.Amount),
        OldMessage.Marker marker => new BankMessage.Marker(marker.Snapshot),
        OldMessage.Recorded(var snapshot, { } part) => new BankMessage.Recorded(snapshot, PartOf(part)),
        _ => throw new MemoryPackSerializationException("The bytes hold no message between accounts."), // users' commands are unchanged
    };

    // A schedule may quote only the start of a message, so both patterns also accept a text that ends within the members.
    [GeneratedRegex(@"(?<=Open = \{\}),( Before = \{\}, Sent = \{\} |.*$)")]
    private static partial Regex Tallies();

    [GeneratedRegex(@"(?<=Transfer \{ Amount = \d+|Marker \{ Snapshot = \w+#\d+),( Colour = \{\} | Sent = 0 |.*$)")]
    private static partial Regex ColoursAndCounts();
}
