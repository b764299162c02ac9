using System.Collections;
using System.Globalization;
using System.Text;
using ActorLab.Checking;

namespace ActorLab.Programs;

/// <summary>An EDN keyword, without its colon.</summary>
internal sealed record Keyword(string Name);

/// <summary>An EDN map that keeps its order. A key that is a string stands for a keyword; null values are written as nil.</summary>
internal sealed class EdnMap : OrderedDictionary<object, object?>;

/// <summary>Writes numbers, strings, <see cref="Keyword"/>s, <see cref="EdnMap"/>s, the values of histories, and lists of those.</summary>
internal static class EdnText
{
    private const int Width = 100;

    public static string Line(object? value) => Append(new StringBuilder(), value).ToString();

    /// <summary>What does not fit a line gets one for each entry, as Clojure prints it.</summary>
    public static string Pretty(object? value, int column = 0)
    {
        var (line, indent) = (Line(value), "\n" + new string(' ', column + 1));
        return value switch
        {
            _ when column + line.Length <= Width => line,
            EdnMap map => $"{{{string.Join("," + indent, map.Select(entry => Entry(Line(KeyOf(entry.Key)), entry.Value)))}}}",
            IEnumerable items and not string => $"[{string.Join(indent, items.Cast<object?>().Select(item => Pretty(item, column + 1)))}]",
            _ => line,
        };

        string Entry(string key, object? field) => $"{key} {Pretty(field, column + key.Length + 2)}";
    }

    public static StringBuilder Append(StringBuilder text, object? value) => value switch
    {
        null or Edn.Nil => text.Append("nil"),
        bool truth => text.Append(truth ? "true" : "false"),
        int or long => text.Append(CultureInfo.InvariantCulture, $"{value}"),
        float or double => text.Append(((IFormattable)value).ToString("0.0#######", CultureInfo.InvariantCulture)),
        string words => Quote(text, words),
        Keyword keyword => text.Append(':').Append(keyword.Name),
        Edn.Whole whole => text.Append(whole.Value),
        Edn.Atom { IsKeyword: true } atom => text.Append(':').Append(atom.Value),
        Edn.Atom atom => atom.IsBare ? text.Append(atom.Value) : Quote(text, atom.Value),
        Edn.Vector vector => Append(text, vector.Items),
        Edn.Map map => Join(text, "{", ", ", "}", map.Fields, field => Append(Quote(text, field.Name).Append(' '), field.Value)),
        EdnMap map => Join(text, "{", ", ", "}", map, entry => Append(Append(text, KeyOf(entry.Key)).Append(' '), entry.Value)),
        PackedSet { Others: [] } set => Join(text, "[", " ", "]", set.Numbers(), text.Append),
        IEnumerable items => Join(text, "[", " ", "]", items.Cast<object?>(), item => Append(text, item)),
        _ => throw new ArgumentException($"{value.GetType().Name} has no form in EDN."),
    };

    private static object KeyOf(object key) => key is string name ? new Keyword(name) : key;

    private static StringBuilder Join<T>(
        StringBuilder text, string open, string between, string close, IEnumerable<T> items, Func<T, StringBuilder> append)
    {
        var start = text.Append(open).Length;
        foreach (var item in items)
        {
            text.Append(text.Length > start ? between : null);
            append(item);
        }

        return text.Append(close);
    }

    /// <summary>The results are printed too, so nothing that a terminal obeys may get through.</summary>
    private static StringBuilder Quote(StringBuilder text, string words)
    {
        text.Append('"');
        foreach (var letter in words)
        {
            _ = letter is '"' or '\\' ? text.Append('\\').Append(letter)
                : char.IsControl(letter) || char.IsSurrogate(letter) || char.GetUnicodeCategory(letter) == UnicodeCategory.Format
                    ? text.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:x4}")
                    : text.Append(letter);
        }

        return text.Append('"');
    }
}
