namespace ActorLab.Core;

/// <summary>
/// Writes the output of a command or an algorithm as lines and tables, and leaves the formatting to the renderer. Any thread may call its
/// methods, but the order of concurrent calls is undefined.
/// </summary>
public class OutputWriter(Action<Output> write)
{
    /// <summary>One line. A line break in it is shown as <c>\n</c>: write several lines to get several.</summary>
    public void Line(string text, Tone tone = Tone.Plain) => Write(new Output.Line([new Cell(text, tone)]));

    /// <summary>One line in pieces: <c>c.Line("n1 is ", Cell.Good("up"))</c>.</summary>
    public void Line(Cell first, Cell second, params IReadOnlyList<Cell> more) => Write(new Output.Line([first, second, .. more]));

    /// <summary>Writes one cell as a line.</summary>
    public void Say(Cell cell) => Line(cell.Text, cell.Tone);

    /// <summary>
    /// A table: <c>c.Table(["node", Column.Right("term")], nodes.Select(n => new Cell[] { n.Name, n.Term }))</c>.
    /// </summary>
    /// <exception cref="ArgumentException">A row does not have one cell per column.</exception>
    public void Table(IReadOnlyList<Column> columns, IEnumerable<IReadOnlyList<Cell>> rows, string? title = null)
    {
        var kept = rows.ToList();
        var odd = kept.FindIndex(row => row.Count != columns.Count);
        if (odd >= 0)
        {
            throw new ArgumentException($"Row {odd} has {kept[odd].Count} cells; the table has {columns.Count} columns.");
        }

        Write(new Output.Table(columns, kept, title));
    }

    protected void Write(Output output) => write(output);
}
