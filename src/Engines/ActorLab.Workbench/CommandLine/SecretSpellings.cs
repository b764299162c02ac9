using System.Text.RegularExpressions;

namespace ActorLab.Lab;

/// <summary>Recognises secrets by their names and their looks.</summary>
internal static partial class SecretSpellings
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private const string Name = @"(passw(or)?d|pass(phrase|code)|(?<![a-z])(pass|pwd?|psw)(?![a-z])|(?-i:(?<=[a-z])P(ass|wd)(?![a-z]))"
        + @"|secret(?!ar)|(?<!cancellation_?|stopping)token|credentials?|(?-i:_KEY\b)"
        + @"|(api|access|account|private|signing|secret|license|subscription|encryption|master|client|auth|shared)[-_\x20]?key)";

    /// <summary>Such as <c>PasswordHash</c>.</summary>
    private const string LongName = Name + @"(?>\w*)(?<!exception)";

    /// <summary>A cut may have taken the closing quote.</summary>
    private const string Quoted =
        """[@$]*(\\"(?<value>((?!\\")[^\r\n])+)|(?<quote>["'])(?<value>(\\.|\k<quote>{2}(?=\w)|(?!\k<quote>).)+))""";

    /// <summary>A fencing token is a small number.</summary>
    private const string NotPlain = @"(?!(\d{1,3}|null|true|false)(?![^\s,;)}]))";

    /// <summary>The places of values that stand after a secret's name, or have the form of a well-known kind of secret.</summary>
    public static IEnumerable<(int Start, int End)> In(string text) =>
        AfterItsName().Matches(text).Concat(WellKnown().Matches(text)).Select(match => PlaceOf(match.Groups["value"]));

    /// <summary>The places of whole connection strings.</summary>
    public static IEnumerable<(int Start, int End)> ConnectionsIn(string text) => ConnectionString().Matches(text).Select(PlaceOf);

    /// <summary>Whether a text has a secret's name in it.</summary>
    public static bool Mentions(string text) => AnyName().IsMatch(text);

    /// <summary>The secret parts of a variable, a setting or an argument: all of it, the password in it, or nothing.</summary>
    /// <param name="name">Such as <c>STRIPE_KEY</c>.</param>
    /// <param name="value">Its value.</param>
    /// <param name="byLooksToo">Whether a long and random value counts under any name.</param>
    public static List<string> PartsOf(string name, string value, bool byLooksToo = true)
    {
        if (NoSecret().IsMatch(value) || (Path.IsPathFullyQualified(value) && Path.Exists(value)))
        {
            return [];
        }

        if (NameOfSetting().IsMatch(name) || (byLooksToo && RandomLetters().IsMatch(value)))
        {
            return [value];
        }

        if (byLooksToo && UserAndPassword().Match(value) is { Success: true } pair)
        {
            return [pair.Groups["value"].Value];
        }

        var ofAddress = byLooksToo && value.StartsWith("http", StringComparison.Ordinal) ? value.Split('/', '?', '=', '&', '@') : [];
        return
        [
            .. In($"{value};").Select(place => value[place.Start..Math.Min(place.End, value.Length)]).Where(part => part.Length > 0),
            .. ofAddress.Where(part => !part.Contains('.') && RandomLetters().IsMatch(part)),
        ];
    }

    private static (int, int) PlaceOf(Group found) => (found.Index, found.Index + found.Length);

    [GeneratedRegex(Name, AnyCase)]
    private static partial Regex AnyName();

    [GeneratedRegex(
        $"({Name}|(^|[_:.-])(key|salt|auth|pat|pin|dsn|authorization)|(?-i:[a-z]Key)|(admin|root|user|db|require|master)pass)"
        + @"(s|_?(hash|value|base64|b64|json|pem|hex))?[_\d]*$|passw|secret(?!ar)",
        AnyCase)]
    private static partial Regex NameOfSetting();

    [GeneratedRegex(@"^(true|false|\d{0,3}(ms|[smhd])?|\d\d:\d\d:\d\d)\z", AnyCase)]
    private static partial Regex NoSecret();

    [GeneratedRegex(@"^(?=.*\d)(?=.*[a-zA-Z])([\w+.-]{24,}=*|[\w+/]{22,}==?)\z")]
    private static partial Regex RandomLetters();

    /// <summary>Ports and versions follow a colon too. So a password must stand before a host, or look like one.</summary>
    [GeneratedRegex(
        $$"""
        ^(?!mailto:|sips?:) [\w.-]* : (?<value>[^\s/]+) @ (tcp\()? [\w.-]+ (:\d+)? \)? (/\S*)? \z   # bob:x@db:5432/shop
        | ^[a-z][\w.@-]+ : (?=\S*{{Name}} | [a-z]{2}\S*[\d!$%&*?\#] | \d{6}) (?<value>[^\s/:,;=@.-]{6,}) \z   # bob:hunter2
        | (?-i:^[a-z][\w.@-]+ : (?<value>([A-Z][a-z]+){3,})) \z   # bob:BlueKettleRiver
        """,
        AnyCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex UserAndPassword();

    [GeneratedRegex(@"\b(host|server|data source|endpoint|defaultendpointsprotocol)=[^;\r\n""']*(; ?[\w ]+=[^;\s""']*)+;?", AnyCase)]
    private static partial Regex ConnectionString();

    [GeneratedRegex(
        $$"""
        {{LongName}} [\\"'\]]* \ * ([!=]?= | [:=]>? | :=) \ * {{Quoted}}                 # ["Password"] = "x", "token": "x", pwd='x'
        | {{LongName}} " (,\ * | \ value=) {{Quoted}}                                    # Add("X-Api-Key", "x"), key="pwd" value="x"
        | passw(or)?d \ + (?=') {{Quoted}}                                               # alter role app password 'x'
        | (?<=[?&][\w.-]*) {{LongName}} = (?<value>[^\s"'&]+)                            # /a?access_token=x&page=2
        | (?<=;\ ?) {{LongName}} = (?<value>[^;\r\n"']+) (?=;)                           # Host=db;Password=x y;
        | {{LongName}} = (?![=>]) {{NotPlain}} (?<value>((?!,(\s|\w+=))[^\s"';])+)       # DB_PASS=x
        | {{LongName}} \ =\  {{NotPlain}} (?<value>[^\s"'(;$@][^,;(}\r\n]*?) (?=,|\ [}(]|\r?$)   # Login { Password = x }, but no code
        | {{Name}} :\ * {{NotPlain}} (?<value>(?>[^\s"';,]+)) (?!\ \{)                   # Password: x
        | (?<=--[\w-]*) {{LongName}} '?\ '? (--arg=)? (?<value>[^\s'-][^\s']*)           # --password x
        | (?<=<\w*) {{LongName}} > (?<value>[^<\r\n]+) </                                # <Password>x</Password>
        """,
        AnyCase | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex AfterItsName();

    [GeneratedRegex(
        """
        ://[^/\s:@]*: ((?<value>[^/\s]+) @ | (?<value>[^\d/\s][^/\s]*?) \.\.\.)          # the password in a URL
        | ://[^/\s:@]*: (?!\d+[/?]) (?<value>[^/\s@"']+/[^\s@"']*) @                     # the same, with a slash
        | \bbearer\  (?<value>[\w.~+/=-]{8,})
        | \bauthorization ["'\]]* \ ?[:=,]\ ?"? ([a-z]+\ )? (?<value>[\w.~+/=-]{8,})
        | \bcookie:\  (?<value>[^\r\n"]+)
        | [?&;]sig= (?<value>[^\s"'&]+)
        | -----BEGIN[A-Z\ ]*\ KEY----- (?<value>((?!-----END)[\s\w+/=\\"]){8,})
        | (?-i:\b(?<value>eyJ[\w-]{8,}(\.[\w-]+)* | ([sr]k_(live|test)_|sk-|gh[pousr]_|github_pat_|glpat-|xox[abp]-|AIza)[\w-]{12,}
            | A[KS]IA[A-Z\d]{12,}))
        """,
        AnyCase | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex WellKnown();
}
