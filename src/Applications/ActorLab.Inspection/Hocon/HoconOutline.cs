using ActorLab.Agent;
using ActorLab.Core;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Applications;

/// <summary>
/// Finds the line of each key and of the first mistake, with Akka's tokenizer. Akka's parser names no lines, silently stops at a stray
/// brace, and never returns from some unclosed lists, so it only gets a text that has passed here.
/// </summary>
internal sealed class HoconOutline
{
    private const int MaxDepth = 30;

    /// <summary>Each substitution can double a value.</summary>
    private const int MaxExpansions = 2_000;

    private readonly string _text;
    private readonly HoconTokenizer _tokens;
    private readonly Dictionary<string, int> _lines = [];
    private readonly List<Substitution> _substitutions = [];
    private readonly bool _mayInclude;
    private int _expansions;

    /// <exception cref="Console.BadInput">It is not HOCON that Akka reads as it is written.</exception>
    public HoconOutline(string text, bool mayInclude = false)
    {
        _mayInclude = mayInclude;
        _text = text;
        _tokens = new HoconTokenizer(text);
        try
        {
            ReadRoot();
        }
        catch (ConfigurationException)
        {
            throw HoconText.Mistake(Line, "a value with : or = in it needs double quotes");
        }
        catch (Exception error) when (error is FormatException or ArgumentException)
        {
            throw HoconText.Mistake(Line, @"a backslash in quotes must be doubled, or begin an escape such as \n");
        }

        _substitutions.ForEach(substitution => Expand(substitution, 0));
    }

    public bool HasIncludes { get; private set; }

    private int Position => AkkaInternals.HoconPosition.Get<int>(_tokens);

    private int Line => HoconText.LineAt(_text, Position);

    /// <summary>Whether a path is this section, or lies in it.</summary>
    public static bool IsIn(string path, string section) =>
        path.StartsWith(section, StringComparison.Ordinal) && (path.Length == section.Length || path[section.Length] == '.');

    public static string Join(string section, string key)
    {
        var step = key.Length > 0 && key.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_') ? key : Quote(key);
        return section == "" ? step : $"{section}.{step}";
    }

    public static string Quote(string text) => $"\"{text.Replace(@"\", @"\\").Replace("\"", "\\\"").Replace("\n", @"\n")}\"";

    /// <summary>Where it was last set. A key that a substitution has brought gets the line of its section.</summary>
    public int LineOf(string path) =>
        _lines.TryGetValue(path, out var line) || !path.Contains('.') ? line : LineOf(path[..path.LastIndexOf('.')]);

    private void ReadRoot()
    {
        _tokens.PullWhitespaceAndComments();
        if (_tokens.IsObjectStart())
        {
            ReadObject("", 0);
            _tokens.PullWhitespaceAndComments();
        }
        else
        {
            ReadFields("", 0);
        }

        Require(_tokens.EoF, _tokens.IsEndOfObject() ? "this } closes nothing" : "Akka would ignore everything from here on");
    }

    private void ReadObject(string path, int depth)
    {
        var line = Line;
        _tokens.Take();
        ReadFields(path, depth);
        if (_tokens.Take() != '}')
        {
            throw HoconText.Mistake(line, "this { is never closed");
        }
    }

    private void ReadFields(string path, int depth)
    {
        for (_tokens.PullWhitespaceAndComments(); !_tokens.EoF && !_tokens.IsEndOfObject(); _tokens.PullWhitespaceAndComments())
        {
            if (_tokens.IsInclude())
            {
                Require(_mayInclude, "these settings cannot include a file, so paste its text here");
                _tokens.PullInclude();
                HasIncludes = true;
                continue;
            }

            ReadField(path, depth + 1);
        }
    }

    private void ReadField(string section, int depth)
    {
        Require(depth < MaxDepth, $"settings may be nested at most {MaxDepth} deep");
        Require(_tokens.IsStartOfQuotedText() || _tokens.IsUnquotedKeyStart(), $"{_tokens.Peek()} cannot stand here without double quotes");
        var line = Line;
        var key = _tokens.PullNext().Value;
        var path = Join(section, key);
        _lines[path] = line;
        _tokens.PullWhitespaceAndComments();
        if (key.Contains('\n') || key.EndsWith('+') || _tokens.Peek() is not ('.' or '{' or '=' or ':'))
        {
            throw HoconText.Mistake(line, $"{SafeText.Shorten(key.Split('\n', ' ')[0], 60)} must be followed by = or {{");
        }

        if (_tokens.IsObjectStart())
        {
            ReadObject(path, depth);
        }
        else if (_tokens.Take() == '.')
        {
            ReadField(path, depth + 1);
        }
        else
        {
            _tokens.PullWhitespaceAndComments();
            var isOnLaterLine = Line > line && _tokens.Peek() is not ('{' or '[' or '"');
            if (isOnLaterLine || !ReadValue(path, depth))
            {
                throw HoconText.Mistake(line, $"{SafeText.Shorten(key, 60)} has no value");
            }
        }
    }

    /// <summary>Returns false if no value begins here.</summary>
    private bool ReadValue(string path, int depth)
    {
        var start = Position;
        while (ReadPartOfValue(path, depth))
        {
            _tokens.PullSpaceOrTab();
        }

        var hasValue = Position > start;
        if (_tokens.IsComma())
        {
            _tokens.Take();
        }

        return hasValue;
    }

    private bool ReadPartOfValue(string path, int depth)
    {
        var line = Line;
        if (_tokens.IsObjectStart())
        {
            ReadObject(path, depth);
        }
        else if (_tokens.IsArrayStart())
        {
            ReadList(path, depth + 1);
        }
        else if (_tokens.IsSubstitutionStart())
        {
            Require(!_tokens.Matches("${?"), "Akka.NET has no optional substitutions, so write the value here");
            _substitutions.Add(new Substitution(path, _tokens.PullSubstitution().Value, line));
        }
        else if (_tokens.IsStartOfQuotedText() || _tokens.IsStartSimpleValue())
        {
            var maySpanLines = _tokens.IsStartOfTripleQuotedText();
            _tokens.PullValue();
            if (_tokens.EoF || (Line > line && !maySpanLines))
            {
                throw HoconText.Mistake(line, "a double quote is never closed");
            }
        }
        else
        {
            return false;
        }

        return true;
    }

    private void ReadList(string path, int depth)
    {
        Require(depth < MaxDepth, $"settings may be nested at most {MaxDepth} deep");
        var line = Line;
        _tokens.Take();
        do
        {
            _tokens.PullWhitespaceAndComments();
        }
        while (ReadValue(path, depth));

        if (_tokens.Take() != ']')
        {
            throw HoconText.Mistake(line, "this [ is never closed");
        }
    }

    private void Expand(Substitution substitution, int depth)
    {
        var (_, target, line) = substitution;
        var shown = $"${{{SafeText.Shorten(target, 100)}}}";
        if (!_lines.ContainsKey(target) && !HasIncludes)
        {
            throw HoconText.Mistake(line, $"{shown} is not set in this text, and Akka.NET looks nowhere else");
        }

        if (depth == MaxDepth || ++_expansions > MaxExpansions)
        {
            throw HoconText.Mistake(line, $"{shown} refers to itself, or to more than {MaxExpansions:N0} other substitutions");
        }

        foreach (var inner in _substitutions.Where(other => IsIn(other.Path, target)))
        {
            Expand(inner, depth + 1);
        }
    }

    private void Require(bool holds, string clause)
    {
        if (!holds)
        {
            throw HoconText.Mistake(Line, clause);
        }
    }

    private sealed record Substitution(string Path, string Target, int Line);
}
