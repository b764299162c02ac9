using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// What a lesson looks for in a line of output. Words match whole words, a blank matches any blanks, and <c>*</c> any text. A
/// <c>{name}</c> matches one word the first time, and from then on stands for that word.
/// </summary>
public static partial class LinePattern
{
    private static readonly TimeSpan MatchLimit = TimeSpan.FromSeconds(2);

    public static IEnumerable<string> NamesIn(string text) => Name().Matches(text).Select(match => match.Groups[1].Value);

    /// <summary>Replaces the names that have a value.</summary>
    public static string Fill(string text, Map<string, string> values) =>
        Name().Replace(text, match => values.FindOr(match.Groups[1].Value, match.Value));

    /// <summary>Replaces the names that have a value, and puts dots in place of the others.</summary>
    public static string Show(string text, Map<string, string> values) =>
        Name().Replace(text, match => values.FindOr(match.Groups[1].Value, "…"));

    /// <returns>The values, with those that this line gives to new names; null if it does not match.</returns>
    public static Map<string, string>? Match(string pattern, string line, Map<string, string> values)
    {
        pattern = Fill(pattern, values);
        try
        {
            var match = Regex.Match(line, RegexOf(pattern), RegexOptions.None, MatchLimit);
            return match.Success ? NamesIn(pattern).Aggregate(values, (all, name) => all.Set(name, match.Groups[name].Value)) : null;
        }
        catch (RegexMatchTimeoutException)
        {
            return null; // A pattern with many stars can take this long to find that it does not match.
        }
    }

    private static string RegexOf(string pattern)
    {
        var regex = new StringBuilder();
        var named = new HashSet<string>();
        foreach (Match piece in Piece().Matches(pattern))
        {
            var name = piece.Groups[1].Value;
            regex.Append(name.Length > 0 ? (named.Add(name) ? $@"(?<{name}>\w+(?:[.#]\w+)*)" : $@"\k<{name}>")
                : piece.Value.Contains('*') ? AnyText(piece.Value)
                : string.IsNullOrWhiteSpace(piece.Value) ? @"\s+"
                : Regex.Escape(piece.Value));
        }

        return $"{(IsWord(pattern[0]) ? @"(?<!\w)" : "")}{regex}{(IsWord(pattern[^1]) ? @"(?!\w)" : "")}";

        // A blank beside the star ends a word there.
        static string AnyText(string star) => $"{(star[0] == '*' ? "" : @"(?!\w)")}.*{(star[^1] == '*' ? "" : @"(?<!\w)")}";

        static bool IsWord(char one) => char.IsLetterOrDigit(one) || one is '{' or '}';
    }

    [GeneratedRegex(@"\{([a-z]{1,20})\}")]
    private static partial Regex Name();

    [GeneratedRegex(@"\{([a-z]{1,20})\}|\s*\*\s*|\s+|.")]
    private static partial Regex Piece();
}
