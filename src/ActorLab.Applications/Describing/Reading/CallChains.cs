using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>A statement such as <c>var db = builder.AddPostgres("pg").AddDatabase("shop");</c>.</summary>
/// <param name="Variable">The one that gets the result; null for none.</param>
/// <param name="Receiver">The variable that it begins with; empty if it begins with a call.</param>
/// <param name="Calls">In order.</param>
internal sealed record CallChain(string? Variable, string Receiver, List<ChainedCall> Calls)
{
    /// <summary>How many tokens it has, from its receiver on.</summary>
    public int Length { get; init; }
}

/// <param name="Method">Its name.</param>
/// <param name="TypeArgument">The last name in its angle brackets; null without them.</param>
/// <param name="Arguments">The tokens of each, without a parameter's name.</param>
/// <param name="Names">The parameter that each argument names; null for one that names none.</param>
internal sealed record ChainedCall(string Method, string? TypeArgument, List<string[]> Arguments, List<string?> Names)
{
    /// <summary>The tokens of the argument with this name, or else of an unnamed one at this place; empty if there is neither.</summary>
    public string[] Argument(int place, string name) => Names.IndexOf(name) is >= 0 and var named ? Arguments[named]
        : place < Names.Count && Names[place] is null ? Arguments[place]
        : [];
}

/// <summary>Finds the chains of calls in C#. It follows no condition, loop or method: it reads each statement once, in order.</summary>
internal static partial class CallChains
{
    public static string[] TokensOf(string source) =>
        [.. Token().Matches(source).Where(match => !match.Groups["skipped"].Success).Select(match => match.Value)];

    public static List<CallChain> In(string source) => In(TokensOf(source));

    public static List<CallChain> In(string[] tokens)
    {
        var chains = new List<CallChain>();
        for (var at = 0; at < tokens.Length; at++)
        {
            var start = at;
            var calls = new List<ChainedCall>();
            var beginsWithCall = tokens.AsSpan(at) is [[>= 'A' and <= 'Z', ..], "(", ..];
            if (beginsWithCall)
            {
                var first = CallAt(tokens, at);
                calls.Add(first.Call);
                at = first.End;
            }

            while (tokens.AsSpan(at + 1) is [".", _, "(" or "<", ..] && CallAt(tokens, at + 2) is var (call, end))
            {
                calls.Add(call);
                at = end;
            }

            if (calls.Count > 0)
            {
                var variable = tokens.AsSpan(0, start) is [.., var assigned, "="] ? assigned : null;
                chains.Add(new(variable, beginsWithCall ? "" : tokens[start], calls) { Length = at + 1 - start });
            }
        }

        return chains;
    }

    /// <returns>The call, and the place of its last token.</returns>
    private static (ChainedCall Call, int End) CallAt(string[] tokens, int name)
    {
        var open = Array.IndexOf(tokens, "(", name) is >= 0 and var found ? found : tokens.Length - 1;
        var arguments = new List<string[]>();
        var names = new List<string?>();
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
                names.Add(tokens[from..at] is [var parameter, ":", ..] ? parameter : null);
                from = at + 1;
            }
        }

        return (new(tokens[name], open > name + 2 ? tokens[open - 2] : null, arguments, names), at - 1);
    }

    [GeneratedRegex(
        """"
        (?<skipped> //.* | /\*(?s:.*?)(\*/|\z) | ^[\ \t]*\#.* )    # comments and directives
        | \$*"""(?s:.*?)("""|\z)                                  # a raw string
        | \$?@\$?"([^"]|"")*"?                                    # a verbatim string
        | \$"(\\.|\{\{|\{[^{}\n]*\}|[^"\\\n])*"?                  # an interpolated string, whose holes may have quotes
        | "(\\.|[^"\\\n])*"? | '\\?.' | \w+ | \S
        """",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Token();
}
