using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace ActorLab.Checking;

/// <summary>
/// A shortcut for the JSON that programs usually write: an object of unescaped strings, natural numbers, literals and arrays of those,
/// on one line. Anything else, including every syntax error, is left to <see cref="JsonReader"/>. A property test holds the two equal.
/// </summary>
/// <remarks>
/// Reading is most of the work of checking a good history. With <c>Utf8JsonReader</c> alone, the whole command takes 70% more
/// processor time for 100,000 operations, and 20% more for a million.
/// </remarks>
internal sealed class PlainJson(Atoms atoms)
{
    private const int MaxDepth = 8;

    private readonly PlainList<Item> _items = new();
    private int _place;

    /// <summary>Reads the object at the front of a text.</summary>
    /// <returns>Its length; 0 if it is not plain or not complete, and then the fields are to be discarded.</returns>
    /// <exception cref="FormatException">It has a field twice.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int Read(ReadOnlySpan<byte> text, EventFields fields)
    {
        _place = 0;
        for (var separator = '{'; Peek(text) == separator; separator = ',')
        {
            _place++;
            if (Peek(text) != '"' || String(text) is not { } name || Peek(text) != ':')
            {
                return 0;
            }

            _place++;
            if (Value(text, 0) is not { } value || Peek(text) is var next && next is not (',' or '}'))
            {
                return 0;
            }

            fields.Add(name.Value, value);
            if (next == '}')
            {
                return _place + 1;
            }
        }

        return 0;
    }

    /// <summary>The caller checks that a separator follows, which rules out <c>1.5</c> and <c>nullx</c>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn? Value(ReadOnlySpan<byte> text, int depth)
    {
        switch (Peek(text))
        {
            case '"':
                return String(text);
            case '[' when depth < MaxDepth:
                return Array(text, depth + 1);
            case >= '0' and <= '9':
                var from = _place++;
                while (text[from] != '0' && _place < text.Length && char.IsAsciiDigit((char)text[_place]))
                {
                    _place++;
                }

                return atoms.OfNumber(text[from.._place]);
            default:
                return Takes(text, "null"u8) ? Edn.None : Takes(text, "true"u8) ? atoms.Of("true"u8) : Takes(text, "false"u8) ? atoms.Of("false"u8) : null;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn.Vector? Array(ReadOnlySpan<byte> text, int depth)
    {
        var first = _items.Count;
        _place++;
        var next = Peek(text) == ']' ? text[_place++] : (int)',';
        while (next == ',' && (Peek(text) == '"' ? String(text) : Value(text, depth)) is { } item)
        {
            _items.Add(new Item(item));
            next = Peek(text);
            _place++;
        }

        var items = new Edn[_items.Count - first];
        Span<Edn> span = items;
        for (var i = 0; i < span.Length; i++)
        {
            span[i] = _items[first + i].Value;
        }

        _items.Truncate(first);
        return next == ']' ? new Edn.Vector(items) : null;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Edn.Atom? String(ReadOnlySpan<byte> text)
    {
        var rest = text[(_place + 1)..];
        if (rest.Length >= Vector128<byte>.Count)
        {
            // Most strings are short, and a loop would mispredict where each ends.
            var bytes = Vector128.Create(rest);
            var ends = Vector128.Equals(bytes, Vector128.Create((byte)'"')) | Vector128.Equals(bytes, Vector128.Create((byte)'\\'))
                | Vector128.LessThan(bytes, Vector128.Create((byte)' '));
            if (BitOperations.TrailingZeroCount(ends.ExtractMostSignificantBits()) is < sizeof(ulong) and var length && rest[length] == '"')
            {
                _place += length + 2;
                return atoms.OfShort(rest[..length], BinaryPrimitives.ReadUInt64LittleEndian(rest) & ((1ul << (8 * length)) - 1));
            }
        }

        return LongString(rest);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Edn.Atom? LongString(ReadOnlySpan<byte> rest)
    {
        for (var i = 0; i < rest.Length && rest[i] is >= (byte)' ' and not (byte)'\\'; i++)
        {
            if (rest[i] == '"')
            {
                _place += i + 2;
                return atoms.Of(rest[..i]);
            }
        }

        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Takes(ReadOnlySpan<byte> text, ReadOnlySpan<byte> word)
    {
        var isNext = text[_place..].StartsWith(word);
        _place += isNext ? word.Length : 0;
        return isNext;
    }

    /// <summary>Skips spaces and returns the byte after them; -1 at the end.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int Peek(ReadOnlySpan<byte> text)
    {
        for (; _place < text.Length; _place++)
        {
            if (text[_place] != ' ')
            {
                return text[_place];
            }
        }

        return -1;
    }

    /// <summary>Each store into an array of <see cref="Edn"/> checks the type. One into an array of structs or a span does not.</summary>
    private readonly record struct Item(Edn Value);
}
