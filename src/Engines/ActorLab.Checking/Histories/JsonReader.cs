using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Reads one object of JSON after the other from the front of a window; what is wrong is a sentence with its line.</summary>
internal sealed class JsonReader(TextWindow text, Atoms atoms)
{
    private static readonly JsonReaderOptions Options = new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    private readonly EventFields _event = new();
    private readonly List<(string Name, Edn Value)> _fields = [];
    private readonly List<Edn> _items = [];

    /// <summary>Passes blanks, commas between objects and lines of comment, and gives the byte after them; -1 at the end.</summary>
    public int Begin()
    {
        while (true)
        {
            switch (text[0])
            {
                case ' ' or '\t' or '\r' or '\n' or ',':
                    text.Skip(1);
                    break;
                case '#' or ';':
                case '/' when text[1] == '/':
                    text.Skip(text.LineLength());
                    break;
                case var other:
                    return other;
            }
        }
    }

    /// <summary>Takes the next value, which must be there and be an object.</summary>
    /// <exception cref="FormatException">What is there is none, or no JSON.</exception>
    public EventFields Event()
    {
        try
        {
            while (true)
            {
                _fields.Clear();
                _items.Clear();
                _event.Begin(text.Line);
                var reader = new Utf8JsonReader(text.Bytes, text.IsLast, new JsonReaderState(Options));
                if (reader.Read() && IsWhole(ref reader))
                {
                    text.Skip((int)reader.BytesConsumed);
                    return _event;
                }

                text.Double();
            }
        }
        catch (JsonException error)
        {
            throw new FormatException($"Line {text.Line + (error.LineNumber ?? 0)}: this is not valid JSON: {error.Message.Split('.')[0]}.");
        }
        catch (InvalidOperationException)
        {
            throw new FormatException($"Line {text.Line}: a string has half of a surrogate pair.");
        }
    }

    /// <summary>Reads the fields of an event; false where it goes on behind the window.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool IsWhole(ref Utf8JsonReader reader)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            return Value(ref reader) is { } other
                ? throw new FormatException($"Line {text.Line}: an event must be an object, not {SafeText.Shorten(other.Text ?? "nil", 60)}.")
                : false;
        }

        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndObject)
            {
                return true;
            }

            var name = Word(ref reader).Value;
            if (!reader.Read() || Value(ref reader) is not { } value)
            {
                return false;
            }

            _event.Add(name, value);
        }

        return false;
    }

    /// <summary>The value that begins where the reader is; null where it goes on behind the window.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn? Value(ref Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.StartObject => Object(ref reader),
        JsonTokenType.StartArray => Array(ref reader),
        JsonTokenType.Null => Edn.None,
        JsonTokenType.Number => atoms.OfNumber(JsonNumber.IsPlain(reader.ValueSpan) ? reader.ValueSpan : JsonNumber.Plain(reader.ValueSpan)),
        _ => Word(ref reader),
    };

    private Edn.Atom Word(ref Utf8JsonReader reader) => reader.ValueIsEscaped ? new Edn.Atom(reader.GetString()!) : atoms.Of(reader.ValueSpan);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn.Vector? Array(ref Utf8JsonReader reader)
    {
        var first = _items.Count;
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndArray)
            {
                var items = CollectionsMarshal.AsSpan(_items)[first..].ToArray();
                _items.RemoveRange(first, items.Length);
                return new Edn.Vector(items);
            }

            if (Value(ref reader) is not { } item)
            {
                return null;
            }

            _items.Add(item);
        }

        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn.Map? Object(ref Utf8JsonReader reader)
    {
        var (first, from) = (_fields.Count, reader.TokenStartIndex);
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndObject)
            {
                var fields = CollectionsMarshal.AsSpan(_fields)[first..].ToArray();
                _fields.RemoveRange(first, fields.Length);
                return Edn.Map.Twice(fields) is { } twice
                    ? throw new FormatException($"Line {text.LineAt((int)from)}: an object has {SafeText.Shorten(twice, 40)} twice.")
                    : new Edn.Map(fields);
            }

            var name = Word(ref reader).Value;
            if (!reader.Read() || Value(ref reader) is not { } value)
            {
                return null;
            }

            _fields.Add((name, value));
        }

        return null;
    }
}

/// <summary>JSON has one kind of number: 1, 1.0 and 1e0 are the same, and get the same text.</summary>
internal static class JsonNumber
{
    /// <summary>What is longer than any double is left as it is written.</summary>
    private const int MostDigits = 400;

    public static bool IsPlain(ReadOnlySpan<byte> number) => !number.ContainsAny(".eE"u8) && !number.SequenceEqual("-0"u8);

    /// <summary>The number without an exponent, and without zeros that say nothing.</summary>
    public static ReadOnlySpan<byte> Plain(ReadOnlySpan<byte> number)
    {
        var text = Encoding.ASCII.GetString(number);
        var mantissa = text.Split('e', 'E') is [var before, var exponent] ? before : text;
        var sign = mantissa.StartsWith('-') ? "-" : "";
        var point = mantissa.IndexOf('.', StringComparison.Ordinal);
        var digits = mantissa[sign.Length..].Replace(".", "", StringComparison.Ordinal);
        var shift = 0;
        if (mantissa != text && (!int.TryParse(text[(mantissa.Length + 1)..], out shift) || Math.Abs((long)shift) > MostDigits))
        {
            return number;
        }

        var whole = (point < 0 ? digits.Length : point - sign.Length) + shift;
        digits = whole < 0 ? new string('0', -whole) + digits : digits.PadRight(whole, '0');
        whole = Math.Max(whole, 0);
        var (left, right) = (digits[..whole].TrimStart('0'), digits[whole..].TrimEnd('0'));
        var plain = (left.Length > 0 ? left : "0") + (right.Length > 0 ? $".{right}" : "");
        return Encoding.ASCII.GetBytes(plain == "0" ? plain : sign + plain);
    }
}
