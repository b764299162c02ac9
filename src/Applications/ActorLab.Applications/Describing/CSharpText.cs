using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Puts a user's text into C# in such a way that it stays text.</summary>
internal static class CSharpText
{
    public static string Literal(string text) => $"\"{string.Concat(text.Select(Escaped))}\"";

    public static string Comment(string text) => $"// {SafeText.Escape(text.ReplaceLineEndings(" "))}";

    /// <summary>Such as <c>MyShop</c> for <c>my-shop</c>.</summary>
    public static string Identifier(string name)
    {
        var words = string.Concat(name.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' '))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var joined = string.Concat(words.Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
        return joined is [>= 'A', ..] ? joined : $"App{joined}";
    }

    private static string Escaped(char letter) => letter switch
    {
        '"' or '\\' => $"\\{letter}",
        _ when letter is >= ' ' and <= '~' || char.IsLetter(letter) => $"{letter}",
        _ => $"\\u{(int)letter:x4}",
    };
}
