using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>
/// A part of a file as its program reads it, that is without escapes. It knows where each character stands in the file, so a password in
/// HOCON in a C# string can be replaced in place.
/// </summary>
public sealed partial class TextPiece
{
    /// <summary>Stands for the code in an interpolated string.</summary>
    public const char Hole = '\uFFFC';

    /// <summary>One more than there are characters: the last is where the piece ends.</summary>
    private readonly int[] _offsets;

    public TextPiece(string file)
        : this(file, [.. Enumerable.Range(0, file.Length + 1)])
    {
    }

    private TextPiece(string text, int[] offsets) => (Text, _offsets) = (text, offsets);

    public string Text { get; }

    /// <summary>Where it begins in the file.</summary>
    public int Start => _offsets[0];

    /// <summary>Where it ends in the file.</summary>
    public int End => _offsets[^1];

    public TextPiece Slice(int start, int end) => new(Text[start..end], _offsets[start..(end + 1)]);

    public TextPiece Slice(Capture part) => Slice(part.Index, part.Index + part.Length);

    /// <summary>Reads the backslashes of C#, JSON and HOCON.</summary>
    public TextPiece Unescaped() => Replace(Escape(), escape => escape.Value[1] switch
    {
        'u' when escape.Length > 2 => $"{(char)int.Parse(escape.ValueSpan[2..], NumberStyles.HexNumber, CultureInfo.InvariantCulture)}",
        'n' => "\n",
        'r' => "\r",
        't' => "\t",
        var letter => $"{letter}",
    });

    public TextPiece Replace(Regex pattern, Func<Match, string> replacement) =>
        Replace(pattern.Matches(Text).Select(match => (match.Index, match.Index + match.Length, replacement(match))));

    /// <param name="changes">In order, and none of them to an empty text.</param>
    public TextPiece Replace(IEnumerable<(int Start, int End, string Text)> changes)
    {
        var text = new StringBuilder();
        var offsets = new List<int>();
        var done = 0;
        foreach (var (start, end, replacement) in changes)
        {
            text.Append(Text, done, start - done).Append(replacement);
            offsets.AddRange(_offsets.AsSpan(done..start));
            offsets.AddRange(Enumerable.Repeat(_offsets[start], replacement.Length));
            done = end;
        }

        return done == 0 ? this : new(text.Append(Text.AsSpan(done)).ToString(), [.. offsets, .. _offsets.AsSpan(done)]);
    }

    [GeneratedRegex(@"\\(u[\da-fA-F]{4}|.)")]
    private static partial Regex Escape();
}

/// <summary>How a value is written, which decides what may take its place.</summary>
public enum ValueForm
{
    Quoted,

    /// <summary>Without quotes, where only words and numbers can stand.</summary>
    Bare,

    /// <summary>A string in source code.</summary>
    Literal,

    /// <summary>A comment, or any other text without a structure.</summary>
    Prose,
}

/// <summary>A value that a reader of structure has found.</summary>
/// <param name="Name">Such as <c>shop.db.password</c>; empty if it has none.</param>
/// <param name="Piece">Without its quotes.</param>
/// <param name="Form">How it is written.</param>
public sealed record NamedValue(string Name, TextPiece Piece, ValueForm Form);
