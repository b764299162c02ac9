using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The judge that fits a recorded history.</summary>
/// <param name="Judge">As in <c>lab judge NAME</c>.</param>
/// <param name="Switches">Each a name and perhaps a value, such as <c>--model kv</c>.</param>
/// <param name="Why">Such as <c>for add and read</c>.</param>
public sealed record JudgeChoice(string Judge, IReadOnlyList<string[]> Switches, string Why)
{
    public const string Linearizable = "linearizable";
    public const string Isolation = "isolation";

    /// <summary>Reading stops after so many events, unless a later one could change the choice.</summary>
    private const int EnoughEvents = 10_000;
    private const int MaxFunctions = 32;

    /// <summary>What a file may say about how it is judged. Nothing here names a file or lifts a limit.</summary>
    private static readonly string[] SwitchesOfFiles = ["--model", "--level", "--initial", "--strict", "--total", "--keyed"];

    /// <summary>
    /// Reads as many events as it takes. They should be read as transactions, which need neither a function nor a process.
    /// </summary>
    /// <returns>The choice, or else the functions that no judge fits.</returns>
    /// <exception cref="FormatException">The file is damaged, or names a judge that does not exist.</exception>
    public static (JudgeChoice? Choice, string Functions) For(IEnumerable<HistoryLine> events)
    {
        var (clues, count) = (new Clues(), 0);
        foreach (var line in events)
        {
            if (count++ == 0 && line[HistoryWriter.JudgeField]?.Text is { } words)
            {
                return (Named(words, line.Line), "");
            }

            clues.Take(line);
            if (count % EnoughEvents == 0 && clues.Choice is { } early && Clues.IsSettled(early))
            {
                break;
            }
        }

        return (clues.Choice, clues.Functions);
    }

    private static JudgeChoice Named(string text, int line)
    {
        var (words, switches) = (new Queue<string>(text.Split(' ')), new List<string[]>());
        var judge = words.Dequeue();
        while (words.TryPeek(out var name) && (name == "--allow-negative" || (words.Count > 1 && SwitchesOfFiles.Contains(name))))
        {
            switches.Add(name == "--allow-negative" ? [words.Dequeue()] : [words.Dequeue(), words.Dequeue()]);
        }

        return words.Count == 0 && (judge is Linearizable or Isolation || PlainJudges.All.Any(known => known.Name == judge))
            && !switches.Exists(one => one is [_, ['-', not (>= '0' and <= '9'), ..]])
            ? new JudgeChoice(judge, switches, "as the file says")
            : throw new FormatException($"Line {line}: \"{SafeText.Shorten(text, 60)}\" is not a checker with its switches.");
    }

    private sealed class Clues
    {
        /// <summary>One event for each function.</summary>
        private readonly Dictionary<string, HistoryLine> _samples = [];
        private bool _hasSteps;
        private bool _addsPairs = true;
        private Edn? _read;

        public string Functions => SafeText.Shorten(string.Join(", ", _samples.Keys.Order(StringComparer.Ordinal)), 120);

        public JudgeChoice? Choice => (_hasSteps ? Isolation : PlainName()) is { } name ? new JudgeChoice(name, [], $"for {Functions}")
            : _samples.Keys.Any(f => f != "read") && ObjectWords.ModelFor([.. _samples.Values]) is { } model
                ? new JudgeChoice(Linearizable, [["--model", model]], $"for {Functions}")
                : null;

        public void Take(HistoryLine line)
        {
            if (line.IsAside || _samples.Count == MaxFunctions)
            {
                return;
            }

            _samples.TryAdd(line.F, line);
            _hasSteps |= line.F is "txn" or "read" or "write"
                && line.Value is Edn.Vector { Items: [Edn.Vector { Items: [{ Text: "r" or "w" or "append" or "read" or "write" }, _, ..] }, ..] }
                && (line.Type == "invoke" || line.F == "txn");
            _addsPairs &= line is not { F: "add", Type: "invoke" } || line.Value is Edn.Vector { Items.Length: 2 };
            if (line is { F: "read", Type: "ok", Value: { } read and not Edn.Nil })
            {
                _read = read is Edn.Vector { Items: [_, Edn.Nil] } ? _read : read;
            }
        }

        /// <summary>A drain comes last, and a cas may come late.</summary>
        public static bool IsSettled(JudgeChoice choice) => choice.Switches is not [[_, "queue" or "register"]];

        private string? PlainName() =>
            Fits("generate") ? "unique-ids"
            : Fits("echo") ? "echo"
            : Fits("transfer", "read") ? "bank"
            : Fits("broadcast", "read") ? "set"
            : Fits("drain", "enqueue", "dequeue") ? "queue"
            : Fits("remove", "add", "read") ? "convergence"
            : Fits("add", "read") ? (_addsPairs && _read is Edn.Vector { Items: [_, var value] } ? value : _read) switch
            {
                Edn.Vector => "set",
                { } number when number.Integer() is not null => "counter",
                _ => null,
            }
            : (_samples.ContainsKey("send") || _samples.ContainsKey("poll"))
                && _samples.Keys.All(PlainJudges.Named("log").Functions.Contains) ? "log"
            : null;

        private bool Fits(string needed, params string[] others) =>
            _samples.ContainsKey(needed) && _samples.Keys.All(f => f == needed || others.Contains(f));
    }
}
