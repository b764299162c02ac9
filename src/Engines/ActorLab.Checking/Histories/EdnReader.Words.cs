using System.Globalization;
using System.Text;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Words, strings and characters.</summary>
internal sealed partial class EdnReader
{
    /// <summary>By byte: 1 if it is <see cref="Plain"/>, 2 if it ends a word.</summary>
    private static readonly byte[] Kinds = ClassifyBytes();

    private static ReadOnlySpan<byte> Plain => "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-.*/_!?$%&=<>|#':@^~"u8;

    private static ReadOnlySpan<byte> Ends => " \t\r\n\f,;\"{}[]()"u8;

    private static byte[] ClassifyBytes()
    {
        var kinds = new byte[256];
        for (var one = 0; one < kinds.Length; one++)
        {
            kinds[one] = (byte)(Plain.Contains((byte)one) ? 1 : Ends.Contains((byte)one) ? 2 : 0);
        }

        return kinds;
    }

    private Edn Word()
    {
        var from = _place;
        var isPlain = PassPlain();
        var length = isPlain ? _place - from : Token();
        var token = text.Bytes.Slice(from, length);
        if (token.SequenceEqual("nil"u8))
        {
            return Edn.None;
        }

        var isKeyword = token[0] == ':';
        if (token.Length == (isKeyword ? 1 : 0) || (!isPlain && !IsPlain(token)))
        {
            throw NotAValue(token);
        }

        if (isKeyword)
        {
            return atoms.Of(token[1..], isKeyword);
        }

        // 7N is 7, only larger.
        var isLarge = token.Length > 1 && token[^1] == 'N' && !token[..^1].ContainsAnyExceptInRange((byte)'0', (byte)'9');
        return atoms.OfNumber(isLarge ? token[..^1] : token);
    }

    /// <summary>Passes a word whose bytes are all plain, in one look at each; false where the window ends with it, or it has others.</summary>
    private bool PassPlain()
    {
        var rest = text.Bytes[_place..];
        var kinds = Kinds;
        for (var i = 0; i < rest.Length; i++)
        {
            var kind = kinds[rest[i]];
            if (kind != 1)
            {
                _place += kind == 2 ? i : 0;
                return kind == 2 && i > 0;
            }
        }

        return false;
    }

    private FormatException NotAValue(ReadOnlySpan<byte> token) => Wrong($"\"{SafeText.Shorten(Encoding.UTF8.GetString(token), 40)}\" is not a value");

    private static bool IsPlain(ReadOnlySpan<byte> token)
    {
        foreach (var one in token)
        {
            if (Kinds[one] != 1)
            {
                return Encoding.UTF8.GetString(token).All(IsPlain);
            }
        }

        return true;
    }

    private static bool IsPlain(char character) => char.IsLetterOrDigit(character) || (char.IsAscii(character) && Plain.Contains((byte)character));

    /// <summary>Passes what belongs together, and says how long it is.</summary>
    private int Token()
    {
        var from = text[_place] >= 0 ? _place++ : throw EndsEarly();
        while (text[_place] is var next and >= 0 && Kinds[next] != 2)
        {
            _place++;
        }

        return _place - from;
    }

    private Edn.Atom String()
    {
        var from = ++_place;
        StringBuilder? content = null;
        for (; text[_place] != '"'; _place++)
        {
            if (text[_place] < 0)
            {
                throw new FormatException($"Line {text.LineAt(from)}: a string is not closed.");
            }

            if (text.Bytes[_place..].IndexOfAny((byte)'"', (byte)'\\') is var next and not 0)
            {
                _place += (next < 0 ? text.Length - _place : next) - 1;
            }
            else
            {
                content = (content ?? new StringBuilder()).Append(Encoding.UTF8.GetString(text.Bytes[from.._place])).Append(Escaped());
                from = _place + 1;
            }
        }

        var rest = text.Bytes[from.._place++];
        return content is null ? atoms.Of(rest) : new Edn.Atom(content.Append(Encoding.UTF8.GetString(rest)).ToString());
    }

    /// <summary>The character that a backslash stands for; ends at its last byte.</summary>
    private char Escaped()
    {
        switch (text[++_place])
        {
            case 'n':
                return '\n';
            case 't':
                return '\t';
            case 'r':
                return '\r';
            case 'b':
                return '\b';
            case 'f':
                return '\f';
            case var same and ('"' or '\\' or '/'):
                return (char)same;
            case 'u' when text[_place + 4] >= 0
                && ushort.TryParse(text.Bytes.Slice(_place + 1, 4), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code):
                _place += 4;
                return (char)code;
            case var other:
                throw Wrong($"a string has the invalid escape \\{(other < 0 ? ' ' : (char)other)}");
        }
    }

    private Edn.Atom Character()
    {
        var from = ++_place;
        Token();
        var name = Encoding.UTF8.GetString(text.Bytes[from.._place]);
        return new Edn.Atom(name switch { "newline" => "\n", "space" => " ", "tab" => "\t", "return" => "\r", _ => name });
    }
}
