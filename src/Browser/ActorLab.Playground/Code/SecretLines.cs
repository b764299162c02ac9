using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Playground;

/// <summary>Finds the lines of a reader's files that look like secrets, so that the page can ask before a link carries them.</summary>
internal static partial class SecretLines
{
    /// <returns>Each such line with its <c>file</c>, its <c>line</c> from 1, and how it reads when it is <c>masked</c>.</returns>
    public static JsonObject In(Dictionary<string, string> files)
    {
        var found = new JsonArray();
        foreach (var (path, text) in files)
        {
            var lines = text.Split('\n').Zip(Secrets.MaskAt(text, PlacesIn(path, text)).Split('\n'));
            foreach (var (index, (_, masked)) in lines.Index().Where(line => line.Item.First != line.Item.Second))
            {
                found.Add((JsonNode)new JsonObject { ["file"] = path, ["line"] = index + 1, ["masked"] = WithQuotedNumbers(path, masked) });
            }
        }

        return new JsonObject { ["lines"] = found };
    }

    /// <summary>In C#, only strings and comments count: <c>token: source.Token</c> is code, and masking it would break the build.</summary>
    private static List<(int Start, int End)> PlacesIn(string path, string text)
    {
        List<(int Start, int End)> places = [.. SecretSpellings.In(text), .. SecretSpellings.ConnectionsIn(text), .. ValuesIn(text)];
        places = places.ConvertAll(place => InsideItsString(text, place));
        if (places.Count > 0 && ProjectFile.IsSource(path))
        {
            var root = CSharpSyntaxTree.ParseText(text).GetRoot();
            places.RemoveAll(place => IsCode(root.FindToken(place.Start), place.Start));
        }

        return places;
    }

    /// <summary>The value of a switch such as <c>--password x</c> ends with the string that it stands in.</summary>
    private static (int Start, int End) InsideItsString(string text, (int Start, int End) place)
    {
        var quote = LastWordOfString().Match(text, place.Start);
        return quote.Success ? (place.Start, Math.Min(place.End, quote.Index + quote.Length)) : place;
    }

    /// <summary>A masked number must not spoil its JSON.</summary>
    private static string WithQuotedNumbers(string path, string line) =>
        path.EndsWith(".json", StringComparison.OrdinalIgnoreCase) ? MaskedNumber().Replace(line, $"\"{Secrets.Masked}\"") : line;

    private static bool IsCode(SyntaxToken token, int position) => token.Span.Contains(position) && token.Kind() is not (
        SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken or SyntaxKind.Utf8StringLiteralToken
        or SyntaxKind.SingleLineRawStringLiteralToken or SyntaxKind.MultiLineRawStringLiteralToken
        or SyntaxKind.Utf8SingleLineRawStringLiteralToken or SyntaxKind.Utf8MultiLineRawStringLiteralToken);

    /// <summary>The values of settings, which the lab also knows by a name such as <c>Jwt:Key</c>, or by their random look.</summary>
    private static IEnumerable<(int Start, int End)> ValuesIn(string text) =>
        from Match setting in Setting().Matches(text)
        from value in setting.Groups["value"].Captures
        from part in SecretSpellings.PartsOf(setting.Groups["name"].Value, value.Value)
        let start = value.Index + value.Value.IndexOf(part, StringComparison.Ordinal)
        select (start, start + part.Length);

    [GeneratedRegex("""
        \bkey="(?<name>[^"\r\n]+)"\ +value="(?<value>[^"\r\n]+)"                           # App.config
        | (?<![\w.:-]) (?<name>[\w.:-]{1,100}) "?\]? \ *[:=]\s*                            # JSON, HOCON and C#:
          ( "(?<value>[^"\r\n]+)" | (?<value>\d{4,})\b                                     # a text, a number
          | \[ (\s* "(?<value>[^"\r\n]+)" \s*,?)+ )                                        # or a list
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Setting();

    [GeneratedRegex("""\G(?<=--[\w-]+\ )(\\.|[^\s"\\])+(?=")""")]
    private static partial Regex LastWordOfString();

    [GeneratedRegex("""(?<="\s*:\s*|^\s*)\*\*\*(?=\s*([,}]|$))""")]
    private static partial Regex MaskedNumber();
}
