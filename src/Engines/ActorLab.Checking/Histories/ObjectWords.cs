using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The textbook objects.</summary>
public sealed class ObjectWords(HistoryModel model) : IWords
{
    /// <summary>The model of the lab's own store, which has words of its own.</summary>
    public const string StoreModel = "kv-store";

    private static readonly Dictionary<string, string[]> Functions = new()
    {
        ["register"] = ["read", "write"],
        ["cas-register"] = ["read", "write", "cas"],
        ["kv"] = ["get", "put", "append", "delete", "cas"],
        ["mutex"] = ["acquire", "release"],
        ["queue"] = ["enqueue", "dequeue"],
    };

    private readonly string[] _functions = Functions.GetValueOrDefault(model.Name)
        ?? throw new ArgumentException($"The model {model.Name} has no file format. These have: {string.Join(", ", Functions.Keys)}.");

    private HistoryLine? _first;

    public bool AreKeyed { get; set; }

    /// <summary>The first model that has the functions of all these events; null if there is none.</summary>
    public static string? ModelFor(IReadOnlyList<HistoryLine> events) =>
        events.Any(line => line is { F: "scan", Type: "invoke" } || (line.Op.Length > 0 && Functions["kv"].Contains(line.F))) ? StoreModel
        : events.Count == 0 ? null
        : Functions.FirstOrDefault(model => events.All(line => model.Value.Contains(line.F))).Key;

    public object CommandOf(HistoryLine asked)
    {
        if (!_functions.Contains(asked.F))
        {
            throw new FormatException(
                $"Line {asked.Line}: the model {model.Name} has {string.Join(", ", _functions)}, not \"{SafeText.Shorten(asked.F, 40)}\"."
                + (ModelFor([_first ?? asked, asked]) is { } other ? $" Try --model {other}." : ""));
        }

        var key = KeyOf(asked) ?? "";
        return asked.F switch
        {
            "read" or "get" => new ObjectCommand.Read { Key = key },
            "write" or "put" => new ObjectCommand.Write(Value(asked).Text) { Key = key },
            "append" => new ObjectCommand.Append(Value(asked).Text ?? throw Missing(asked)) { Key = key },
            "delete" => new ObjectCommand.Delete { Key = key },
            "acquire" => new ObjectCommand.Acquire { Key = key },
            "release" => new ObjectCommand.Release { Key = key },
            "enqueue" => new ObjectCommand.Enqueue(Value(asked).Text) { Key = key },
            "dequeue" => new ObjectCommand.Dequeue { Key = key },
            _ => Pair(asked) is var (from, to) ? new ObjectCommand.CompareAndSet(from.Text, to.Text) { Key = key } : throw Missing(asked),
        };
    }

    public Answer AnswerOf(object command) => command switch
    {
        ObjectCommand.Read or ObjectCommand.Dequeue => Answer.Value,
        ObjectCommand.Acquire or ObjectCommand.Release => Answer.Ignored,
        _ => Answer.None,
    };

    public object CommandAfter(object command, HistoryLine heard) =>
        AreKeyed && command is ObjectCommand.Read { Key: "" } read && heard.Key?.Text is { } key ? read with { Key = key } : command;

    public (Outcome Outcome, object? Reply) EndOf(object command, HistoryLine heard) => (heard.Type, command) switch
    {
        ("info", _) => (Outcome.Unknown, null),
        ("fail", _) => (Outcome.Failed, null),
        (_, ObjectCommand.Read) => (Outcome.Ok, new ObjectReply.Value(Value(heard).Text)),
        (_, ObjectCommand.CompareAndSet) => (Outcome.Ok, new ObjectReply.Swapped(Truth(heard, "swapped") ?? true)),
        (_, ObjectCommand.Dequeue) => (Outcome.Ok, Value(heard).Text is { } item ? new ObjectReply.Value(item) : new ObjectReply.Empty()),
        _ => (Outcome.Ok, ObjectReply.Ok),
    };

    /// <summary>
    /// The key; null where the history is of one object. A store has keys, and so have all operations where one has: one without
    /// would be of an object of its own, and explain everything.
    /// </summary>
    private string? KeyOf(HistoryLine asked)
    {
        var key = asked.Key?.Text;
        if (key is null && model.Name == ValueModel.KeyValue.Name)
        {
            throw Missing(asked, "key");
        }

        _first ??= asked;
        var first = _first.Key?.Text;
        return (key is null) == (first is null) || AreKeyed
            ? key
            : throw new FormatException(
                $"Line {asked.Line}: {asked.F} has {(key is null ? "no" : "a")} key, and that of line {_first.Line} has "
                + $"{(first is null ? "none" : "one")}: all have one, or none has.");
    }

    /// <summary>True or false; null where it says neither.</summary>
    /// <exception cref="FormatException">It says something else.</exception>
    public static bool? Truth(HistoryLine read, string name) => read[name]?.Text switch
    {
        null => null,
        "true" => true,
        "false" => false,
        var other => throw new FormatException($"Line {read.Line}: {name} is true or false, not {SafeText.Shorten(other, 40)}."),
    };

    public static Edn Value(HistoryLine read) => read.Value ?? throw Missing(read);

    public static (Edn From, Edn To) Pair(HistoryLine read) => Value(read) is Edn.Vector { Items: [var from, var to] }
        ? (from, to)
        : throw new FormatException($"Line {read.Line}: the value of {read.F} is [from to], not {SafeText.Shorten(read.Value?.Text ?? "nil", 40)}.");

    public static FormatException Missing(HistoryLine read, string what = "value") =>
        new($"Line {read.Line}: {read.Type} of {read.F} has no {what}.");
}
