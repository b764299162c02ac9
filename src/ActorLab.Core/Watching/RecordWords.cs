using System.Text.RegularExpressions;

namespace ActorLab.Core;

/// <summary>Words a value for which its algorithm has none: <c>Send { To = n1, Amount = 1 }</c> is <c>send (to n1, amount 1)</c>.</summary>
internal static partial class RecordWords
{
    public static string Of(object value) => Syntax().Replace(Canonical.Text(value), match => match.Value switch
    {
        ['"', ..] => match.Value,
        " { " => " (",
        " }" => ")",
        " = " => " ",
        var name => string.Concat(name.Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}"))[1..],
    });

    /// <summary>Quoted text, which stays as it is; the names of records and fields; and their punctuation.</summary>
    [GeneratedRegex("""
        "(?:[^"\\]|\\.)*"|\b[A-Z]\w*(?= [={] )| \{ | \}| =\x20
        """)]
    private static partial Regex Syntax();
}
