using System.Globalization;
using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The fields that every format of history has in common.</summary>
internal enum EventField
{
    Other,
    Process,
    Type,
    Function,
    Key,
    Value,
    Operation,
    Time,
    Index,
}

/// <summary>
/// The fields of an event while it is read, one event after the other: reading is most of the work of judging a good history, so an
/// event is put together at once, without a map that is looked through afterwards.
/// </summary>
internal sealed class EventFields
{
    private static readonly Edn.Map None = new([]);

    private readonly List<(string Name, Edn Value)> _others = [];
    private int _line;
    private Edn? _process;
    private Edn? _type;
    private Edn? _function;
    private Edn? _key;
    private Edn? _value;
    private Edn? _operation;
    private Edn? _time;

    /// <summary>What a log that is kept as JSON says in this line; null for a field of an event.</summary>
    public string? Message => _type is null ? _others.Find(one => one.Name == "message").Value?.Text : null;

    /// <param name="line">Where the event begins.</param>
    public void Begin(int line)
    {
        _others.Clear();
        _line = line;
        _process = _type = _function = _key = _value = _operation = _time = null;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static EventField FieldOf(string name) => name switch
    {
        "process" => EventField.Process,
        "type" => EventField.Type,
        "f" => EventField.Function,
        "key" => EventField.Key,
        "value" => EventField.Value,
        "op" => EventField.Operation,
        "time" => EventField.Time,
        "index" => EventField.Index,
        _ => EventField.Other,
    };

    /// <exception cref="FormatException">It has such a field.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(string name, Edn value) => Add(FieldOf(name), name, value);

    /// <exception cref="FormatException">It has such a field.</exception>
    public void Add(EventField field, string name, Edn value)
    {
        switch (field)
        {
            case EventField.Process:
                Set(ref _process, name, value);
                break;
            case EventField.Type:
                Set(ref _type, name, value);
                break;
            case EventField.Function:
                Set(ref _function, name, value);
                break;
            case EventField.Key:
                Set(ref _key, name, value);
                break;
            case EventField.Value:
                Set(ref _value, name, value);
                break;
            case EventField.Operation:
                Set(ref _operation, name, value);
                break;
            case EventField.Time:
                Set(ref _time, name, value);
                break;
            case EventField.Index: // Each event of Jepsen's has one, and nobody looks at it.
                break;
            default:
                _others.Add((name, value));
                break;
        }
    }

    /// <param name="isTransaction">Then <c>f</c> and <c>process</c> may be missing, as for Elle.</param>
    /// <exception cref="FormatException">Something is missing, or there twice.</exception>
    public HistoryLine Take(bool isTransaction)
    {
        var process = _process?.Text ?? (isTransaction ? HistoryLine.NoProcess : null);
        var function = _function?.Text ?? (isTransaction ? "txn" : null);
        var others = _others.Count == 0 ? None : new Edn.Map([.. _others]);
        return others.Fields.Length > 1 && Edn.Map.Twice(others.Fields) is { } twice
            ? throw Twice(twice)
            : new HistoryLine(_line, Word(process, "process"), Word(_type?.Text, "type"), Word(function, "f"), others)
            {
                Key = _key,
                Value = _value,
                Op = _operation?.Text ?? "",
                Time = _time is null ? null : NumberOf(_time),
            };
    }

    private static long? NumberOf(Edn value) =>
        value is Edn.Whole { Value: var number } || long.TryParse(value.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number) ? number : null;

    private void Set(ref Edn? field, string name, Edn value) => field = field is null ? value : throw Twice(name);

    private string Word(string? text, string name) => text ?? throw Missing(name);

    private FormatException Missing(string name) => new($"Line {_line}: the event has no {name}.");

    private FormatException Twice(string name) => new($"Line {_line}: the event has {SafeText.Shorten(name, 40)} twice.");
}
