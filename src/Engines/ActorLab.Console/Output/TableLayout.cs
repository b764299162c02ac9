using ActorLab.Core;
using Spectre.Console.Rendering;

namespace ActorLab.Console;

/// <summary>
/// How a table fits into a terminal. Its text wraps between words; where the words need the room of the frame, the frame goes.
/// A word that would be too long even so is broken, and leaves the frame.
/// </summary>
/// <param name="Framed">Whether there are lines around the cells.</param>
/// <param name="Widths">Of the columns; null where they need not be told.</param>
internal sealed record TableLayout(bool Framed, IReadOnlyList<int>? Widths)
{
    /// <summary>Blanks between the columns of a table without a frame.</summary>
    public const int Gap = 2;

    /// <param name="table">What is to be shown.</param>
    /// <param name="room">Columns of the terminal.</param>
    public static TableLayout Of(Output.Table table, int room)
    {
        var columns = table.Columns
            .Select((column, i) => table.Rows.Select(row => row[i].Text).Prepend(column.Name).Select(SafeText.Escape).ToList()).ToList();
        int[] lines = [.. columns.Select(texts => texts.Max(Width))];
        int[] words = [.. columns.Select(texts => texts.Max(text => text.Split(' ').Max(Width)))];
        var (framed, bare) = (room - (3 * columns.Count) - 1, room - (Gap * (columns.Count - 1)));
        return lines.Sum() <= framed ? new TableLayout(true, null)
            : words.Sum() <= framed ? new TableLayout(true, Widen(words, lines, framed))
            : words.Sum() <= bare ? new TableLayout(false, Widen(words, lines, bare))
            : new TableLayout(true, null);
    }

    /// <summary>Columns on a screen: a Chinese character takes two.</summary>
    public static int Width(string text) => new Segment(text).CellCount();

    /// <summary>What is left is shared out; a column that wants less than its share leaves the rest to the others.</summary>
    private static int[] Widen(int[] widths, int[] wanted, int room)
    {
        var left = room - widths.Sum();
        foreach (var (place, i) in Enumerable.Range(0, widths.Length).OrderBy(i => wanted[i] - widths[i]).Index())
        {
            var more = Math.Min(wanted[i] - widths[i], left / (widths.Length - place));
            (widths[i], left) = (widths[i] + more, left - more);
        }

        return widths;
    }
}
