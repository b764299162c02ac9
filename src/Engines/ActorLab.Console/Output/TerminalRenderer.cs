using ActorLab.Core;
using Spectre.Console;
using Spectre.Console.Rendering;
using Align = ActorLab.Core.Align;

namespace ActorLab.Console;

/// <summary>
/// Colours and framed tables for people. Sentences are broken between words. Commands and values are left to the terminal to wrap, so
/// that a copy of them has no line breaks.
/// </summary>
public sealed class TerminalRenderer : IRenderer
{
    private readonly IAnsiConsole _console;
    private readonly IAnsiConsole _errors;
    private bool _progressShown;

    /// <param name="writer">The terminal.</param>
    /// <param name="errors">Where errors go.</param>
    /// <param name="colour">False where the user set NO_COLOR: then there are frames and bold text at most.</param>
    /// <param name="width">Columns of the terminal; null to ask it.</param>
    public TerminalRenderer(TextWriter writer, TextWriter errors, bool colour, int? width = null)
    {
        _console = Create(writer, colour, width);
        _errors = Create(errors, colour, width);
    }

    public void Show(Output output)
    {
        ClearProgress();
        switch (output)
        {
            case Output.Line line when WordWrap.IsProse(line):
                WriteWrapped(_console, line.Parts);
                break;
            case Output.Line line:
                _console.Write(new UnwrappedLine(line.Parts));
                break;
            case Output.Table table:
                ShowTable(table);
                break;
            case Output.Progress progress:
                ShowProgress(progress.Text);
                break;
            case Output.Data data:
                _console.Write(new UnwrappedLine([data.Json.ToJsonString(OutputJson.Options)]));
                break;
            case Output.Error error:
                WriteWrapped(_errors, [new Cell(error.Sentence, Tone.Bad)]);
                break;
            case Output.Exit:
                // The process's own exit code says it.
                break;
        }
    }

    internal static Style StyleOf(Tone tone) => tone switch
    {
        Tone.Good => new Style(Color.Green),
        Tone.Bad => new Style(Color.Red),
        Tone.Warn => new Style(Color.Yellow),
        Tone.Dim => new Style(Color.Grey),
        Tone.Strong => new Style(decoration: Decoration.Bold),
        _ => Style.Plain,
    };

    private static void WriteWrapped(IAnsiConsole console, IReadOnlyList<Cell> parts)
    {
        foreach (var line in WordWrap.Lines(parts, console.Profile.Width))
        {
            console.Write(new UnwrappedLine(line));
        }
    }

    private void ShowTable(Output.Table table)
    {
        var layout = TableLayout.Of(table, _console.Profile.Width);
        if (layout.Framed)
        {
            _console.Write(FramedTable(table, layout.Widths));
            return;
        }

        if (table.Title is not null)
        {
            _console.Write(new UnwrappedLine([Cell.Strong(table.Title)]));
        }

        _console.Write(BareTable(table, layout.Widths));
    }

    private static Grid BareTable(Output.Table output, IReadOnlyList<int>? widths)
    {
        var grid = new Grid();
        foreach (var (i, column) in output.Columns.Index())
        {
            grid.AddColumn(new GridColumn
            {
                Alignment = JustifyOf(column.Align),
                Width = widths?[i],
                Padding = new Padding(i == 0 ? 0 : TableLayout.Gap, 0, 0, 0),
            });
        }

        foreach (var row in output.Rows.Prepend([.. output.Columns.Select(column => Cell.Strong(column.Name))]))
        {
            grid.AddRow([.. row.Select(TextOf)]);
        }

        return grid;
    }

    private static Table FramedTable(Output.Table output, IReadOnlyList<int>? widths)
    {
        var table = new Table { Border = TableBorder.Rounded, BorderStyle = StyleOf(Tone.Dim) };
        if (output.Title is not null)
        {
            table.Title = new TableTitle(Markup.Escape(SafeText.Escape(output.Title)), StyleOf(Tone.Strong));
        }
        foreach (var (i, column) in output.Columns.Index())
        {
            table.AddColumn(new TableColumn(TextOf(Cell.Strong(column.Name)))
            {
                Alignment = JustifyOf(column.Align),
                Width = widths?[i],
            });
        }
        foreach (var row in output.Rows)
        {
            table.AddRow(row.Select(TextOf));
        }
        return table;
    }

    private static Text TextOf(Cell cell) => new(SafeText.Escape(cell.Text), StyleOf(cell.Tone));

    private static Justify JustifyOf(Align align) => align switch
    {
        Align.Right => Justify.Right,
        Align.Center => Justify.Center,
        _ => Justify.Left,
    };

    private static IAnsiConsole Create(TextWriter writer, bool colour, int? width)
    {
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.Yes,
            ColorSystem = colour ? ColorSystemSupport.Standard : ColorSystemSupport.NoColors,
            Interactive = InteractionSupport.No,
            Out = new AnsiConsoleOutput(writer),
        });
        if (width is { } columns)
        {
            console.Profile.Width = columns;
        }
        return console;
    }

    /// <summary>Writes over the line in place, without ending it.</summary>
    private void ShowProgress(string text)
    {
        var room = Math.Max(10, _console.Profile.Width - 5);
        _console.Write(new Text("... " + SafeText.Shorten(SafeText.Escape(text), room), StyleOf(Tone.Dim)));
        _console.Profile.Out.Writer.Flush();
        _progressShown = true;
    }

    private void ClearProgress()
    {
        if (_progressShown)
        {
            _console.Profile.Out.Writer.Write("\r\u001b[K");
            _progressShown = false;
        }
    }

    /// <summary>Pieces of text one after the other, then a line break, whatever the width of the terminal.</summary>
    private sealed class UnwrappedLine(IReadOnlyList<Cell> parts) : IRenderable
    {
        public Measurement Measure(RenderOptions options, int maxWidth) => new(0, maxWidth);

        public IEnumerable<Segment> Render(RenderOptions options, int maxWidth) =>
            [.. parts.Select(p => new Segment(SafeText.Escape(p.Text), StyleOf(p.Tone))), Segment.LineBreak];
    }
}
