using System.Text;

namespace ActorLab.Core;

/// <summary>Words a value for which its algorithm has none: <c>Send { To = n1 }</c> is <c>send (to n1)</c>.</summary>
public static class RecordWords
{
    public static string Of(object value)
    {
        var text = Canonical.Text(value);
        var words = new StringBuilder();
        var from = 0;
        while (text.IndexOf('"', from) is >= 0 and var opening)
        {
            var end = EndOfQuote(text, opening);
            words.Append(WithoutSyntax(text[from..opening])).Append(text, opening, end - opening);
            from = end;
        }

        return words.Append(WithoutSyntax(text[from..])).ToString();
    }

    private static int EndOfQuote(string text, int opening)
    {
        var place = opening + 1;
        while (place < text.Length && text[place] != '"')
        {
            place += text[place] == '\\' ? 2 : 1;
        }

        return Math.Min(place + 1, text.Length);
    }

    /// <summary>The name of a record comes before a brace, and that of a field before an equals sign.</summary>
    private static string WithoutSyntax(string unquoted)
    {
        var words = unquoted.Split(' ');
        return string.Join(' ', words.Select((word, i) => words.ElementAtOrDefault(i + 1) is "{" or "=" ? InLowerCase(word) : word))
            .Replace(" { ", " (", StringComparison.Ordinal)
            .Replace(" }", ")", StringComparison.Ordinal)
            .Replace(" = ", " ", StringComparison.Ordinal);
    }

    private static string InLowerCase(string name) =>
        string.Concat(name.Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}")).TrimStart();
}
