using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The lines of one file that a trace names, and those around them, with their secrets masked.</summary>
/// <param name="Path">As it was compiled.</param>
/// <param name="Lines">In order.</param>
internal sealed record SourceExcerpt(string Path, ExcerptLine[] Lines)
{
    private const int Around = 6;
    private const int MaxSourceBytes = 2 << 20;
    private const int MaxLetters = 200;

    /// <summary>The files in which something went wrong come first. One that is not where it was compiled is left out.</summary>
    public static List<SourceExcerpt> Of(IReadOnlyList<StoryRow> rows)
    {
        var secrets = new SourceSecrets(rows.Select(row => row.Text));
        var files = rows.OrderByDescending(row => row.IsMishap || row.IsMarked).SelectMany(row => row.Sources)
            .GroupBy(line => line.File, line => line.Line);
        return [.. files.Select(file => Of(file.Key, [.. file], secrets)).Where(excerpt => excerpt.Lines.Length > 0)];
    }

    private static SourceExcerpt Of(string path, HashSet<int> named, SourceSecrets secrets)
    {
        var source = Read(path, secrets);
        var lines = named.SelectMany(line => Enumerable.Range(line - Around, Around + 1 + Around))
            .Where(line => line >= 1 && line <= source.Length).Distinct().Order()
            .Select(line => new ExcerptLine(line, SafeText.Shorten(source[line - 1], MaxLetters), named.Contains(line)));
        return new SourceExcerpt(path, [.. lines]);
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

internal sealed record ExcerptLine(int Number, string Text, bool IsNamed);
