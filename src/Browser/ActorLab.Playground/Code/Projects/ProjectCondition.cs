using System.Text.RegularExpressions;

namespace ActorLab.Playground;

/// <summary>Evaluates an MSBuild condition that has comparisons, <c>and</c>, <c>or</c>, <c>!</c> and <c>Exists</c>.</summary>
internal sealed class ProjectCondition
{
    private const int MaxTokens = 200;

    private readonly Queue<string> _tokens;
    private readonly Func<string, string> _expand;
    private readonly Func<string, bool> _exists;

    private ProjectCondition(string text, Func<string, string> expand, Func<string, bool> exists)
    {
        _tokens = new(Regex.Matches(text, @"'[^']*'|\$\([\w-]+\)|[=!<>]=|[\w.-]+|\S").Select(token => token.Value));
        _expand = expand;
        _exists = exists;
    }

    /// <param name="text">The condition.</param>
    /// <param name="expand">Replaces the properties in an operand.</param>
    /// <param name="exists">Whether there is a file or a folder at a path.</param>
    /// <returns>Null if the condition has anything else.</returns>
    public static bool? Holds(string text, Func<string, string> expand, Func<string, bool> exists)
    {
        var condition = new ProjectCondition(text, expand, exists);
        try
        {
            return condition._tokens.Count <= MaxTokens && condition.Any() is var holds && condition._tokens.Count == 0 ? holds : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static int Compare(string left, string right) => VersionOf(left).CompareTo(VersionOf(right));

    private static Version VersionOf(string text) =>
        Version.TryParse(text.Contains('.') ? text : $"{text}.0", out var version) ? version : throw new FormatException();

    private bool Any()
    {
        var holds = All();
        while (Takes("or"))
        {
            holds |= All();
        }

        return holds;
    }

    private bool All()
    {
        var holds = One();
        while (Takes("and"))
        {
            holds &= One();
        }

        return holds;
    }

    private bool One()
    {
        if (Takes("!"))
        {
            return !One();
        }

        if (Takes("("))
        {
            return Closed(Any());
        }

        if (Takes("Exists") && Takes("("))
        {
            return Closed(_exists(Operand()));
        }

        var left = Operand();
        return Array.Find(["==", "!=", "<", "<=", ">", ">="], Takes) switch
        {
            "==" => left.Equals(Operand(), StringComparison.OrdinalIgnoreCase),
            "!=" => !left.Equals(Operand(), StringComparison.OrdinalIgnoreCase),
            "<" => Compare(left, Operand()) < 0,
            "<=" => Compare(left, Operand()) <= 0,
            ">" => Compare(left, Operand()) > 0,
            ">=" => Compare(left, Operand()) >= 0,
            _ => bool.Parse(left),
        };
    }

    private bool Closed(bool value) => Takes(")") ? value : throw new FormatException();

    private string Operand() => _tokens.TryDequeue(out var token) ? _expand(token.Trim('\'')) : throw new FormatException();

    private bool Takes(string token) =>
        _tokens.TryPeek(out var next) && next.Equals(token, StringComparison.OrdinalIgnoreCase) && _tokens.TryDequeue(out _);
}
