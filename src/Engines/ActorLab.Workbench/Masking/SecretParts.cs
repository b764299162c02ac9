using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>Decides what is secret in one named value: all of it, the password in a connection string or a URL, or nothing.</summary>
public static partial class SecretParts
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const RegexOptions Spaced = RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    /// <inheritdoc cref="In"/>
    public static List<string> Of(string name, string value, bool byLooksToo = true) =>
        [.. In(name, value, byLooksToo).Select(place => value[place.Start..place.End]).Distinct()];

    /// <param name="name">Such as <c>STRIPE_KEY</c>.</param>
    /// <param name="value">Its value.</param>
    /// <param name="byLooksToo">Whether a long and random value counts under any name.</param>
    public static List<(int Start, int End)> In(string name, string value, bool byLooksToo = true)
    {
        if (HasNoSecret(value))
        {
            return [];
        }

        if (IsConnection(value) && InConnection(value) is [_, ..] passwords)
        {
            return passwords;
        }

        if (IsWhole(SecretNames.Of(name), value) || (byLooksToo && LooksRandom(value)))
        {
            return Path.IsPathFullyQualified(value) && Path.Exists(value) ? [] : [(0, value.Length)];
        }

        if (byLooksToo && UserAndPassword().Match(value) is { Success: true } pair)
        {
            return [PlaceOf(pair.Groups["value"])];
        }

        var isHook = name.Contains("hook", StringComparison.OrdinalIgnoreCase);
        return [.. InProse(value), .. byLooksToo || isHook ? InAddresses(value, isHook) : []];
    }

    /// <summary>In a sentence such as "Invalid token: expired", a plain word after a colon is no secret.</summary>
    public static IEnumerable<(int Start, int End)> InProse(string text) =>
        from place in SecretSpellings.In(text)
        let value = text[place.Start..place.End]
        where !HasNoSecret(value) && !(text.AsSpan(0, place.Start).EndsWith(": ") && IsPlain(value))
        select place;

    /// <summary>Whether it is a switch, a duration, a placeholder, or has been masked before.</summary>
    public static bool HasNoSecret(string value) => NoSecret().IsMatch(value);

    public static bool IsConnection(string value) => Connection().IsMatch(value);

    /// <summary>Whether it reads like words, such as <c>orders.created</c> or <c>account-7</c>.</summary>
    public static bool IsPlain(string value) => PlainWords().IsMatch(value) && !MixedWithNumber().IsMatch(value);

    private static bool IsWhole(Secrecy secrecy, string value) => secrecy switch
    {
        Secrecy.None => false,
        _ when value.All(char.IsAsciiDigit) => value.Length >= secrecy switch { Secrecy.Password => 4, Secrecy.Key => 6, _ => 12 },
        Secrecy.Possible => value.Length >= 6 && !IsPlain(value) && !value.Contains(' ')
            && !value.Contains("://", StringComparison.Ordinal),
        _ => true,
    };

    private static bool LooksRandom(string value) => RandomLetters().IsMatch(value) && !PlainWords().IsMatch(value);

    private static List<(int Start, int End)> InConnection(string value) =>
    [
        .. from pair in Pair().Matches(value)
           let part = pair.Groups["value"]
           from place in SecretNames.Of(pair.Groups["name"].Value) >= Secrecy.Key && !HasNoSecret(part.Value)
               ? [(Start: 0, End: part.Length)]
               : InProse(part.Value)
           select (part.Index + place.Start, part.Index + place.End),
    ];

    /// <summary>A webhook's address is its secret, and so is a random name in any other.</summary>
    private static IEnumerable<(int Start, int End)> InAddresses(string text, bool isHook) =>
        from address in Address().Matches(text)
        from part in address.Groups["part"].Captures
        let isOfHook = isHook || address.Value.Contains("hook", StringComparison.OrdinalIgnoreCase)
        let isKey = text.AsSpan(0, part.Index).EndsWith("key=") || text.AsSpan(0, part.Index).EndsWith("code=")
        where LooksRandom(part.Value) || ((isOfHook || isKey) && part.Length >= 12 && !IsPlain(part.Value))
        select PlaceOf(part);

    private static (int Start, int End) PlaceOf(Capture found) => (found.Index, found.Index + found.Length);

    [GeneratedRegex(
        """
        ^(true|false|on|off|yes|no|null|none | \d{0,3} | [\d.]+\ ?(ms|[smhd]|(milli)?seconds?|minutes?|hours?|days?|[kmg]i?b)
        | \d\d:\d\d:\d\d | \s+ | \$?\{+[\w.:?@-]*\}+ | \$\(\w+\) | %\w+% | <[\w\ -]+> | \uFFFC+ | \*{3}\d* | masked(-\d+)?)\z
        """,
        AnyCase | Spaced)]
    private static partial Regex NoSecret();

    [GeneratedRegex(@"^(?=.*\d)(?=.*[a-zA-Z])([\w+.-]{24,}=*|[\w+/]{22,}==?)\z")]
    private static partial Regex RandomLetters();

    [GeneratedRegex(@"^[-_.:/*\s]*((?>[a-z]{1,14}([A-Z][a-z]{2,14})*\d?|([A-Z][a-z]{1,14})+\d?|[A-Z]{1,12}\d?|\d{1,4})"
        + @"([-_.:/*,!?\s]+|\z))*\z")]
    private static partial Regex PlainWords();

    /// <summary>Such as <c>Blue-Kettle-4711</c> or <c>BlueKettleRiver</c>, which people choose as passwords.</summary>
    [GeneratedRegex(@"^(?=.*[A-Z])(?=.*[a-z]).*\d\d|^([A-Z][a-z]+){3,}\z")]
    private static partial Regex MixedWithNumber();

    [GeneratedRegex(@"^\s*[\w ]+=[^\n]*;\s*[\w ]+=[^\n]*\z")]
    private static partial Regex Connection();

    [GeneratedRegex(
        """(?<=^|;) \s* (?<name>[\w\ ]+?) \s*=\s* ("(?<value>([^"]|"")*)" | '(?<value>([^']|'')*)' | (?<value>[^;]*[^;\s]))""", Spaced)]
    private static partial Regex Pair();

    [GeneratedRegex(@"\b(https?|wss?):// ((?<part>[\w-]+)@)? [^/?\s""]+ ([/?=&:]+ (?<part>[\w.~%+-]+))*", Spaced)]
    private static partial Regex Address();

    /// <summary>Ports and versions follow a colon too. So a password must stand before a host, or look like one.</summary>
    [GeneratedRegex(
        $$"""
        ^(?!mailto:|sips?:) [\w.-]* : (?<value>[^\s/]+) @ (tcp\()? [\w.-]+ (:\d+)? \)? (/\S*)? \z   # bob:x@db:5432/shop
        | ^[a-z][\w.@-]+ : (?=\S*{{SecretSpellings.Name}} | [a-z]{2}\S*[\d!$%&*?\#] | \d{6}) (?<value>[^\s/:,;=@.-]{6,}) \z   # bob:hunter2
        | (?-i:^[a-z][\w.@-]+ : (?<value>([A-Z][a-z]+){3,})) \z   # bob:BlueKettleRiver
        """,
        AnyCase | Spaced)]
    private static partial Regex UserAndPassword();
}
