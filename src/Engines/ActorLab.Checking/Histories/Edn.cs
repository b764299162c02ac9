using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace ActorLab.Checking;

/// <summary>A value of EDN or JSON, as far as histories have them.</summary>
public abstract record Edn
{
    public static readonly Edn None = new Nil();

    /// <summary>The value as a text: a string without its quotes; null for nil.</summary>
    public abstract string? Text { get; }

    public sealed override string ToString() => Text ?? "nil";

    public sealed record Nil : Edn
    {
        public override string? Text => null;
    }

    /// <summary>A string, a number, a keyword without its colon, true or false.</summary>
    /// <param name="Value">Its text.</param>
    /// <param name="IsKeyword">Whether it had a colon.</param>
    /// <param name="IsBare">Whether it had neither quotes nor a colon, as a number has.</param>
    public sealed record Atom(string Value, bool IsKeyword = false, bool IsBare = false) : Edn
    {
        public override string Text => Value;
    }

    /// <summary>A large whole number, such as a time: it is seldom seen again, and as a text hardly ever.</summary>
    public sealed record Whole(long Value) : Edn
    {
        public override string Text => Value.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>A vector, a list or a set.</summary>
    public sealed record Vector(Edn[] Items) : Edn
    {
        public override string Text => $"[{string.Join(' ', Items.Select(item => item.Text ?? "nil"))}]";
    }

    /// <summary>Most have a handful of fields, which are found faster in a list than in a table.</summary>
    public sealed record Map((string Name, Edn Value)[] Fields) : Edn
    {
        public override string Text => $"{{{string.Join(' ', Fields.Select(one => $"{one.Name} {one.Value.Text ?? "nil"}"))}}}";

        public Edn? this[string name]
        {
            get
            {
                foreach (var field in Fields)
                {
                    if (field.Name == name)
                    {
                        return field.Value;
                    }
                }

                return null;
            }
        }

        /// <summary>A name that stands there twice; null where none does.</summary>
        public static string? Twice((string Name, Edn Value)[] fields)
        {
            if (fields.Length > 16)
            {
                var names = new HashSet<string>(StringComparer.Ordinal);
                return Array.Find(fields, field => !names.Add(field.Name)).Name;
            }

            for (var i = 1; i < fields.Length; i++)
            {
                for (var earlier = 0; earlier < i; earlier++)
                {
                    if (fields[earlier].Name == fields[i].Name)
                    {
                        return fields[i].Name;
                    }
                }
            }

            return null;
        }
    }

    /// <summary>Whether both are the same to a model, for which 3, "3" and :3 are one value.</summary>
    public static bool AreSame(Edn one, Edn other) => (one, other) switch
    {
        _ when ReferenceEquals(one, other) => true,
        (Nil, Nil) => true,
        (Atom or Whole, Atom or Whole) => one.Text == other.Text,
        (Vector { Items: var items }, Vector { Items: var others }) =>
            AreSame(items, others),
        (Map { Fields: var fields }, Map others) => fields.Length == others.Fields.Length
            && fields.All(field => others[field.Name] is { } value && AreSame(field.Value, value)),
        _ => false,
    };

    private static bool AreSame(Edn[] items, Edn[] others)
    {
        for (var i = 0; i < items.Length && i < others.Length; i++)
        {
            if (!AreSame(items[i], others[i]))
            {
                return false;
            }
        }

        return items.Length == others.Length;
    }
}

/// <summary>Histories say the same few words a million times: each is kept once.</summary>
internal sealed class Atoms
{
    private const int MostBytes = 40;

    private const int LeastDigits = 5;

    private const int Bits = 13;

    private readonly Entry[] _known = new Entry[1 << Bits];

    /// <summary>A number as it is written, unless it is large.</summary>
    public Edn OfNumber(ReadOnlySpan<byte> text)
    {
        if (text.Length is < LeastDigits or > 18 || text[0] == '0')
        {
            return Of(text, isBare: true);
        }

        var number = 0L;
        foreach (var digit in text)
        {
            if (!char.IsAsciiDigit((char)digit))
            {
                return Of(text, isBare: true);
            }

            number = (number * 10) + digit - '0';
        }

        return new Edn.Whole(number);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Edn.Atom Of(ReadOnlySpan<byte> text, bool isKeyword = false, bool isBare = false)
    {
        if (text.Length > MostBytes)
        {
            return new Edn.Atom(Encoding.UTF8.GetString(text), isKeyword, isBare);
        }

        var hash = ((ulong)text.Length << 2) | (isKeyword ? 1ul : 0) | (isBare ? 2ul : 0);
        var rest = text;
        for (; rest.Length >= sizeof(ulong); rest = rest[sizeof(ulong)..])
        {
            hash = (hash ^ BinaryPrimitives.ReadUInt64LittleEndian(rest)) * 0x9E3779B97F4A7C15;
            hash ^= hash >> 32;
        }

        foreach (var one in rest)
        {
            hash = (hash << 8) ^ (hash >> 56) ^ one;
        }

        ref var known = ref _known[(hash * 0x9E3779B97F4A7C15) >> (64 - Bits)];

        // The hash of a short text holds all its bytes, its length and its kind.
        var isKnown = known.Hash == hash && known.Length == text.Length && known.Atom is { } atom
            && (text.Length < sizeof(ulong) || (atom.IsKeyword == isKeyword && atom.IsBare == isBare && IsAsciiOf(text, atom.Value)));
        if (!isKnown)
        {
            known = new Entry(hash, text.Length, new Edn.Atom(Encoding.UTF8.GetString(text), isKeyword, isBare));
        }

        return known.Atom!;
    }

    /// <summary>For a few bytes, a loop beats the call of <c>Ascii.Equals</c>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool IsAsciiOf(ReadOnlySpan<byte> bytes, string text)
    {
        var difference = bytes.Length ^ text.Length;
        for (var i = 0; i < bytes.Length && i < text.Length; i++)
        {
            difference |= (sbyte)bytes[i] ^ text[i];
        }

        return difference == 0;
    }

    private readonly record struct Entry(ulong Hash, int Length, Edn.Atom? Atom);
}
