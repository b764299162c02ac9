using System.Globalization;
using System.Text.Json;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The lab's own store, both ways: its replies say more than those of a textbook.</summary>
internal sealed class StoreWords : IWords
{
    public object CommandOf(HistoryLine asked)
    {
        string Key() => asked.Key?.Text ?? throw ObjectWords.Missing(asked, "key");
        string Text() => ObjectWords.Value(asked).Text ?? throw ObjectWords.Missing(asked);
        var stale = ObjectWords.Truth(asked, "stale") ?? false;
        switch (asked.F)
        {
            case "get":
                return new KvCommand.Get(Key(), stale);
            case "put":
                return new KvCommand.Put(Key(), Text());
            case "append":
                return new KvCommand.Append(Key(), Text());
            case "delete":
                return new KvCommand.Delete(Key());
            case "cas":
                var (from, to) = ObjectWords.Pair(asked);
                return new KvCommand.CompareAndSet(Key(), from.Text, to.Text ?? throw ObjectWords.Missing(asked));
            case "scan":
                return new KvCommand.Scan(asked["from"]?.Text ?? "", Number(asked, "limit"), stale);
            default:
                throw new FormatException(
                    $"Line {asked.Line}: the store has get, put, append, delete, cas and scan, not \"{SafeText.Shorten(asked.F, 40)}\".");
        }
    }

    /// <summary>The store's operations say their keys.</summary>
    public bool AreKeyed { get; set; }

    public Answer AnswerOf(object command) => command is KvCommand.Get ? Answer.Value : Answer.None;

    public object CommandAfter(object command, HistoryLine heard) => command;

    public (Outcome Outcome, object? Reply) EndOf(object command, HistoryLine heard) => heard.Type switch
    {
        "info" => (Outcome.Unknown, null),
        "fail" => (Outcome.Failed, null),
        _ when heard["refused"]?.Text is { } reason => (Outcome.Ok, new KvReply.TooLarge(reason)),
        _ => (Outcome.Ok, (KvReply)((KvCommand)command switch
        {
            KvCommand.Get => ObjectWords.Value(heard).Text is { } found ? new KvReply.Found(found) : new KvReply.Missing(),
            KvCommand.Append => new KvReply.Appended(Number(heard, "bytes")),
            KvCommand.Delete => new KvReply.Deleted(Said(heard, "existed")),
            KvCommand.CompareAndSet => Said(heard, "swapped")
                ? new KvReply.Swapped()
                : new KvReply.Differs((heard["actual"] ?? throw ObjectWords.Missing(heard, "actual")).Text),
            KvCommand.Scan => new KvReply.Page(Pairs(heard), heard["next"]?.Text),
            _ => new KvReply.Done(),
        })),
    };

    /// <summary>Writes the fields of an event for <see cref="HistoryWriter"/>; false if its command is not the store's.</summary>
    public static bool Write(Utf8JsonWriter json, HistoryOperation operation, bool isEnd)
    {
        if (operation.Command is not KvCommand command)
        {
            return false;
        }

        var fields = FieldsOf(command).Where(field => !isEnd || field.Name is "f" or "key");
        foreach (var (name, value) in isEnd && operation is { Outcome: Outcome.Ok, Reply: KvReply reply }
            ? fields.Concat(FieldsOf(reply)) : fields)
        {
            json.WritePropertyName(name);
            JsonSerializer.Serialize(json, value);
        }

        return true;
    }

    /// <summary>The fields of a command; f is among them.</summary>
    private static IEnumerable<(string Name, object? Value)> FieldsOf(KvCommand command) => command switch
    {
        KvCommand.Get get => [("f", "get"), ("key", get.Key), .. Stale(get.MaybeStale)],
        KvCommand.Put put => [("f", "put"), ("key", put.Key), ("value", put.Value)],
        KvCommand.Append append => [("f", "append"), ("key", append.Key), ("value", append.Value)],
        KvCommand.Delete delete => [("f", "delete"), ("key", delete.Key)],
        KvCommand.CompareAndSet cas => [("f", "cas"), ("key", cas.Key), ("value", new[] { cas.Expected, cas.Value })],
        KvCommand.Scan scan => [("f", "scan"), ("from", scan.From), ("limit", scan.Limit), .. Stale(scan.MaybeStale)],
        _ => throw new ArgumentException($"A history file has no {command.GetType().Name}."),
    };

    private static IEnumerable<(string Name, object? Value)> FieldsOf(KvReply reply) => reply switch
    {
        KvReply.Found found => [("value", found.Value)],
        KvReply.Missing => [("value", null)],
        KvReply.Appended appended => [("bytes", appended.Bytes)],
        KvReply.Deleted deleted => [("existed", deleted.Existed)],
        KvReply.Swapped => [("swapped", true)],
        KvReply.Differs differs => [("swapped", false), ("actual", differs.Actual)],
        KvReply.Page page => [("pairs", page.Pairs.Select(pair => new[] { pair.Key, pair.Value })), ("next", page.Next)],
        KvReply.TooLarge large => [("refused", large.Reason)],
        _ => [],
    };

    private static (string Name, object? Value)[] Stale(bool stale) => stale ? [("stale", true)] : [];

    private static bool Said(HistoryLine read, string name) => ObjectWords.Truth(read, name) ?? throw ObjectWords.Missing(read, name);

    private static string Word(HistoryLine read, string name) => read[name]?.Text ?? throw ObjectWords.Missing(read, name);

    private static int Number(HistoryLine read, string name) =>
        int.TryParse(Word(read, name), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"Line {read.Line}: {name} is a number, not \"{SafeText.Shorten(read[name]?.Text ?? "", 40)}\".");

    private static Seq<KvPair> Pairs(HistoryLine read) => read["pairs"] is Edn.Vector vector
        ? Seq.ToSeq(vector.Items.Select(item => item is Edn.Vector { Items: [{ Text: { } key }, { Text: { } value }] }
            ? new KvPair(key, value)
            : throw ObjectWords.Missing(read, "pairs of key and value")))
        : throw ObjectWords.Missing(read, "pairs");
}
