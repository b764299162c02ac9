using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Tests of many registers at once write the key beside the value: <c>[7 1]</c> is 1 of register 7, and <c>[7 [1 2]]</c> a comparison
/// there (jepsen.independent; Maelstrom's lin-kv). One register whose values are pairs looks the same: a history is taken for keyed
/// only if each of its values is such a pair, and whoever judges it is told.
/// </summary>
public static class KeyedValues
{
    public const string Auto = "auto";
    public const string Yes = "yes";
    public const string No = "no";

    /// <summary>After so many events it is decided, and what comes later has to fit.</summary>
    private const int MostUndecided = 10_000;

    /// <summary>The events, with a key of their own where that is beside the value.</summary>
    /// <param name="events">As they were recorded.</param>
    /// <param name="choice">Whether the keys are beside the values; auto finds out.</param>
    /// <param name="found">Called before the first event with what was found.</param>
    /// <exception cref="FormatException">A value has no key, and those before have.</exception>
    public static IEnumerable<HistoryLine> Split(IEnumerable<HistoryLine> events, string choice, Action<bool> found)
    {
        using var all = events.GetEnumerator();
        var (first, hasPair) = (new List<HistoryLine>(), false);
        bool? isKeyed = choice switch { Yes => true, No => false, _ => null };
        while (isKeyed is null && all.MoveNext())
        {
            first.Add(all.Current);
            var isPair = IsPair(all.Current);
            hasPair |= isPair == true;
            isKeyed = isPair == false ? false : first.Count == MostUndecided ? hasPair : null;
        }

        var areKeyed = isKeyed ?? hasPair;
        found(areKeyed);
        foreach (var read in first)
        {
            yield return areKeyed ? WithKey(read) : read;
        }

        while (all.MoveNext())
        {
            yield return areKeyed ? WithKey(all.Current) : all.Current;
        }
    }

    /// <summary>Whether an event speaks for keys beside values, or against; null where it says neither.</summary>
    private static bool? IsPair(HistoryLine read) => read.Value switch
    {
        _ when read.IsAside => null,
        _ when read.Key is not null => false,
        Edn.Nil when IsAnswer(read) => false,
        null or Edn.Nil or Edn.Atom { IsKeyword: true } => null,
        Edn.Vector { Items: [_, var value] } => read.F != "cas" || value is Edn.Vector { Items.Length: 2 },
        _ => read.Type is "fail" or "info" ? null : false,
    };

    /// <summary>What was read of a register has the register's key, also where it is nil.</summary>
    private static bool IsAnswer(HistoryLine read) => read is { Type: "ok", F: "read" } && read.Key is null;

    private static HistoryLine WithKey(HistoryLine read)
    {
        switch (read.Value)
        {
            case Edn.Nil when IsAnswer(read):
                throw new FormatException($"Line {read.Line}: values are [key value] here, and this read of nil has no key.");
            case null or Edn.Nil or Edn.Atom { IsKeyword: true }:
                return read;
            case Edn.Vector { Items: [var key, var value] } when read.Key is null:
                return read with { Key = key, Value = value };
            case var _ when read.IsAside || read.Type is "fail" or "info":
                return read with { Value = null };
            case var other:
                throw new FormatException(
                    $"Line {read.Line}: values are [key value] here, and this is {SafeText.Shorten(other.Text ?? "nil", 40)}; use --keyed no to read them as plain values.");
        }
    }
}
