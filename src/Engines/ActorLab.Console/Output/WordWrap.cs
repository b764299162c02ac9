using System.Text.RegularExpressions;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Breaks sentences between words. A word that is wider than the terminal, such as a path, stays whole.</summary>
public static partial class WordWrap
{
    /// <summary>
    /// Whether a line may be broken. People copy commands and stored values, so those stay whole: a command ends its line without a full
    /// stop, and a value is one plain cell that is JSON or has no clauses.
    /// </summary>
    public static bool IsProse(Output.Line line) => line.Text is [.., '.' or '?' or ':']
        || (!Command().IsMatch(line.Text) && (line.Parts is not [{ Tone: Tone.Plain }] || Clauses().IsMatch(line.Text)));

    /// <summary>The lines of escaped text, each indented like the first.</summary>
    public static IEnumerable<IReadOnlyList<Cell>> Lines(IReadOnlyList<Cell> parts, int width)
    {
        var text = string.Concat(parts.Select(part => SafeText.Escape(part.Text)));
        var indent = Math.Min(text.Length - text.TrimStart(' ').Length, width / 2);
        var (start, end) = (0, 0);
        foreach (Match word in Word().Matches(text))
        {
            if (end > start && (start == 0 ? 0 : indent) + TableLayout.Width(text[start..(word.Index + word.Length)]) > width)
            {
                yield return Slice(start, end);
                start = word.Index;
            }

            end = word.Index + word.Length;
        }

        yield return Slice(start, text.Length);

        List<Cell> Slice(int from, int to)
        {
            List<Cell> cells = [new string(' ', from == 0 ? 0 : indent)];
            var at = 0;
            foreach (var part in parts)
            {
                var next = at + SafeText.Escape(part.Text).Length;
                if (Math.Max(at, from) < Math.Min(next, to))
                {
                    cells.Add(new Cell(text[Math.Max(at, from)..Math.Min(next, to)], part.Tone));
                }

                at = next;
            }

            return cells;
        }
    }

    /// <summary>Writes one line, broken between words if it is prose and goes to this process's terminal.</summary>
    public static void WriteLine(TextWriter writer, string text)
    {
        var isTerminal = (writer == System.Console.Out && !System.Console.IsOutputRedirected)
            || (writer == System.Console.Error && !System.Console.IsErrorRedirected);
        var width = isTerminal && IsProse(new Output.Line([text])) ? System.Console.WindowWidth : 0;
        foreach (var line in width > 0 ? Lines([text], width) : [[SafeText.Escape(text)]])
        {
            writer.WriteLine(string.Concat(line.Select(cell => cell.Text)));
        }
    }

    [GeneratedRegex(@"^[^{\[].*[,;] ")]
    private static partial Regex Clauses();

    [GeneratedRegex("[^ ]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?:^|: |  )(?:lab|pbm|dotnet) ")]
    private static partial Regex Command();
}
