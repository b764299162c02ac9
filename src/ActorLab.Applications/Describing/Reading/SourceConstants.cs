using System.Text.RegularExpressions;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Works out the strings and numbers of an AppHost that need no code to run.</summary>
internal sealed partial class SourceConstants
{
    /// <summary>Definitions may form a cycle, or double a text again and again.</summary>
    private const int MaxSteps = 200, MaxTokens = 100;

    /// <summary>Each assignment by the name that it sets, with that name's path through its classes, such as <c>.Names.Api</c>.</summary>
    private readonly ILookup<string, (string Path, string[] Value)> _assignments;
    private readonly Func<string[], string?> _ofResource;
    private int _steps;

    /// <param name="main">The tokens of the AppHost's main file, whose variables count too if they are set once.</param>
    /// <param name="others">The tokens of each further file, of which only constants and static fields count.</param>
    /// <param name="ofResource">The text of an expression that is a resource; null for any other.</param>
    public SourceConstants(string[] main, IEnumerable<string[]> others, Func<string[], string?> ofResource)
    {
        _ofResource = ofResource;
        _assignments = others.SelectMany(tokens => AssignmentsIn(tokens, isMain: false)).Concat(AssignmentsIn(main, isMain: true))
            .ToLookup(assignment => assignment.Path.Split('.')[^1]);
    }

    /// <summary>The values that were used, and have a secret's name.</summary>
    public List<string> Secrets { get; } = [];

    /// <returns>Null if only running the code would tell.</returns>
    public string? TextOf(string[] expression)
    {
        _steps = 0;
        return Evaluate(expression, scope: "");
    }

    private static IEnumerable<(string Path, string[] Value)> AssignmentsIn(string[] tokens, bool isMain)
    {
        var scopes = new Stack<string>([""]);
        var declared = "";
        var isStatic = false;
        for (var at = 0; at < tokens.Length; at++)
        {
            switch (tokens[at..Math.Min(at + 4, tokens.Length)])
            {
                case ["class" or "struct" or "record", var name, ..]:
                    declared = $".{name}";
                    break;
                case ["const", ..] or ["static", "readonly", ..]:
                    isStatic = true;
                    break;
                case ["{", ..]:
                    scopes.Push(scopes.Peek() + (scopes.Count < MaxTokens ? declared : ""));
                    declared = "";
                    break;
                case ["}", ..] when scopes.Count > 1:
                    scopes.Pop();
                    break;
                case [";", ..]:
                    declared = "";
                    isStatic = false;
                    break;
                case [var name, "=", not ("=" or ">"), ..] when isMain || isStatic:
                    var value = tokens.Skip(at + 2).Take(MaxTokens).TakeWhile(token => token is not (";" or ","));
                    yield return ($"{scopes.Peek()}.{name}", [.. value]);
                    break;
                case [_, "+" or "-" or "*", "=" or "+" or "-", ..] or [_, "?", "?", "="] or ["+", "+", _, ..] when isMain:
                    yield return ($"{scopes.Peek()}.{tokens[tokens[at] == "+" ? at + 2 : at]}", []);
                    break;
                default:
                    break; // it sets nothing
            }
        }
    }

    private static string? Unescaped(string text)
    {
        try
        {
            return Regex.Unescape(text);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private static string? Joined(List<string?> parts) => parts.Contains(null) ? null : string.Concat(parts);

    [GeneratedRegex(@"(\{\{|\}\}|\{[^{}]*\})")]
    private static partial Regex Hole();

    private string? Evaluate(string[] tokens, string scope)
    {
        if (++_steps > MaxSteps)
        {
            return null;
        }

        if (Array.LastIndexOf(tokens, "+") is > 0 and var plus)
        {
            // Two numbers may be added, or joined as strings.
            List<string?> sides = [Evaluate(tokens[..plus], scope), Evaluate(tokens[(plus + 1)..], scope)];
            return sides.TrueForAll(side => long.TryParse(side, out _)) ? null : Joined(sides);
        }

        return tokens switch
        {
            [] or [['"', '"', '"', ..] or ['$', '"', '"', '"', ..]] => null,
            [['@', '"', .. var text, '"']] => text.Replace("\"\"", "\"", StringComparison.Ordinal),
            [['"', .. var text, '"']] => Unescaped(text),
            [['$', '"', .. var text, '"']] => Joined([.. Hole().Split(text).Select(part => Interpolated(part, scope))]),
            [var number] when number.All(char.IsAsciiDigit) => number,
            [.. var value, ".", "ToString", "(", ")"] => Evaluate(value, scope),
            [.. var value, ".", "ToLower" or "ToLowerInvariant", "(", ")"] => Evaluate(value, scope)?.ToLowerInvariant(),
            ["nameof", "(", .. var path, ")"] when !path.Contains(")") => path.LastOrDefault(),
            _ => _ofResource(tokens) ?? Named(tokens, scope),
        };
    }

    private string? Interpolated(string part, string scope) => part switch
    {
        "{{" or "}}" => part[..1],
        ['{', .. var hole, '}'] => Evaluate(CallChains.TokensOf(hole), scope),
        _ => Unescaped(part),
    };

    private string? Named(string[] tokens, string scope)
    {
        if (tokens.Where((_, place) => place % 2 == 1).Any(token => token != "."))
        {
            return null;
        }

        var path = $".{string.Concat(tokens)}";
        var candidates = _assignments[tokens[^1]].ToList();
        var found = candidates.FindAll(candidate => candidate.Path == scope + path);
        if (found.Count == 0)
        {
            // The name may lack its outer classes, or have its namespace.
            found = candidates.FindAll(candidate => candidate.Path.EndsWith(path, StringComparison.Ordinal)
                || (candidate.Path.LastIndexOf('.') > 0 && path.EndsWith(candidate.Path, StringComparison.Ordinal)));
        }

        var text = found is [var only] ? Evaluate(only.Value, only.Path[..only.Path.LastIndexOf('.')]) : null;
        Secrets.AddRange(SecretSpellings.PartsOf(tokens[^1], text ?? ""));
        return text;
    }
}
