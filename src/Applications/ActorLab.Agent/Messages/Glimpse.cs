using System.Globalization;

namespace ActorLab.Agent;

/// <summary>
/// The first fields of an object, as they were at one moment. <see cref="GlimpseReader"/> copies them, which is quick. They are put into
/// words only when somebody looks.
/// </summary>
/// <param name="type">The name of its class; empty for a number, a text or a collection.</param>
/// <param name="names">Of its fields; null for a collection.</param>
/// <param name="values">Each is null, a text, a value of .NET such as a number, or another glimpse.</param>
public sealed class Glimpse(string type, string[]? names, object?[] values)
{
    private const int MaxInLabel = 2, MaxItemsInLabel = 4;

    /// <summary>For a message that another process has sent, until it has been read from its packet.</summary>
    public static Glimpse Unread { get; } = Worded("", "", "");

    public string Type => type;

    /// <summary>Of a collection: how many items it has, which may be more than were copied.</summary>
    public int Count { get; init; }

    /// <summary>A few words, such as <c>Deposit ann, 20</c>.</summary>
    public string Label
    {
        get => field ??= names is null ? Brief(this) : $"{type} {string.Join(", ", Telling().Take(MaxInLabel))}".Trim();
        init;
    }

    /// <summary>All that was copied, such as <c>Deposit { Account = "ann", Amount = 20 }</c>.</summary>
    public string Text
    {
        get => field ??= Objects is null ? InFull() : string.Join(" and ", Objects.Select(one => one.Text));
        init;
    }

    public IEnumerable<(string Name, string Text)> Fields => (names ?? []).Zip(values, (name, value) => (name, Brief(value)));

    /// <summary>The same, each with all that was copied of it.</summary>
    public IEnumerable<(string Name, string Text)> WholeFields => (names ?? []).Zip(values, (name, value) => (name, Whole(value)));

    /// <summary>Of one that has a verb: what that is about.</summary>
    private Glimpse[]? Objects { get; init; }

    /// <summary>For a message of which only the words are known.</summary>
    public static Glimpse Worded(string type, string label, string text) => new(type, [], []) { Label = label, Text = text };

    /// <summary>The same with a verb, such as <c>persist</c>, in its type and its label.</summary>
    /// <param name="verb">The text does not get it.</param>
    /// <param name="others">The text has these too.</param>
    public Glimpse After(string verb, params Glimpse[] others) =>
        new(type == "" ? verb : $"{verb} {type}", names, values) { Count = Count, Objects = [this, .. others] };

    private static string Brief(object? value) => value switch
    {
        null => "none",
        Glimpse inner => inner.Briefly(),
        Guid id => $"{id:N}"[..8],
        IFormattable plain => plain.ToString(null, CultureInfo.InvariantCulture),
        _ => $"{value}",
    };

    private static string Whole(object? value) => value switch
    {
        null => "null",
        string text => $"\"{text}\"",
        Glimpse inner => inner.Text,
        _ => Brief(value),
    };

    private string Briefly()
    {
        if (names is not null)
        {
            return Label;
        }

        var fits = Count == values.Length && Count <= MaxItemsInLabel && !values.Any(value => value is Guid);
        return fits ? $"[{string.Join(", ", values.Select(Brief))}]" : $"{Count:N0} {(Count == 1 ? "item" : "items")}";
    }

    /// <summary>A random identifier says nothing at a glance.</summary>
    private IEnumerable<string> Telling() => values.Where(value => value is not null && (value is not Guid || type == "")).Select(Brief);

    private string InFull()
    {
        if (names is null)
        {
            var items = values.Select(Whole);
            return $"[{string.Join(", ", Count > values.Length ? items.Append($"… {Count:N0} in all") : items)}]";
        }

        if (type == "" && names is ["key", "value"])
        {
            return $"{Whole(values[0])}: {Whole(values[1])}";
        }

        if (names is [""])
        {
            return $"{type} {Whole(values[0])}".Trim();
        }

        var fields = string.Join(", ", names.Zip(values, (name, value) => $"{name} = {Whole(value)}"));
        return names.Length == 0 ? type : $"{type} {{ {fields} }}";
    }
}
