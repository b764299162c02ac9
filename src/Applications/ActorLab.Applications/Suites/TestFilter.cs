using System.Text;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// An expression as for <c>dotnet test --filter</c>, such as <c>Category=Fast&amp;(Name~Order|FullyQualifiedName!~Slow)</c>.
/// </summary>
public sealed class TestFilter
{
    private const int MaxLetters = 100_000, MaxDepth = 100;
    private const string Special = @"\()&|=!~";

    private readonly string _text;
    private int _at;

    private TestFilter(string text) => _text = text;

    private char? Next => _at < _text.Length ? _text[_at] : null;

    /// <exception cref="BadInput">It is not such an expression.</exception>
    public static Func<ListedTest, bool> Parse(string text)
    {
        var parser = new TestFilter(text);
        var filter = text.Length > MaxLetters ? throw parser.Mistake($"it has more than {MaxLetters:N0} characters") : parser.Any(depth: 0);
        return parser.Next is { } rest ? throw parser.Mistake($"it has a stray {rest}") : filter;
    }

    private static IEnumerable<string> ValuesOf(ListedTest test, string property) => property.ToUpperInvariant() switch
    {
        "FULLYQUALIFIEDNAME" => [test.FullName],
        "DISPLAYNAME" => [test.DisplayName],
        "NAME" => [test.DisplayName, test.FullName[Math.Min(test.Class.Length + 1, test.FullName.Length)..]],
        "CLASSNAME" => [test.Class],
        _ => test.Traits.Where(one => one.Key.Equals(property, StringComparison.OrdinalIgnoreCase)).Select(one => one.Value),
    };

    private Func<ListedTest, bool> Any(int depth)
    {
        var parts = Separated('|', () => All(depth));
        return test => parts.Exists(part => part(test));
    }

    private Func<ListedTest, bool> All(int depth)
    {
        var parts = Separated('&', () => Group(depth));
        return test => parts.TrueForAll(part => part(test));
    }

    private Func<ListedTest, bool> Group(int depth)
    {
        if (!Skip('('))
        {
            return Condition();
        }

        var inner = depth == MaxDepth ? throw Mistake($"it has more than {MaxDepth} brackets inside each other") : Any(depth + 1);
        return Skip(')') ? inner : throw Mistake("a bracket is not closed");
    }

    /// <summary>A word alone is a part of the full name.</summary>
    private Func<ListedTest, bool> Condition()
    {
        var word = Word();
        var isNegated = Skip('!');
        var isExact = Skip('=');
        if (!isExact && !Skip('~'))
        {
            return isNegated ? throw Mistake("! needs = or ~ after it")
                : test => test.FullName.Contains(word, StringComparison.OrdinalIgnoreCase);
        }

        var wanted = Word();
        return test => isNegated != ValuesOf(test, word).Any(value => isExact
            ? value.Equals(wanted, StringComparison.OrdinalIgnoreCase)
            : value.Contains(wanted, StringComparison.OrdinalIgnoreCase));
    }

    private string Word()
    {
        var word = new StringBuilder();
        for (; Next is { } letter && (letter == '\\' || !Special.Contains(letter)); _at++)
        {
            _at += letter == '\\' ? 1 : 0;
            word.Append(Next ?? throw Mistake(@"it ends in \"));
        }

        return word.ToString().Trim() is { Length: > 0 } text
            ? text
            : throw Mistake($"a name or a value is missing at character {_at + 1}");
    }

    private List<Func<ListedTest, bool>> Separated(char separator, Func<Func<ListedTest, bool>> part)
    {
        List<Func<ListedTest, bool>> parts = [part()];
        while (Skip(separator))
        {
            parts.Add(part());
        }

        return parts;
    }

    private bool Skip(char wanted)
    {
        while (Next is { } letter && char.IsWhiteSpace(letter))
        {
            _at++;
        }

        var isThere = Next == wanted;
        _at += isThere ? 1 : 0;
        return isThere;
    }

    private BadInput Mistake(string what) => new($"--filter \"{SafeText.Shorten(_text, 80)}\" cannot be read, because {what}: "
        + @"write it as for dotnet test, such as FullyQualifiedName~Basket, with \ before a bracket in a name.");
}
