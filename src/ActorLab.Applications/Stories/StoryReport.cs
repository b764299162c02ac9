using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;
using static ActorLab.Lab.ReportPart;

namespace ActorLab.Applications;

/// <summary>What the report of an application opens with: the story, the source lines that it names, and where it was decided.</summary>
internal static class StoryReport
{
    private const int Before = 6, After = 6, MaxSourceBytes = 2 << 20, MaxLetters = 200;

    public static ReportPart Of(IReadOnlyList<StoryRow> rows, NoReturn? noReturn)
    {
        var secrets = new SourceSecrets(rows.Select(row => row.Text));
        var files = rows.OrderByDescending(row => row.IsMishap || row.IsMarked).SelectMany(row => row.Sources)
            .GroupBy(line => line.File, line => line.Line).Select(file => Excerpt(file, secrets)).Where(part => part != Empty).ToList();
        return rows.Count == 0 ? Empty : Join(
            Section("What happened", Table(new Output.Table([Column.Right("time"), "event"], [.. rows.Select(CellsOf)]))),
            files.Count == 0 ? Empty : Section("The lines that it names", files),
            noReturn is null ? Empty : Section("The moment of no return", Paragraph(noReturn.Sentence), PlotOf(noReturn, rows)));
    }

    private static Cell[] CellsOf(StoryRow row)
    {
        var text = row.Text.TrimStart().PadLeft(row.Text.Length, '\u2003');
        return [row.Time, row.IsMarked ? Cell.Bad($"{text} (no return)") : row.IsMishap ? Cell.Warn(text) : text];
    }

    /// <summary>By lines and not by time, because the steps that matter are often microseconds apart.</summary>
    private static ReportPart PlotOf(NoReturn noReturn, IReadOnlyList<StoryRow> rows)
    {
        List<(double, double)> points = [.. noReturn.Forks.Select(fork => (rows.Count(row => row.At < fork.At), fork.Failed))];
        var plot = new Plot(
            Axis.UpTo("lines of the story that are followed", rows.Count), Axis.UpTo($"of {NoReturn.Seeds} schedules", NoReturn.Seeds),
            [new Series("still fail", Marker.Dot, points)], []);
        return points.Count < 2 ? Empty : Plots(plot with { IsWide = true });
    }

    /// <summary>Empty if the file is not where it was compiled.</summary>
    private static ReportPart Excerpt(IGrouping<string, int> file, SourceSecrets secrets)
    {
        var named = file.ToHashSet();
        var source = Read(file.Key, secrets);
        var shown = named.SelectMany(line => Enumerable.Range(line - Before, Before + 1 + After))
            .Where(line => line >= 1 && line <= source.Length).Distinct().Order().ToList();
        var lines = shown.SelectMany((line, place) => new[]
        {
            place > 0 && shown[place - 1] < line - 1 ? "" : null,
            $"{(named.Contains(line) ? '>' : ' ')}{line,5}  {SafeText.Shorten(source[line - 1], MaxLetters)}",
        });
        return shown.Count == 0 ? Empty
            : Join(new("<div class=\"whole\">"), Log(Caller.FileName(file.Key), lines.OfType<string>(), isOpen: true), new("</div>"));
    }

    private static string[] Read(string path, SourceSecrets secrets)
    {
        try
        {
            return Secrets.Hide(secrets.Mask(TextFile.Read(path, MaxSourceBytes).ReplaceLineEndings("\n"))).Split('\n');
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException or ArgumentException)
        {
            return [];
        }
    }
}
