using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>One event of a recorded history: a client asks, or hears.</summary>
/// <param name="Line">In its file, from 1.</param>
/// <param name="Process">Who.</param>
/// <param name="Type">invoke, ok, fail or info.</param>
/// <param name="F">What it asks for.</param>
/// <param name="Others">What has no property here, by name.</param>
public sealed record HistoryLine(int Line, string Process, string Type, string F, Edn.Map Others)
{
    /// <summary>The process of an event that names none.</summary>
    public const string NoProcess = "(none)";

    public Edn? Key { get; init; }

    public Edn? Value { get; init; }

    /// <summary>What tells the open operations of a process apart.</summary>
    public string Op { get; init; } = "";

    /// <summary>Null where there is none, or none that is a whole number.</summary>
    public long? Time { get; init; }

    /// <summary>Whether the process breaks things, and asks nothing.</summary>
    public bool IsOfNemesis => Process is "nemesis" or ":nemesis";

    /// <summary>Whether no judge looks at it: the nemesis, and operations of a run that have no form in files but their text.</summary>
    public bool IsAside => IsOfNemesis || (Others.Fields.Length > 0 && Others["unjudged"]?.Text == "true");

    public Edn? this[string field] => Others[field];
}

/// <summary>The formats in which histories come.</summary>
public static class HistoryText
{
    public static readonly string[] Formats = ["auto", "jepsen", "edn", "json", "steps"];

    /// <summary>The events, each read when it is asked for.</summary>
    /// <param name="source">The text.</param>
    /// <param name="format">One of <see cref="Formats"/>.</param>
    /// <param name="areTransactions">Then an event needs neither <c>f</c> nor <c>process</c>.</param>
    /// <exception cref="FormatException">A sentence with the line.</exception>
    public static IEnumerable<HistoryLine> Read(TextReader source, string format, bool areTransactions = false)
    {
        var (text, atoms) = (new TextWindow(source), new Atoms());
        return (format == "auto" ? FormatOf(text) : format) switch
        {
            "jepsen" => Log(text, atoms),
            "steps" => StepLines.Read(text, atoms),
            "edn" => EdnMaps(text, atoms, areTransactions),
            _ => JsonObjects(text, atoms, areTransactions),
        };
    }

    /// <summary>The format that the text is in, by what stands first after comments.</summary>
    private static string FormatOf(TextWindow text)
    {
        if (text["#jepsen.".Length] >= 0 && text.Bytes.StartsWith("#jepsen."u8))
        {
            return "edn"; // A tagged map, not a comment.
        }

        var first = new JsonReader(text, new Atoms()).Begin();
        var second = After(text, 1);
        var third = After(text, second + 1);
        return first switch
        {
            '{' => text[second] == '"' ? "json" : "edn",
            '[' => text[second] switch
            {
                '{' => text[third] == '"' ? "json" : "edn",
                ']' or '(' or '#' or ';' or < 0 => "edn",
                _ => "jepsen", // [main] INFO ..
            },
            '(' => "edn",
            'r' or 'w' when text[1] == '(' => "steps",
            _ => "jepsen",
        };
    }

    private static int After(TextWindow text, int place)
    {
        for (; text[place] is ' ' or '\t' or '\r' or '\n'; place++)
        {
        }

        return place;
    }

    private static IEnumerable<HistoryLine> Log(TextWindow text, Atoms atoms)
    {
        var log = new JepsenLog(text, atoms);
        while (log.Next() is { } read)
        {
            yield return Checked(read);
        }
    }

    /// <summary>Maps one after the other, or in a vector or a list.</summary>
    private static IEnumerable<HistoryLine> EdnMaps(TextWindow text, Atoms atoms, bool areTransactions)
    {
        var (reader, opened) = (new EdnReader(text, atoms), 0);
        while (reader.Begin() is var first and >= 0)
        {
            if (first is '[' or '(' && opened == 0)
            {
                opened = text.Line;
                text.Skip(1);
            }
            else if (first is ']' or ')' && opened > 0)
            {
                opened = 0;
                text.Skip(1);
            }
            else
            {
                yield return Checked(reader.Event().Take(areTransactions));
            }
        }

        RequireClosed(opened);
    }

    /// <summary>Objects one after the other, or in an array.</summary>
    private static IEnumerable<HistoryLine> JsonObjects(TextWindow text, Atoms atoms, bool areTransactions)
    {
        var (reader, opened) = (new JsonReader(text, atoms), 0);
        while (reader.Begin() is var first and >= 0)
        {
            if (first == (opened > 0 ? ']' : '['))
            {
                opened = opened > 0 ? 0 : text.Line;
                text.Skip(1);
                continue;
            }

            var line = text.Line;
            var fields = reader.Event();
            if (fields.Message is not { } message)
            {
                yield return Checked(fields.Take(areTransactions));
            }
            else if (new JepsenLog(new TextWindow(new StringReader(message)), atoms).Next() is { } read)
            {
                yield return Checked(read with { Line = line }); // A log of Jepsen's that is kept as JSON.
            }
        }

        RequireClosed(opened);
    }

    private static void RequireClosed(int opened)
    {
        if (opened > 0)
        {
            throw new FormatException($"Line {opened}: this value has no closing ']'.");
        }
    }

    private static HistoryLine Checked(HistoryLine read) => read.Type is "invoke" or "ok" or "fail" or "info"
        ? read
        : throw new FormatException($"Line {read.Line}: the type of an event is invoke, ok, fail, info, not \"{SafeText.Shorten(read.Type, 40)}\".");
}
