using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Lab;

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
        var result = new StringBuilder();
        var statement = new List<Match>();
        foreach (Match token in Token().Matches(source))
        {
            statement.Add(token);
            if (token.Groups["end"].Success)
            {
                var hasSecret = statement.Exists(part => !part.Groups["neutral"].Success
                    && (_carriers.Contains(part.Value) || SecretSpellings.Mentions(part.Value)));
                result.AppendJoin("", statement.Select(part => hasSecret ? Masked(part) : part.Value));
                statement.Clear();
            }
        }

        return result.ToString();
    }

    private static string Masked(Match token)
    {
        var text = token.Groups["text"];
        if (text.Length == 0)
        {
            return token.Value;
        }

        var masked = Sql().IsMatch(text.Value)
            ? SqlString().Replace(text.Value, literal => $"'{MaskFor(literal.Value)}'")
            : MaskFor(text.Value);
        var start = text.Index - token.Index;
        return token.Value[..start] + masked + token.Value[(start + text.Length)..];
    }

    private static string MaskFor(string text) => Secrets.Masked + new string('\n', text.Count(letter => letter == '\n'));

    [GeneratedRegex(@"\b[A-Z]\w*(?= \{|\()")]
    private static partial Regex TypeOrMethod();

    [GeneratedRegex(@"^\s*(select|insert|update|delete|alter|create)\s", RegexOptions.IgnoreCase)]
    private static partial Regex Sql();

    [GeneratedRegex("'[^']*'?")]
    private static partial Regex SqlString();

    [GeneratedRegex(
        """"
        (?<end> ; | \n[\ \t]*\n | \z )                                     # F# has no semicolons
        | (?<neutral> //.* | /\*(?s:.*?)(\*/|\z) | '\\?.' | (\.Token | CancellationToken\ \w+)\b(?!\ *=) )
        | (?<=\w\[ | GetEnvironmentVariable\( | GetSection\() "[\w:.-]*"   # the name of a setting stays
        | (?<quotes>"{3,}) (?<text>(?s:.*?)) (\k<quotes>|\z)
        | @\$?" (?<text>([^"]|"")*) "?
        | \$"(?!"") (?<text>(\\.|\{\{|\{[^{}\n]*\}|[^"\\\n])*) "?
        | " (?<text>(\\.|[^"\\\n])*) "?
        | \w+ | (?<neutral> \ + | (?s:.) )
        """",
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token();
}
