using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>Recognises secrets in a text that has no structure, such as a log line or a comment.</summary>
public static partial class SecretSpellings
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    public const string Name = @"(passw(or)?d|pass(phrase|code)|(?<![a-z])(pass|pwd?|psw)(?![a-z])|(?-i:(?<=[a-z])P(ass|wd)(?![a-z]))"
        + @"|secret(?!ar)|(?<!cancellation_?|stopping|publickey)token|credentials?|(?-i:_KEY\b)"
        + @"|(api|access|account|private|signing|secret|license|subscription|encryption|master|client|auth|shared)[-_\x20]?key)";

    /// <summary>Such as <c>PasswordHash</c>.</summary>
    private const string LongName = Name + @"(?>\w*)(?<!exception)";

    /// <summary>A cut may have taken the closing quote.</summary>
    private const string Quoted =
        """[@$]*(\\"(?<value>((?!\\")[^\r\n])+)|(?<quote>["'])(?<value>(\\.|\k<quote>{2}(?=\w)|(?!\k<quote>).)+))""";

    /// <summary>A fencing token is a small number, and a number of tokens may be any.</summary>
    private const string NotPlain = @"(?!(\d{1,3}|(?<=tokens\W+)\d+|null|true|false)(?![^\s,;)}]))";

    /// <summary>The places of values that stand after a secret's name, or have the form of a well-known kind of secret.</summary>
    public static IEnumerable<(int Start, int End)> In(string text) =>
        AfterItsName().Matches(text).Select(match => PlaceOf(match.Groups["value"])).Concat(WellKnownIn(text));

    /// <summary>The places of secrets that need no name, such as the password in a URL.</summary>
    public static IEnumerable<(int Start, int End)> WellKnownIn(string text) =>
        WellKnown().Matches(text).Select(match => PlaceOf(match.Groups["value"]));

    /// <summary>The places of whole connection strings.</summary>
    public static IEnumerable<(int Start, int End)> ConnectionsIn(string text) => ConnectionString().Matches(text).Select(PlaceOf);

    /// <summary>Whether a text has a secret's name in it.</summary>
    public static bool Mentions(string text) => AnyName().IsMatch(text);

    private static (int, int) PlaceOf(Group found) => (found.Index, found.Index + found.Length);

    [GeneratedRegex(Name, AnyCase)]
    private static partial Regex AnyName();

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
        | {{LongName}} ([\ \t]+=[\ \t]* | =[\ \t]+) {{NotPlain}}                         # Login { Password = x }, but no code
            (?<value>[^\s"'(;$@=>][^,;(}\r\n]*?) (?=,|\ [}(]|\r?$)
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
