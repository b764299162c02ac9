using ActorLab.Console;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Inspection;
#endif

/// <summary>Finds the HOCON in what people paste.</summary>
public static class HoconText
{
    private const int MaxLength = 100_000;
    private const string CDataStart = "<![CDATA[", CDataEnd = "]]>";

    /// <summary>Drops a byte order mark, carriage returns, and the XML of an <c>App.config</c>. Each line keeps its number.</summary>
    public static string In(string pasted)
    {
        if (pasted.Length > MaxLength)
        {
            throw new BadInput($"The settings have {pasted.Length:N0} characters, and at most {MaxLength:N0} are allowed.");
        }

        var text = pasted.TrimStart('\uFEFF').ReplaceLineEndings("\n") + "\n";
        if (!text.TrimStart().StartsWith('<'))
        {
            return text;
        }

        var start = text.IndexOf(CDataStart, Math.Max(0, text.IndexOf("<hocon", StringComparison.Ordinal)), StringComparison.Ordinal);
        var end = start < 0 ? -1 : text.IndexOf(CDataEnd, start, StringComparison.Ordinal);
        return end < 0
            ? throw Mistake(LineAt(text, Math.Max(0, start)), "this XML has no complete CDATA section with the HOCON")
            : $"{new string('\n', LineAt(text, start) - 1)}{text[(start + CDataStart.Length)..end]}\n";
    }

    public static int LineAt(string text, int index) => text.AsSpan(0, Math.Min(index, text.Length - 1)).Count('\n') + 1;

    /// <summary>The page finds the line by how the sentence begins.</summary>
    public static BadInput Mistake(int line, string clause) => new($"Line {line}: {clause.TrimEnd('.')}.") { Line = line };
}
