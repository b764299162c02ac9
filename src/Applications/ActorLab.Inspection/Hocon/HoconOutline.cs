#if !CLUSTER
using ActorLab.Agent;
using ActorLab.Core;
#endif
using Akka.Configuration;
using Akka.Configuration.Hocon;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Inspection;
#endif

/// <summary>Something that Akka reads without complaint, but hardly as it was meant.</summary>
/// <param name="Line">In the reader's text.</param>
/// <param name="Clause">Without a capital or a full stop.</param>
public sealed record HoconHint(int Line, string Clause);

/// <summary>
/// Finds the line of each key. Akka's parser decides what is valid, but it names no lines, so this takes the same steps with the same
/// tokenizer. It refuses only what that parser would refuse, or would never return from. What the parser passes over becomes a hint.
/// </summary>
public sealed class HoconOutline
{
    private const int MaxDepth = 30;
    private const int MaxHints = 20;

    /// <summary>Each substitution can double a value.</summary>
    private const int MaxExpansions = 2_000;

    private readonly string _text;
    private readonly HoconTokenizer _tokens;
    private readonly Dictionary<string, int> _lines = [];
    private readonly List<Substitution> _substitutions = [];
    private readonly bool _mayInclude;
    private int _expansions;
    private (int Letters, int Line) _counted = (0, 1);

