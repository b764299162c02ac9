using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>A statement such as <c>var db = builder.AddPostgres("pg").AddDatabase("shop");</c>.</summary>
/// <param name="Variable">The one that gets the result; null for none.</param>
/// <param name="Receiver">The variable that it begins with.</param>
/// <param name="Calls">In order.</param>
internal sealed record CallChain(string? Variable, string Receiver, List<ChainedCall> Calls);

/// <param name="Method">Its name.</param>
/// <param name="TypeArgument">The last name in its angle brackets; null without them.</param>
/// <param name="Arguments">The tokens of each, without a parameter's name.</param>
internal sealed record ChainedCall(string Method, string? TypeArgument, List<string[]> Arguments)
{
    /// <summary>Null unless that argument is one token: a variable, a number or a string with its quotes.</summary>
    public string? TokenAt(int place) => Arguments.ElementAtOrDefault(place) is [var only] ? only : null;

    /// <summary>Null unless that argument is a plain string.</summary>
    public string? TextAt(int place) => TokenAt(place) switch
    {
        ['@', '"', .. var text, '"'] => text.Replace("\"\"", "\"", StringComparison.Ordinal),
        ['"', not '"', ..] and [_, .. var text, '"'] => Regex.Replace(text, """\\([\\"])""", "$1"),
        "\"\"" => "",
        _ => null,
    };
}

/// <summary>Finds the chains of calls in C#. It follows no condition, loop or method: it reads each statement once, in order.</summary>
internal static partial class CallChains
{
    public static List<CallChain> In(string source)
    {
        var tokens = Token().Matches(source).Where(match => !match.Groups["skipped"].Success).Select(match => match.Value).ToArray();
        var chains = new List<CallChain>();
        for (var at = 0; at < tokens.Length; at++)
        {
            var start = at;
            var calls = new List<ChainedCall>();
            while (tokens.AsSpan(at + 1) is [".", _, "(" or "<", ..] && CallAt(tokens, at + 2) is var (call, end))
            {
                calls.Add(call);
                at = end;
            }

            if (calls.Count > 0)
            {
                chains.Add(new(tokens.AsSpan(0, start) is [.., var variable, "="] ? variable : null, tokens[start], calls));
            }
        }

        return chains;
    }

    /// <returns>The call, and the place of its last token.</returns>
    private static (ChainedCall Call, int End) CallAt(string[] tokens, int name)
    {
        var open = Array.IndexOf(tokens, "(", name) is >= 0 and var found ? found : tokens.Length - 1;
        var arguments = new List<string[]>();
        var from = open + 1;
        var at = from;
        for (var depth = 0; at < tokens.Length && depth >= 0; at++)
        {
            depth += tokens[at] switch
            {
                "(" or "[" or "{" => 1,
                ")" or "]" or "}" => -1,
                _ => 0,
            };
            if (depth < 0 || (depth == 0 && tokens[at] == ","))
            {
                arguments.Add(tokens[from..at] is [_, ":", .. var value] ? value : tokens[from..at]);
                from = at + 1;
            }
        }

        return (new(tokens[name], open > name + 2 ? tokens[open - 2] : null, arguments), at - 1);
    }

    [GeneratedRegex(
        """"
        (?<skipped> //.* | /\*(?s:.*?)(\*/|\z) | ^[\ \t]*\#.* )    # comments and directives
        | \$*"""(?s:.*?)("""|\z)                                  # a raw string
        | \$?@\$?"([^"]|"")*"?                                    # a verbatim string
        | \$?"(\\.|[^"\\\n])*"? | '\\?.' | \w+ | \S
        """",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token();
}
