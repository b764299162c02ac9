using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What one run of a lesson's command printed, compared with what the lesson expects.</summary>
public sealed class Observation
{
    private const string Mark = "▶";
    private const int MaxShown = 200;

    /// <summary>A line of the checker can hold a role's whole state.</summary>
    private const int MaxLineLength = 400;

    private readonly LessonCommand _command;
    private readonly IReadOnlyList<Output> _outputs;
    private readonly HashSet<string> _seen = [];

    /// <param name="command">What was run.</param>
    /// <param name="outputs">All its events, with the exit code.</param>
    /// <param name="values">What earlier commands found.</param>
    public Observation(LessonCommand command, IReadOnlyList<Output> outputs, Map<string, string> values)
    {
        _command = command;
        _outputs = outputs;
        Values = values;
        var lines = outputs.SelectMany(LinesOf).ToList();
        foreach (var pattern in command.See)
        {
            if (lines.FirstOrDefault(line => Matches(pattern, line)) is not { } line)
            {
                Miss ??= $"did not show \"{LinePattern.Fill(pattern, Values)}\"";
                continue;
            }

            Values = LinePattern.Match(pattern, line, Values) ?? Values;
            _seen.Add(line);
        }

        if (command.Not.FirstOrDefault(pattern => lines.Any(line => Matches(pattern, line))) is { } forbidden)
        {
            Miss ??= $"showed \"{LinePattern.Fill(forbidden, Values)}\"";
        }

        // A command with a see: line may fail, because the lesson may be looking for its error. Any other must succeed.
        // So must one of the palette model, whose refusal lists what else could happen, in words that a pattern might match.
        var mustSucceed = command.See.IsEmpty || command.IsForModel;
        Miss ??= mustSucceed && outputs is not [.., Output.Exit { Code: ExitCode.Success }] ? "did not succeed" : null;
    }

    /// <summary>How it fell short, as words that follow the command; null if it came true.</summary>
    public string? Miss { get; }

    /// <summary>The values of all <c>{names}</c>, including those found in this output.</summary>
    public Map<string, string> Values { get; }

    /// <summary>The output for the student, with a mark at the lines that the lesson was looking for.</summary>
    public IEnumerable<Output> Shown()
    {
        var all = _outputs.Where(output => output is not (Output.Exit or Output.Progress)).ToList();
        var shown = all.Select(Show).OfType<Output>().Take(MaxShown).ToList();
        var hidden = all.SelectMany(LinesOf).Count() - shown.SelectMany(LinesOf).Count();
        return hidden > 0 ? shown.Append(new Output.Line([Cell.Dim($"  ({Counted.Of(hidden, "more line")})")])) : shown;
    }

    private Output? Show(Output output)
    {
        if (output is Output.Table table)
        {
            var rows = table.Rows.Where(row => IsShown(TextOf(row))).Take(MaxShown).ToList();
            return rows.Count == 0 ? null
                : !rows.Any(row => _seen.Contains(TextOf(row))) ? table with { Rows = rows }
                : new Output.Table([" ", .. table.Columns], [.. rows.Select(row => (Cell[])[MarkOf(TextOf(row)), .. row])], table.Title);
        }

        var text = LinesOf(output).Single();
        var cells = output is Output.Line line && !_command.IsForLab ? line.Parts
            : [new Cell(SafeText.Shorten(text, MaxLineLength), output is Output.Error ? Tone.Bad : Tone.Plain)];
        return output is Output.Error || IsShown(text) ? new Output.Line([MarkOf(text), " ", .. cells]) : null;
    }

    private Cell MarkOf(string line) => _seen.Contains(line) ? Cell.Good(Mark) : " ";

    private bool IsShown(string line) =>
        _command.Show.IsEmpty || Miss is not null || _seen.Contains(line) || _command.Show.Any(pattern => Matches(pattern, line));

    private bool Matches(string pattern, string line) => LinePattern.Match(pattern, line, Values) is not null;

    public static IEnumerable<string> LinesOf(Output output) => output switch
    {
        Output.Line line => [line.Text],
        Output.Table table => table.Rows.Select(TextOf),
        Output.Error error => [error.Sentence],
        Output.Data data => [data.Json.ToJsonString(OutputJson.Options)],
        _ => [],
    };

    private static string TextOf(IReadOnlyList<Cell> row) => string.Join("  ", row.Select(cell => cell.Text.Length == 0 ? "-" : cell.Text));
}