    /// <exception cref="Console.BadInput">Akka cannot read it.</exception>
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
            throw Refusal(Line, "a value with : or = in it needs double quotes");
        }
        catch (FormatException error) when (error.Message.StartsWith("Unknown token", StringComparison.Ordinal))
        {
            throw Refusal(Line, $"{_tokens.Peek()} cannot stand here without double quotes");
        }
        catch (Exception error) when (error is FormatException or ArgumentException)
        {
            throw Refusal(Line, @"a backslash in quotes must be doubled, or begin an escape such as \n");
        }

        _substitutions.ForEach(substitution => Expand(substitution, 0));
    }

    /// <summary>The files that it includes, as it names them.</summary>
    public List<string> Includes { get; } = [];

    public List<HoconHint> Hints { get; } = [];

    private int Position => AkkaInternals.HoconPosition.Get<int>(_tokens);

    private int Line
    {
        get
        {
            // The tokenizer only moves on, so no letter is counted twice.
            var end = Math.Max(_counted.Letters, Math.Min(Position, _text.Length - 1));
            _counted = (end, _counted.Line + _text.AsSpan(_counted.Letters..end).Count('\n'));
            return _counted.Line;
        }
    }

    /// <summary>Refuses a text that Akka cannot read, or would read in silence as something else, such as one with an open brace.</summary>
    /// <exception cref="Console.BadInput">It names the line.</exception>
    public static HoconOutline WithoutSlips(string text)
    {
        var outline = new HoconOutline($"{text}\n", mayInclude: true);
        return outline.Hints is [var slip, ..] ? throw HoconText.Mistake(slip.Line, slip.Clause) : outline;
    }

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

    /// <summary>Has Akka's parser read the text, which must have no includes.</summary>
    /// <exception cref="Console.BadInput">It refuses the text.</exception>
    public HoconValue Parse()
    {
        try
        {
            return ConfigurationFactory.ParseString(_text).Root;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw _substitutions.Find(substitution => !_lines.ContainsKey(substitution.Target)) is var (_, target, line)
                ? Refusal(line, $"{Shown(target)} is not set in this text, and Akka.NET looks nowhere else")
                : Refusal(Line, $"Akka cannot read the settings ({SafeText.Shorten(error.Message.Split('\n')[0], 200).TrimEnd('.')})");
        }
    }

    private static string Shown(string target) => $"${{{SafeText.Shorten(target, 100)}}}";

    private void ReadRoot()
    {
        _tokens.PullWhitespaceAndComments();
        var hasBraces = _tokens.IsObjectStart();
        var isClosed = ReadFields("", 0, isOne: false);
        var line = Line;
        _tokens.PullWhitespaceAndComments();
        if (isClosed && !hasBraces)
        {
            Hint(line, _tokens.EoF ? "this } closes nothing" : "this } closes nothing, and Akka ignores everything after it");
        }
        else if (!_tokens.EoF)
        {
            Hint(Line, "Akka ignores everything from here on");
        }
    }

    /// <summary>Its opening brace has been read.</summary>
    private void ReadObject(string path, int depth)
    {
        var line = Line;
        if (!ReadFields(path, depth, isOne: false))
        {
            Hint(line, "this { is never closed");
        }
    }

    /// <summary>Akka skips any other token before a key. That is why <c>role.["clerk"].min-nr-of-members</c> works.</summary>
    /// <returns>Whether a closing brace has ended them.</returns>
    private bool ReadFields(string section, int depth, bool isOne)
    {
        Require(depth < MaxDepth, $"settings may be nested at most {MaxDepth} deep");
        for (_tokens.PullWhitespaceAndComments(); !_tokens.EoF; _tokens.PullWhitespaceAndComments())
        {
            var line = Line;
            var token = _tokens.PullNext();
            if (token.Type == TokenType.ObjectEnd)
            {
                return true;
            }

            if (token.Type == TokenType.Include)
            {
                Require(_mayInclude, "these settings cannot include a file, so paste its text here");
                Includes.Add(token.Value);
            }
            else if (token.Type == TokenType.Key)
            {
                ReadField(Join(section, token.Value), token.Value, line, depth + 1);
                if (isOne)
                {
                    break;
                }
            }
        }

        return false;
    }

    private void ReadField(string path, string key, int line, int depth)
    {
        _lines[path] = line;
        _tokens.PullWhitespaceAndComments();
        if (key.Contains('\n') || key.EndsWith('+') || _tokens.Peek() is not ('.' or '{' or '=' or ':' or ']'))
        {
            Hint(line, $"{SafeText.Shorten(key.Split('\n', ' ')[0], 60)} must be followed by = or {{");
        }

        while (!_tokens.EoF)
        {
            switch (_tokens.PullNext().Type)
            {
                case TokenType.Dot:
                    ReadFields(path, depth, isOne: true);
                    return;
                case TokenType.ObjectStart:
                    ReadObject(path, depth);
                    return;
                case TokenType.Assign:
                    _tokens.PullWhitespaceAndComments();
                    if (_tokens.EoF || _tokens.Peek() is '}' or ',' || (Line > line && _tokens.Peek() is not ('{' or '[' or '"')))
                    {
                        Hint(line, $"{SafeText.Shorten(key, 60)} has no value");
                    }

                    ReadValue(path, depth);
                    return;
                default:
                    break; // Akka skips it.
            }
        }
    }

    /// <summary>Returns false if there was nothing to read.</summary>
    private bool ReadValue(string path, int depth)
    {
        var start = Position;
        _tokens.PullWhitespaceAndComments();
        while (ReadPartOfValue(path, depth))
        {
            _tokens.PullSpaceOrTab();
        }

        if (_tokens.IsComma())
        {
            _tokens.Take();
        }

        return Position > start;
    }

    private bool ReadPartOfValue(string path, int depth)
    {
        var line = Line;
        if (_tokens.IsObjectStart())
        {
            _tokens.Take();
            ReadObject(path, depth);
        }
        else if (_tokens.IsArrayStart())
        {
            ReadList(path, depth + 1);
        }
        else if (_tokens.IsSubstitutionStart())
        {
            Require(!_tokens.Matches("${?"), "Akka.NET has no optional substitutions, so write the value here");
            var steps = _tokens.PullSubstitution().Value.Split('.', StringSplitOptions.RemoveEmptyEntries);
            Require(steps.Length > 0, "${ must be followed by the path of a key");
            _substitutions.Add(new Substitution(path, steps.Aggregate("", Join), line));
        }
        else if (_tokens.IsStartOfQuotedText() || _tokens.IsStartSimpleValue())
        {
            var maySpanLines = _tokens.IsStartOfTripleQuotedText();
            _tokens.PullValue();
            if (_tokens.EoF || (Line > line && !maySpanLines))
            {
                Hint(line, "a double quote is never closed");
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
        while (!_tokens.EoF && !_tokens.IsArrayEnd())
        {
            if (!ReadValue(path, depth))
            {
                throw Refusal(line, "this [ is never closed"); // Akka would try again for ever.
            }

            _tokens.PullWhitespaceAndComments();
        }

        if (_tokens.Take() != ']')
        {
            Hint(line, "this [ is never closed");
        }
    }

    private void Expand(Substitution substitution, int depth)
    {
        var (_, target, line) = substitution;
        if (depth == MaxDepth || ++_expansions > MaxExpansions)
        {
            throw Refusal(line, $"{Shown(target)} refers to itself, or to more than {MaxExpansions:N0} other substitutions");
        }

        foreach (var inner in _substitutions.Where(other => IsIn(other.Path, target) || IsIn(target, other.Path)))
        {
            Expand(inner, depth + 1);
        }
    }

    private void Hint(int line, string clause)
    {
        if (Hints.Count < MaxHints)
        {
            Hints.Add(new HoconHint(line, clause));
        }
    }

    /// <summary>An earlier slip is the likelier cause.</summary>
    private Console.BadInput Refusal(int line, string clause) => Hints.Find(hint => hint.Line <= line) is { } earlier
        ? HoconText.Mistake(earlier.Line, earlier.Clause)
        : HoconText.Mistake(line, clause);

    private void Require(bool holds, string clause)
    {
        if (!holds)
        {
            throw Refusal(Line, clause);
        }
    }

    private sealed record Substitution(string Path, string Target, int Line);
}
