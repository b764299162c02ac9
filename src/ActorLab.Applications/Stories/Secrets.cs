using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>Masks what looks like a secret in the texts of a report.</summary>
internal sealed partial class Secrets
{
    private const string Masked = "***";

    /// <summary>A shorter value would mask ordinary words and numbers too. After its name it is still masked.</summary>
    private const int MinLetters = 6;

    private const string Names = "passw|pwd|secret|token|credential|connection_*string|(api|access|account|private|signing)[-_]?key";

    private readonly List<string> _given;

    /// <param name="request">Its variables, settings and arguments may hold secrets.</param>
    public Secrets(AppRequest request)
    {
        // An argument's name stands before an equals sign, or in the word before it.
        var arguments = request.Arguments.Zip(request.Arguments.Prepend(""), (word, before) => KeyValuePair.Create(before, word))
            .Concat(request.Arguments.Select(word => word.Split('=', 2)).Select(parts => KeyValuePair.Create(parts[0], parts[^1]))
                .Where(one => one.Key != one.Value));
        _given =
        [
            .. request.Environment.Concat(request.Settings).Concat(arguments.Where(one => !one.Value.StartsWith('-')))
                .Where(one => one.Value.Length >= MinLetters && (SecretName().IsMatch(one.Key) || RandomLetters().IsMatch(one.Value)))
                .Select(one => one.Value).OrderByDescending(value => value.Length),
        ];
    }

    public string Mask(string text)
    {
        text = _given.Aggregate(text, (masked, secret) => masked.Replace(secret, Masked, StringComparison.Ordinal));
        return AfterItsName().Replace(ConnectionString().Replace(text, Masked), Masked);
    }

    [GeneratedRegex($"{Names}|_key$", RegexOptions.IgnoreCase)]
    private static partial Regex SecretName();

    [GeneratedRegex(@"^(?=.*\d)(?=.*[a-zA-Z])[\w+=.-]{24,}$")]
    private static partial Regex RandomLetters();

    [GeneratedRegex(
        @"\b(host|server|data source|endpoint|defaultendpointsprotocol)=[^;\r\n""']*(; ?[\w ]+=[^;\s""']*)+;?", RegexOptions.IgnoreCase)]
    private static partial Regex ConnectionString();

    /// <summary>A value after a secret's name, the password in a URL, the token of a header, or a JSON Web Token.</summary>
    [GeneratedRegex(
        $@"(?<=(?<!cancellation)({Names})\w*""?(=| = ""|: ?""))[^\s""';,&]+|(?<=://[^/\s:@]+:)[^/\s@]+(?=@)"
        + @"|(?<=\b(bearer|authorization: basic) )[\w.~+/=-]{8,}|\beyJ[\w-]+\.[\w-]+\.[\w-]*",
        RegexOptions.IgnoreCase)]
    private static partial Regex AfterItsName();
}
