using System.Text;
using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// The limits of the key-value store, in bytes of UTF-8. Checked once where a command enters a node (as an operation, over
/// <c>/kv</c>, over gRPC or from a peer), so that no message outgrows a frame, and again where it is applied.
/// </summary>
public static class KvLimits
{
    public const int MostKeyBytes = 1_024;

    public const int MostValueBytes = 1 << 20;

    /// <summary>Pairs in one page of a scan.</summary>
    public const int MostScanned = 1_000;

    /// <summary>Bytes of keys and values in one page of a scan; a page has at least one pair.</summary>
    public const int MostPageBytes = 256 * 1_024;

    /// <summary>Comparisons and steps in one transaction, those of transactions within it too.</summary>
    public const int MostSteps = 3 * 128;

    /// <summary>In overheads of a step: the largest value has room beside the longest key.</summary>
    private const int RoomForKeys = 128;

    /// <summary>Bytes of all that one transaction writes and compares with.</summary>
    public const int MostTransactionBytes = 1 << 20;

    /// <summary>Bytes of keys and values in the answer to one transaction.</summary>
    public const int MostAnswerBytes = 2 << 20;

    /// <summary>Why a command is not taken, as a sentence; null when it is.</summary>
    public static string? Refusal(KvCommand command) => command switch
    {
        KvCommand.Get get => OfKey(get.Key),
        KvCommand.Put put => OfKey(put.Key) ?? OfValue(put.Value),
        KvCommand.Delete delete => OfKey(delete.Key),
        KvCommand.Append append => OfKey(append.Key) ?? OfValue(append.Value),
        KvCommand.CompareAndSet cas =>
            OfKey(cas.Key) ?? (cas.Expected is null ? null : OfValue(cas.Expected)) ?? OfValue(cas.Value),
        KvCommand.Scan scan => (scan.From == "" ? null : OfKey(scan.From))
            ?? (scan.Limit is >= 1 and <= MostScanned
                ? null
                : $"A scan takes a limit of 1 to {MostScanned}, not {scan.Limit}."),
        KvCommand.Transact transact => OfTransaction(transact),
        _ => $"The store does not support {command.GetType().Name}.",
    };

    // Every write of etcd's clients comes this way, at every server: nothing here makes garbage.
    private static string? OfTransaction(KvCommand.Transact transact)
    {
        var items = 0;
        return OfSteps(transact.Compares, transact.Then, transact.Else, ref items)
            ?? (items > MostSteps ? $"A transaction has at most {MostSteps} comparisons and steps."
                : KvStore.Instance.SizeOf(transact) > MostTransactionBytes + (KvStore.Overhead * (Math.Max(items, RoomForKeys) + 1))
                    ? $"A transaction writes and compares at most {MostTransactionBytes} bytes."
                : KvOverlaps.AreIn(transact.Then) || KvOverlaps.AreIn(transact.Else)
                    ? "A transaction puts a key only once, and does not both put and delete a key."
                : transact is { MaybeStale: true, OnlyReads: false } ? "A transaction that writes is never stale."
                : null);
    }

    /// <param name="compares">Of a transaction, or of one within it.</param>
    /// <param name="then">Its steps.</param>
    /// <param name="otherwise">Its other steps.</param>
    /// <param name="items">Counts all of them.</param>
    private static string? OfSteps(Seq<KvCompare> compares, Seq<KvStep> then, Seq<KvStep> otherwise, ref int items)
    {
        items += compares.Count + then.Count + otherwise.Count;
        for (var i = 0; i < compares.Count; i++)
        {
            if ((OfRange(compares[i].Range) ?? OfValue(compares[i].Text)) is { } refusal)
            {
                return refusal;
            }
        }

        return OfSteps(then, ref items) ?? OfSteps(otherwise, ref items);
    }

    private static string? OfSteps(Seq<KvStep> steps, ref int items)
    {
        for (var i = 0; i < steps.Count; i++)
        {
            if (OfStep(steps[i], ref items) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private static string? OfStep(KvStep step, ref int items) => step switch
    {
        KvStep.Read read => OfRange(read.Range) ?? (read.Limit < 0 ? "A limit is 0, for all, or more." : null),
        KvStep.Put put => OfKey(put.Key) ?? OfValue(put.Value),
        KvStep.Delete delete => OfRange(delete.Range),
        KvStep.Nested nested => OfSteps(nested.Compares, nested.Then, nested.Else, ref items),
        _ => $"The store does not support {step.GetType().Name}.",
    };

    private static string? OfRange(KvRange range) => range.Kind == KvRangeKind.One || range.From != ""
        ? OfKey(range.From) ?? (range.To == "" ? null : OfKey(range.To))
        : range.To is null ? "The end of the range is missing." : range.To == "" ? null : OfKey(range.To);

    /// <summary>The size of a text in UTF-8; -1 when it is no text: half of a surrogate pair stands alone in it.</summary>
    public static int BytesOf(string text)
    {
        if (Ascii.IsValid(text))
        {
            return text.Length;
        }

        // A lone half would come out of UTF-8 as another character: servers would then hold different values.
        var bytes = 0;
        var rest = text.AsSpan();
        while (!rest.IsEmpty)
        {
            if (Rune.DecodeFromUtf16(rest, out var rune, out var read) != System.Buffers.OperationStatus.Done)
            {
                return -1;
            }

            bytes += rune.Utf8SequenceLength;
            rest = rest[read..];
        }

        return bytes;
    }

    internal static string TooLongValue(int bytes) =>
        $"The value would have {bytes} bytes; the most is {MostValueBytes}.";

    private static string? OfKey(string? key) => (key is null ? 0 : BytesOf(key)) switch
    {
        0 => "The key is empty; give it 1 byte or more.",
        < 0 => NoText("key"),
        > MostKeyBytes and var bytes => $"The key has {bytes} bytes; the limit is {MostKeyBytes}.",
        _ => null,
    };

    private static string? OfValue(string? value) => (value is null ? 0 : BytesOf(value)) switch
    {
        < 0 => NoText("value"),
        > MostValueBytes and var bytes => $"The value has {bytes} bytes; the limit is {MostValueBytes}.",
        _ when value is null => "The value is missing.",
        _ => null,
    };

    private static string NoText(string what) =>
        $"The {what} is not valid Unicode: it has an unpaired surrogate.";
}
