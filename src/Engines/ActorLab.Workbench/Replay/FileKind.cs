using System.Text;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A kind of file that users give the lab. It is guessed only to explain a refusal: each reader decides what it accepts.</summary>
/// <param name="What">Such as <c>a fault plan</c>.</param>
/// <param name="Use">The commands for it, with FILE in place of its name.</param>
/// <param name="Takers">The commands, or options, that read it.</param>
public sealed record FileKind(string What, string Use, params string[] Takers)
{
    private const int HeadLength = 1 << 20;

    private static readonly FileKind Counterexample = new("a counterexample from lab check", "lab replay FILE shows it, and draws it with --html", "replay");
    private static readonly FileKind Run = new("a run from lab simulate", Counterexample.Use, "replay");
    private static readonly FileKind Schedule = new("a schedule of steps", Counterexample.Use, "replay");
    private static readonly FileKind Recording = new("a node's recording", Counterexample.Use, "replay");
    private static readonly FileKind DataFolder = new("a lab's data folder", "lab replay FILE replays its recordings, and lab up --data FILE starts it", "replay");
    private static readonly FileKind Picture = new("a saved picture", "lab diagram FILE shows it", "diagram");
    private static readonly FileKind Trace = new("a trace of nodes", Picture.Use, "diagram");
    private static readonly FileKind Plan = new("a fault plan", "lab simulate raft --plan FILE or lab pbm fault run FILE plays it", "--plan");
    private static readonly FileKind Games = new("a file of token games", "lab replay-game FILE plays it", "replay-game");
    private static readonly FileKind Transactions = new("a history of transactions", "lab judge isolation FILE checks it", "judge", "isolation");
    private static readonly FileKind Settings = new("a file of settings", "lab up --hocon FILE uses it", "--hocon");
    private static readonly FileKind Script = new("a console script", "lab pbm < FILE runs it");
    private static readonly FileKind Page = new("a web page", "open it in a browser");

    /// <summary>A sentence that names the right command, if a file is of a known kind that this one does not read; otherwise null.</summary>
    /// <param name="path">What the user gave.</param>
    /// <param name="taker">The name of the command or option that got it.</param>
    public static string? Mismatch(string path, string taker) => Of(path) is { } kind && !kind.Takers.Contains(taker)
        ? $"{SafeText.Shorten(path, 200)} is {kind.What}: {kind.Use.Replace("FILE", DiagramOutputs.Quoted(SafeText.Shorten(path, 200)), StringComparison.Ordinal)}."
        : null;

    /// <summary>The same for a file that was sent to the lab, which does not learn its name.</summary>
    public static string? MismatchOfText(string text, string taker) =>
        OfText(text) is { } kind && !kind.Takers.Contains(taker) ? $"This is {kind.What}: {kind.Use}." : null;

    private static FileKind? Of(string path)
    {
        try
        {
            if (!File.Exists(path))
            {
                return path.Length > 0 && File.Exists(Path.Combine(path, "lab.json")) ? DataFolder : null;
            }

            // A pipe or a device has no length. It was read already, and opening it again could block.
            if ((File.ResolveLinkTarget(path, returnFinalTarget: true) as FileInfo ?? new FileInfo(path)).Length == 0)
            {
                return null;
            }

            using var text = new StrictTextReader(File.OpenRead(path));
            var head = new char[HeadLength];
            return OfText(new string(head, 0, text.ReadBlock(head)))
                ?? Path.GetExtension(path) switch { ".hocon" => Settings, ".pbm" => Script, ".html" => Page, _ => null };
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or FormatException)
        {
            return null;
        }
    }

    private static FileKind? OfText(string head)
    {
        var fields = FieldsOf(Encoding.UTF8.GetBytes(head));
        return Has("format", "name", "ordinals") ? Counterexample
            : Has("kind", "request") || Has("seededRun") ? Run
            : Has("kind", "build", "scenario") ? Recording
            : Has("scenario", "steps") ? Schedule
            : Has("format", "version", "title") ? Picture
            : Has("index", "kind", "where") ? Trace
            : Has("cases") ? Games
            : !Has("format") && fields.Overlaps(["cuts", "messages", "links", "schedule"]) ? Plan
            : HistoryKindOf(head);

        bool Has(params string[] names) => fields.IsSupersetOf(names);
    }

    /// <summary>The names in the first JSON object, as far as it can be read.</summary>
    private static HashSet<string> FieldsOf(byte[] head)
    {
        var fields = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var reader = new Utf8JsonReader(head, isFinalBlock: false, default);
        try
        {
            while (reader.Read() && reader is not { CurrentDepth: 0, TokenType: not JsonTokenType.StartObject })
            {
                if (reader is { CurrentDepth: 1, TokenType: JsonTokenType.PropertyName })
                {
                    fields.Add(reader.GetString()!);
                }
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // Not JSON, or damaged from here on.
        }

        return fields;
    }

    private static FileKind? HistoryKindOf(string head)
    {
        var events = new List<HistoryLine>();
        try
        {
            var wholeLines = head.Length < HeadLength ? head : head[..(head.LastIndexOf('\n') + 1)];
            events.AddRange(HistoryText.Read(new StringReader(wholeLines), "auto", areTransactions: true).Where(line => !line.IsOfNemesis));
        }
        catch (FormatException)
        {
            // The events before the damage are enough.
        }

        return ChoiceOf(events) switch
        {
            null => null,
            { Judge: JudgeChoice.Isolation } => Transactions,
            { Judge: JudgeChoice.Linearizable, Switches: [[_, var model], ..] } => new FileKind(
                "a history of single operations", $"lab judge linearizable FILE --model {model} checks it",
                "judge", "linearizable", "queue", "convergence", "sessions"),
            { Judge: var judge } => new FileKind($"a history for the checker {judge}", $"lab judge {judge} FILE checks it", "judge", judge, "convergence"),
        };
    }

    private static JudgeChoice? ChoiceOf(List<HistoryLine> events)
    {
        try
        {
            return JudgeChoice.For(events).Choice;
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
