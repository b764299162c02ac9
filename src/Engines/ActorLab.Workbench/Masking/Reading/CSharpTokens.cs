using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

public enum CodeTokenKind
{
    Word,
    Mark,
    Number,
    Text,
    Comment,
}

/// <param name="Kind">What it is.</param>
/// <param name="Piece">For a string, its content.</param>
public sealed record CodeToken(CodeTokenKind Kind, TextPiece Piece)
{
    public bool Is(params ReadOnlySpan<string> code) => Kind != CodeTokenKind.Text && code.Contains(Piece.Text);
}

/// <summary>Divides C# into tokens, with strings of every kind. Neither the lab nor the page's small engine has the compiler.</summary>
public sealed partial class CSharpTokens(TextPiece source)
{
    private const int MaxDepth = 20;

    private readonly List<CodeToken> _tokens = [];
    private readonly string _text = source.Text;
    private int _position;

    /// <summary>The code in an interpolated string follows that string, in braces.</summary>
    public static List<CodeToken> In(TextPiece source)
    {
        var reader = new CSharpTokens(source);
        while (reader._position < source.Text.Length)
        {
            reader.ReadCode(0);
        }

        return reader._tokens;
    }

    [GeneratedRegex(
        """"
        (?<comment> //[^\n]* | /\*(?s:.*?)(\*/|\z) | (?<=^[\ \t]*)\#[^\n]* )
        | (?<prefix>[$@]*) (?<quotes>"{3,}|")
        | (?<number>\d[\w]*) | (?<word>@?\w+) | '(\\.[^'\n]*|[^'\n])' | => | [=!]= | \?\?=? | \S
        """",
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Token();

    /// <summary>Reads up to a closing brace that closes nothing, as at the end of the code in an interpolated string.</summary>
    private void ReadCode(int depth)
    {
        var braces = 0;
        while (braces >= 0 && Token().Match(_text, _position) is { Success: true, Groups: var groups } token)
        {
            _position = token.Index + token.Length;
            if (groups["quotes"].Success)
            {
                ReadString(groups["prefix"].Value, groups["quotes"].Value, depth);
                continue;
            }

            var kind = groups["comment"].Success ? CodeTokenKind.Comment
                : groups["word"].Success ? CodeTokenKind.Word
                : groups["number"].Success ? CodeTokenKind.Number
                : CodeTokenKind.Mark;
            _tokens.Add(new CodeToken(kind, source.Slice(token)));
            braces += token.ValueSpan switch { "{" => 1, "}" => -1, _ => 0 };
        }

        if (braces >= 0)
        {
            _position = _text.Length;
        }
    }

    private void ReadString(string prefix, string quotes, int depth)
    {
        var isVerbatim = prefix.Contains('@', StringComparison.Ordinal);
        if (isVerbatim)
        {
            _position -= quotes.Length - 1;
            quotes = "\"";
        }

        var isRaw = quotes.Length > 1;
        var hasEscapes = !isRaw && !isVerbatim;
        var opening = new string('{', depth < MaxDepth ? prefix.Count(letter => letter == '$') : 0);
        var (start, place) = (_position, _tokens.Count);
        var changes = new List<(int Start, int End, string Text)>();
        while (_position < _text.Length && !(hasEscapes && IsAt("\n")))
        {
            var from = _position;
            if ((isVerbatim && IsAt("\"\"")) || (!isRaw && opening.Length > 0 && (IsAt("{{") || IsAt("}}"))))
            {
                _position += 2;
                changes.Add((from - start, _position - start, $"{_text[from]}"));
            }
            else if (IsAt(quotes))
            {
                break;
            }
            else if (opening.Length > 0 && IsAt(opening) && !IsAt(opening + "{"))
            {
                _position += opening.Length;
                _tokens.Add(new CodeToken(CodeTokenKind.Mark, source.Slice(_position - 1, _position)));
                ReadCode(depth + 1);
                _position = Math.Min(_position + opening.Length - 1, _text.Length);
                changes.Add((from - start, _position - start, $"{TextPiece.Hole}"));
            }
            else
            {
                _position = Math.Min(_position + (hasEscapes && IsAt("\\") ? 2 : 1), _text.Length);
            }
        }

        var content = source.Slice(start, _position).Replace(changes);
        _tokens.Insert(place, new CodeToken(CodeTokenKind.Text, hasEscapes ? content.Unescaped() : content));
        _position = Math.Min(_position + quotes.Length, _text.Length);
    }

    private bool IsAt(string text) => _text.AsSpan(_position).StartsWith(text, StringComparison.Ordinal);
}
