using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>Statements as users write them, such as <c>add alice -10; add zoe 10</c>. Every method throws <see cref="FormatException"/> with a sentence.</summary>
public static class TxScript
{
    public const int MaxNameLength = 64;
    public const int MaxValueLength = 256;
    public const int MaxStatements = 50;

    public static Seq<Statement> Parse(string script) =>
        script.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) is { Length: > 0 and <= MaxStatements } statements
            ? [.. statements.Select(ParseOne)]
            : throw new FormatException($"Give 1 to {MaxStatements} statements, separated by semicolons.");

    public static string Key(string text) => Name("key", text);

    public static string Name(string what, string text) =>
        text is [>= 'a' and <= 'z', ..] and { Length: <= MaxNameLength } && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_')
            ? text
            : throw new FormatException(
                $"\"{SafeText.Shorten(text, MaxNameLength)}\" cannot name a {what}: start with a lower-case letter, and use up to {MaxNameLength} letters, digits, dots, hyphens and underscores.");

    public static Statement Scan(string? from, string? to) =>
        new Statement.Read(new KeySpan(from is null ? KeySpan.All.From : Key(from), to is null ? KeySpan.All.To : Key(to)));

    public static int Number(string what, string text, long min, long max) =>
        int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new FormatException($"{what} must be a whole number from {min} to {max}, not \"{SafeText.Shorten(text, 40)}\".");

    private static Statement ParseOne(string text) => text.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries) switch
    {
        ["read", var key] => new Statement.Read(KeySpan.Of(Key(key))),
        ["scan", .. var ends] => Scan(ends.ElementAtOrDefault(0), ends.ElementAtOrDefault(1)),
        ["write", _, { Length: > MaxValueLength }] => throw new FormatException($"A value has at most {MaxValueLength} characters."),
        ["write", var key, var value] => new Statement.Write(Key(key), value),
        ["delete", var key] => new Statement.Write(Key(key), null),
        ["add", var key, var amount] => new Statement.Add(Key(key), Number("An amount", amount, int.MinValue, int.MaxValue)),
        ["abort"] => new Statement.Abort(),
        _ => throw new FormatException(
            $"\"{SafeText.Shorten(text, 60)}\" is not a statement: use read KEY, scan [FROM [TO]], write KEY VALUE, delete KEY, add KEY AMOUNT or abort."),
    };
}
