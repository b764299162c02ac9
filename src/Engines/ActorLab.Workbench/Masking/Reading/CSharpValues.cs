using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>Reads the strings, numbers and comments of C#. A string has the name of what it is assigned to, or compared with.</summary>
internal sealed partial class CSharpValues
{
    /// <summary>How many tokens before a value its name may stand.</summary>
    private const int Reach = 60;

    private readonly List<CodeToken> _code;

    /// <summary>The names of the parameters of the file's own methods and records.</summary>
    private readonly Dictionary<(string Method, int Place), string> _parameters = [];

    private CSharpValues(List<CodeToken> code)
    {
        _code = code;
        for (var at = 0; at < code.Count; at++)
        {
            var isParameter = code[at].Kind == CodeTokenKind.Word && Is(at + 1, ",", ")", "=") && Is(at - 1, "string", "?");
            if (isParameter && CallAround(at) is var (open, place) && Is(open, "("))
            {
                _parameters[(TextAt(open - 1), place)] = TextAt(at);
            }
        }
    }

    public static IEnumerable<NamedValue> In(TextPiece source)
    {
        var tokens = CSharpTokens.In(source).ToLookup(token => token.Kind == CodeTokenKind.Comment);
        var reader = new CSharpValues([.. tokens[false]]);
        return tokens[true].Select(comment => new NamedValue("", comment.Piece, ValueForm.Prose)).Concat(reader.Values());
    }

    /// <summary>What passes its argument on, such as <c>Encoding.UTF8.GetBytes</c>.</summary>
    [GeneratedRegex("^(GetBytes|FromBase64String|FromHexString|Parse|new|[^\\w].*|)$")]
    private static partial Regex Conversion();

    /// <summary>What takes a user, and then the password.</summary>
    [GeneratedRegex("Credentials?$|^(Log[iI]n|LogOn|SignIn|Authenticate)(Async)?$|BasicAuth|^AuthenticationHeaderValue$")]
    private static partial Regex SigningIn();

    [GeneratedRegex("^(With|Set|Use|Add)[A-Z]|SecurityKey$")]
    private static partial Regex Setter();

    /// <summary>A string such as <c>--password</c>, <c>Db:Password</c> or <c>Host=db;Password=</c>, which names the next.</summary>
    [GeneratedRegex(@"^(?<name>[\w:.-]+)$|(?<name>[\w.-]+)\s*=\s*""?$")]
    private static partial Regex Label();

    private IEnumerable<NamedValue> Values()
    {
        foreach (var (at, token) in _code.Index())
        {
            if (token.Kind == CodeTokenKind.Text)
            {
                var isKey = (Is(at - 1, "[") && Is(at + 1, "]") && IsIndexer(at - 1)) || Is(at + 1, "=>");
                yield return new NamedValue(isKey ? "" : NameOf(at), token.Piece, ValueForm.Literal);
            }
            else if (token.Kind == CodeTokenKind.Number && Is(at - 1, "=", "==", "!=") && token.Piece.Text.All(char.IsAsciiDigit))
            {
                yield return new NamedValue(NameEndingAt(at - 2), token.Piece, ValueForm.Bare);
            }
        }
    }

    private string NameOf(int value)
    {
        if (Is(value - 1, ",", "+") && IsText(value - 2) && LabelAt(value - 2) is var label && SecretNames.Of(label) != Secrecy.None)
        {
            var isPair = Is(value - 1, ",") ? Is(value - 3, "(", "{") || label.StartsWith('-') : TextAt(value - 2).Contains('=');
            if (isPair)
            {
                return label;
            }
        }

        for (var at = value - 1; at >= 0 && value - at < Reach && !Is(at, ";", "}"); at--)
        {
            if (Is(at, "=", "==", "!=", "=>", "??=", "is") || (Is(at, ":") && Is(at - 2, "(", ",")))
            {
                // In secret = mode == "test" ? "a" : "b", the comparison does not name the results.
                if (at == value - 1 || !Is(at, "==", "!=", "is"))
                {
                    return NameEndingAt(at - 1);
                }
            }
            else if (Is(at, "??") && NameEndingAt(at - 1) is var preferred && SecretNames.Of(preferred) != Secrecy.None)
            {
                return preferred;
            }
            else if (Is(at, ")", "]"))
            {
                at = OpeningOf(at);
            }
            else if (Is(at, "(", ",", "[", "{"))
            {
                var (open, place) = CallAround(at + 1);
                if (NameOfArgument(open, place) is { } name)
                {
                    return name;
                }

                at = open;
            }
        }

        return "";
    }

    /// <returns>Null if the brackets only pass the value on, as those of a list do.</returns>
    private string? NameOfArgument(int open, int place)
    {
        var method = TextAt(open - 1);
        if (!Is(open, "("))
        {
            return (Is(open, "[") && !IsIndexer(open)) || (Is(open, "{") && Is(open - 1, "]", "=")) ? null : "";
        }

        if (_parameters.TryGetValue((method, place), out var parameter))
        {
            return parameter;
        }

        return method == "Equals" ? NameEndingAt(place == 0 ? open - 3 : open + 1)
            : place == 1 && SigningIn().IsMatch(method) ? "password"
            : place == 0 && Setter().IsMatch(method) ? method
            : place == 0 && Conversion().IsMatch(method) ? null
            : "";
    }

    /// <summary>The name in <c>password</c>, <c>settings["Password"]</c>, <c>Password()</c> or <c>Password { get; }</c>.</summary>
    private string NameEndingAt(int end)
    {
        if (!Is(end, ")", "]", "}"))
        {
            return TextAt(end);
        }

        var open = OpeningOf(end);
        return IsText(open + 1) ? LabelAt(open + 1) : TextAt(open - 1);
    }

    /// <returns>The bracket that is open at a token, and the number of commas since.</returns>
    private (int Open, int Place) CallAround(int token)
    {
        var place = 0;
        for (var at = token - 1; at >= 0 && token - at < Reach; at--)
        {
            if (Is(at, "(", "[", "{"))
            {
                return (at, place);
            }

            if (Is(at, ","))
            {
                place++;
            }
            else if (Is(at, ")", "]", "}"))
            {
                at = OpeningOf(at);
            }
        }

        return (-1, 0);
    }

    /// <returns>-1 if it is out of reach.</returns>
    private int OpeningOf(int closing)
    {
        var depth = 0;
        for (var at = closing; at >= 0 && closing - at < Reach; at--)
        {
            depth += Is(at, ")", "]", "}") ? 1 : Is(at, "(", "[", "{") ? -1 : 0;
            if (depth == 0)
            {
                return at;
            }
        }

        return -1;
    }

    private bool IsIndexer(int open) => Is(open - 1, ")", "]", "{", ",") || (open > 0 && _code[open - 1].Kind == CodeTokenKind.Word);

    private string LabelAt(int at) => Label().Match(TextAt(at)).Groups["name"].Value;

    private bool Is(int at, params ReadOnlySpan<string> code) => at >= 0 && at < _code.Count && _code[at].Is(code);

    private bool IsText(int at) => at >= 0 && at < _code.Count && _code[at].Kind == CodeTokenKind.Text;

    private string TextAt(int at) => at >= 0 && at < _code.Count ? _code[at].Piece.Text : "";
}
