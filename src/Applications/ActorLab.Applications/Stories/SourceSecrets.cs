using System.Text.RegularExpressions;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Masks the strings of each statement that handles a secret. In code, a secret need not follow its name: it may be a fallback, a
/// positional argument, or a parameter of SQL.
/// </summary>
internal sealed partial class SourceSecrets
{
    private static readonly string[] OfSqlParameters = ["Parameters", "NpgsqlParameter"];

    /// <summary>The types and methods that were given a secret in this run.</summary>
    private readonly HashSet<string> _carriers = [];

    /// <param name="story">The lines of the run, with their secrets masked.</param>
    public SourceSecrets(IEnumerable<string> story)
    {
        foreach (var line in story.Where(line => line.Contains(Secrets.Masked, StringComparison.Ordinal)))
        {
            var before = line[..line.LastIndexOf(Secrets.Masked, StringComparison.Ordinal)];
            _carriers.UnionWith(TypeOrMethod().Matches(before).Select(match => match.Value));
            if (line.Contains($"'{Secrets.Masked}'", StringComparison.Ordinal))
            {
                _carriers.UnionWith(OfSqlParameters);
            }
        }
    }

    /// <summary>Line ends stay, so that lines keep their numbers.</summary>
    public string Mask(string source)
    {
        var tokens = CSharpTokens.In(new TextPiece(source)).FindAll(token => token.Kind != CodeTokenKind.Comment);
        var places = new List<(int Start, int End)>();
        var start = 0;
        for (var end = 1; end <= tokens.Count; end++)
        {
            // F# has no semicolons, so an empty line ends a statement too.
            var last = tokens[end - 1];
            var next = Math.Max(last.Piece.End, tokens.ElementAtOrDefault(end)?.Piece.Start ?? 0);
            if (end == tokens.Count || last.Is(";") || EmptyLine().IsMatch(source.AsSpan(last.Piece.End..next)))
            {
                places.AddRange(PlacesIn(tokens[start..end]));
                start = end;
            }
        }

        return Secrets.MaskAt(source, places);
    }

    /// <summary>Such as <c>stop.Token</c> or <c>CancellationToken token</c>, unless something is assigned to it.</summary>
    private static bool IsCancellation(List<CodeToken> statement, int at) => at > 0
        && ((statement[at].Is("Token") && statement[at - 1].Is(".")) || statement[at - 1].Is("CancellationToken"))
        && statement.ElementAtOrDefault(at + 1)?.Is("=", "==") != true;

    private static bool IsNameOfSetting(List<CodeToken> statement, int at) => at > 1 && SettingName().IsMatch(statement[at].Piece.Text)
        && (statement[at - 1].Is("[")
            ? statement[at - 2].Kind == CodeTokenKind.Word
            : statement[at - 2].Is("GetEnvironmentVariable", "GetSection"));

    private IEnumerable<(int Start, int End)> PlacesIn(List<CodeToken> statement)
    {
        var hasSecret = statement.Where((_, at) => !IsCancellation(statement, at))
            .Any(token => _carriers.Contains(token.Piece.Text) || SecretSpellings.Mentions(token.Piece.Text));
        return from token in statement.Where((_, at) => hasSecret && !IsNameOfSetting(statement, at))
               where token.Kind == CodeTokenKind.Text
               let text = token.Piece
               from part in Sql().IsMatch(text.Text) ? SqlString().Matches(text.Text).Select(found => text.Slice(found.Groups[1])) : [text]
               where part.Text.Length > 0
               select (part.Start, part.End);
    }

    [GeneratedRegex(@"\b[A-Z]\w*(?= \{|\()")]
    private static partial Regex TypeOrMethod();

    [GeneratedRegex(@"^\s*(select|insert|update|delete|alter|create)\s", RegexOptions.IgnoreCase)]
    private static partial Regex Sql();

    [GeneratedRegex("'([^']*)'?")]
    private static partial Regex SqlString();

    [GeneratedRegex(@"\n[ \t]*\n")]
    private static partial Regex EmptyLine();

    [GeneratedRegex(@"^[\w:.-]*\z")]
    private static partial Regex SettingName();
}
