using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Reads EDN from the front of a window; what is wrong is a sentence with its line.</summary>
internal sealed partial class EdnReader(TextWindow text, Atoms atoms)
{
    private const int MostNested = 64;
    private const int MostNames = 16;

    private readonly EventFields _event = new();
    private readonly List<(string Name, Edn Value)> _fields = [];
    private readonly List<Edn> _items = [];
    private readonly List<KnownName> _names = [];
    private int _place;
    private int _depth;

    /// <summary>Takes the next value; null at the end.</summary>
    /// <exception cref="FormatException">What is there is no EDN.</exception>
    public Edn? Next()
    {
        Begin();
        if (text[0] < 0)
        {
            return null;
        }

        var value = Value();
        text.Skip(_place);
        return value;
    }

    /// <summary>Takes the value that <see cref="Begin"/> found, which has to be a map with the fields of an event.</summary>
    /// <exception cref="FormatException">It is none, or is no EDN.</exception>
    public EventFields Event()
    {
        var line = text.Line;
        if (text[0] == '#' && text[1] is not ('{' or '#' or '"'))
        {
            Token(); // A tag, such as jepsen.history.Op.
            SkipBlank();
        }

        if (text[_place] != '{')
        {
            throw new FormatException($"Line {line}: an event must be a map, not {SafeText.Shorten(Value().Text ?? "nil", 60)}.");
        }

        var from = _place++;
        _event.Begin(line);
        for (var i = PlainFields(0); !IsClosed('}', from); i = PlainFields(i + 1))
        {
            var name = NameAt(i);
            RequireValue(from);
            if (name != "index" || !PassPlain()) // Each event of Jepsen's has an index, and nobody looks at it.
            {
                _event.Add(name, Value());
            }
        }

        text.Skip(_place);
        return _event;
    }

    /// <summary>Passes blanks, comments and discarded values, and gives the byte after them; -1 at the end.</summary>
    /// <exception cref="FormatException">What is discarded is no EDN.</exception>
    public int Begin()
    {
        (_place, _depth) = (0, 0);
        SkipBlank();
        text.Skip(_place);
        _place = 0;
        return text[0];
    }

    private Edn Value()
    {
        if (++_depth > MostNested)
        {
            throw Wrong($"values are nested more than {MostNested} deep");
        }

        SkipBlank();

        var value = text[_place] switch
        {
            -1 => throw EndsEarly(),
            '{' => MapOf(),
            '[' => new Edn.Vector(Items(']')),
            '(' => new Edn.Vector(Items(')')),
            '"' => String(),
            '#' => Tagged(),
            '\\' => Character(),
            ')' or ']' or '}' => throw Wrong($"'{(char)text[_place]}' closes nothing"),
            _ => Word(),
        };
        _depth--;
        return value;
    }

    /// <summary>What a # begins, unless that is left out altogether.</summary>
    private Edn Tagged()
    {
        switch (text[++_place])
        {
            case '{':
                return new Edn.Vector(Items('}'));
            case '#': // ##NaN
                _place++;
                return Word();
            case '"': // a regular expression
                return String();
            default:
                Token(); // A tag, such as jepsen.history.Op.
                return Value();
        }
    }

    private Edn.Map MapOf()
    {
        var (from, first) = (_place, _fields.Count);
        _place++;
        while (!IsClosed('}', from))
        {
            var name = Value().Text ?? "nil";
            RequireValue(from);
            _fields.Add((name, Value()));
        }

        var fields = CollectionsMarshal.AsSpan(_fields)[first..].ToArray();
        _fields.RemoveRange(first, fields.Length);
        return Edn.Map.Twice(fields) is { } twice
            ? throw new FormatException($"Line {text.LineAt(from)}: a map has {SafeText.Shorten(twice, 40)} twice.")
            : new Edn.Map(fields);
    }

    /// <summary>The name of a field of an event: most events have the names of the one before, in the same places.</summary>
    private string NameAt(int place)
    {
        if (place < _names.Count && text.Bytes[_place..].StartsWith(_names[place].Bytes))
        {
            _place += _names[place].Bytes.Length;
            return _names[place].Name;
        }

        var from = _place;
        var name = Value().Text ?? "nil";
        if (place <= _names.Count && place < MostNames && text[_place] == ' ')
        {
            _names.RemoveRange(place, _names.Count - place);

            // With the blank, so that no longer name begins so.
            _names.Add(new KnownName(text.Bytes[from..(_place + 1)].ToArray(), name, EventFields.FieldOf(name)));
        }

        return name;
    }

    /// <exception cref="FormatException">A map ends behind a name.</exception>
    private void RequireValue(int map)
    {
        if (IsClosed('}', map))
        {
            throw new FormatException($"Line {text.LineAt(map)}: a map has a key without a value.");
        }
    }

    private Edn[] Items(char end)
    {
        var (from, first) = (_place, _items.Count);
        _place++;
        while (!IsClosed(end, from))
        {
            _items.Add(Value());
        }

        var items = CollectionsMarshal.AsSpan(_items)[first..].ToArray();
        _items.RemoveRange(first, items.Length);
        return items;
    }

    /// <summary>Whether a collection ends here, and passes its end.</summary>
    /// <exception cref="FormatException">The text ends first.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsClosed(char end, int from)
    {
        SkipBlank();
        var next = text[_place];
        if (next < 0)
        {
            throw NotClosed(end, from);
        }

        _place += next == end ? 1 : 0;
        return next == end;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SkipBlank()
    {
        if (text[_place] is <= ' ' or ',' or ';' or '#')
        {
            PassBlank();
        }
    }

    private void PassBlank()
    {
        for (; ; _place++)
        {
            switch (text[_place])
            {
                case ' ' or '\t' or '\r' or '\n' or '\f' or ',':
                    break;
                case '#' when text[_place + 1] == '_': // Not the next one.
                    _place += 2;
                    Value();
                    _place--;
                    break;
                case ';':
                case '#' when text[_place + 1] is ' ' or '\t' or '!' or '\r' or '\n' or < 0: // How others write comments.
                    while (text[_place + 1] is >= 0 and not '\n')
                    {
                        _place++;
                    }

                    break;
                default:
                    return;
            }
        }
    }

    private FormatException NotClosed(char end, int from) => new($"Line {text.LineAt(from)}: this value has no closing '{end}'.");

    private FormatException EndsEarly() => Wrong("the file ends in the middle of a value");

    private FormatException Wrong(string what) => new($"Line {text.LineAt(_place)}: {what}.");

    private sealed record KnownName(byte[] Bytes, string Name, EventField Field);
}
