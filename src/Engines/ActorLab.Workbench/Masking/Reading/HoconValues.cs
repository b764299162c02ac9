using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>
/// Reads the values of HOCON, and so of JSON with comments. Akka's parser gives no positions, and refuses a fragment such as one of several
/// concatenated strings. This one never fails: it skips what it does not understand.
/// </summary>
internal sealed partial class HoconValues
{
    private const int MaxDepth = 64;

    private readonly TextPiece _source;
    private readonly List<NamedValue> _values = [];
    private readonly List<(string Name, string Target)> _substitutions = [];
    private int _position;

    private HoconValues(TextPiece source) => _source = source;

    private char Next => _position < _source.Text.Length ? _source.Text[_position] : '\0';

    private bool HasMore => _position < _source.Text.Length;

    public static List<NamedValue> In(TextPiece source)
    {
        var reader = new HoconValues(source);
        while (reader.HasMore)
        {
            reader.ReadFields("", 0);
        }

        // After password = ${shared.word}, that word is a password too.
        var byName = reader._values.ToLookup(value => value.Name);
        var copies = reader._substitutions.Distinct().SelectMany(copy => byName[copy.Target].Select(one => one with { Name = copy.Name }));
        return [.. reader._values, .. copies];
    }

    private static string Join(string section, string key) => section.Length == 0 || key.Length == 0 ? section + key : $"{section}.{key}";

    [GeneratedRegex(@"\G((\#|//)[^\n]*|/\*(?s:.*?)(\*/|\z))")]
    private static partial Regex Comment();

    [GeneratedRegex("""\G("(\\.|[^"\\\n])*"|[^\s"=:{}\[\],#]|[ \t]+(?=[\w"]))+""")]
    private static partial Regex Key();

    [GeneratedRegex(""""\G("""(?<raw>(?s:.*?))("""(?!")|\z)|"(?<escaped>(\\.|[^"\\\n])*)"?)"""")]
    private static partial Regex QuotedText();

    [GeneratedRegex(@"\G\$\{\??(?<target>[^}\n]*)\}")]
    private static partial Regex Substitution();

    [GeneratedRegex("""\G(://|(?!//|/\*|\$\{)[^\n\r"{}\[\],#])+(?<!\s)""")]
    private static partial Regex BareText();

    private void ReadFields(string section, int depth)
    {
        var first = _values.Count;
        for (SkipBlanks(); HasMore && Next != '}'; SkipBlanks())
        {
            var key = Take(Key()) is { } found ? _source.Slice(found).Unescaped().Text.Replace("\"", "", StringComparison.Ordinal) : null;
            SkipBlanks();
            if (Next is '=' or ':')
            {
                _position++;
                SkipBlanks();
                ReadValue(Join(section, key?.TrimEnd('+', ' ') ?? ""), depth);
            }
            else if (Next is '{' or '[')
            {
                ReadValue(Join(section, key ?? ""), depth);
            }
            else if (key is null && Next != '}')
            {
                _position++;
            }
        }

        _position++;
        NamePair(section, first);
    }

    /// <summary>In <c>{ "name": "DB_PASSWORD", "value": "x" }</c>, the first field names the second.</summary>
    private void NamePair(string section, int first)
    {
        int Find(string key) => _values.FindIndex(first, one => one.Name.Equals(Join(section, key), StringComparison.OrdinalIgnoreCase));
        if (Find("value") is >= 0 and var value && Math.Max(Find("name"), Find("key")) is >= 0 and var name)
        {
            _values[value] = _values[value] with { Name = _values[name].Piece.Text };
            _values[name] = _values[name] with { Name = "" };
        }
    }

    /// <summary>A value is all the parts that follow each other on a line.</summary>
    private void ReadValue(string name, int depth)
    {
        while (ReadPart(name, depth))
        {
            while (Next is ' ' or '\t')
            {
                _position++;
            }
        }
    }

    private bool ReadPart(string name, int depth)
    {
        if (Next is '{' or '[')
        {
            var isObject = _source.Text[_position++] == '{';
            if (depth < MaxDepth)
            {
                (isObject ? (Action<string, int>)ReadFields : ReadItems)(name, depth + 1);
            }
        }
        else if (!HasMore)
        {
            return false;
        }
        else if (Take(QuotedText()) is { Groups: var text })
        {
            var piece = text["raw"].Success ? _source.Slice(text["raw"]) : _source.Slice(text["escaped"]).Unescaped();
            _values.Add(new NamedValue(name, piece, ValueForm.Quoted));
        }
        else if (Take(Substitution()) is { } substitution)
        {
            _substitutions.Add((name, substitution.Groups["target"].Value));
        }
        else if (Take(BareText()) is { } bare)
        {
            _values.Add(new NamedValue(name, _source.Slice(bare), ValueForm.Bare));
        }
        else
        {
            return false;
        }

        return true;
    }

    private void ReadItems(string name, int depth)
    {
        for (SkipBlanks(); HasMore && Next != ']'; SkipBlanks())
        {
            if (!ReadPart(name, depth))
            {
                _position++;
            }
        }

        _position++;
    }

    private void SkipBlanks()
    {
        while (HasMore)
        {
            if (char.IsWhiteSpace(Next) || Next == '\uFEFF')
            {
                _position++;
            }
            else if (Next is '#' or '/' && Take(Comment()) is { } comment)
            {
                _values.Add(new NamedValue("", _source.Slice(comment), ValueForm.Prose));
            }
            else
            {
                return;
            }
        }
    }

    private Match? Take(Regex pattern)
    {
        if (!HasMore || pattern.Match(_source.Text, _position) is not { Success: true } match)
        {
            return null;
        }

        _position += match.Length;
        return match;
    }
}
