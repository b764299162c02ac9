using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>What a name says about its value.</summary>
public enum Secrecy
{
    None,

    /// <summary>Such as <c>key</c> or <c>tokens</c>: a value that reads like words or like a number is harmless.</summary>
    Possible,

    /// <summary>Such as <c>api-key</c>: any text is a secret, and so is a long number.</summary>
    Key,

    /// <summary>Such as <c>password</c> or <c>pin</c>: a number of four digits is a secret too.</summary>
    Password,
}

/// <summary>The last word of a name says what its value is: <c>db-password</c> is one, and <c>password-file</c> is not.</summary>
public static partial class SecretNames
{
    private const RegexOptions Spaced = RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    private const string Password = @"(\w*(passw(or)?d|passphrase|passcode|secret|credential)s?|pwd?|psw|pin|otp|pepper|dsn"
        + "|(admin|root|user|db|require|master)?pass)";

    private const string Key = @"((api|access|account|private|signing|secret|licen[cs]e|subscription|encryption|master|client|auth|shared"
        + @"|jwt|hmac|aes|app|security|bearer|refresh)\ ?(key|token)s?)";

    /// <summary>The words that make a key or a token one of data.</summary>
    private const string OfData = "(partition|shard|routing|cache|entity|row|sort|primary|foreign|idempotency|hash|durable|section"
        + @"|public(\ key)?|cancellation|stopping|fencing|continuation|page|lease|lock|max|min)";

    /// <summary>The words that say something about a secret.</summary>
    private const string About = "(name|user(name)?|login|id|header|path|file|dir|folder|url|uri|endpoint|host|port|type|kind|mode|class"
        + "|provider|scheme|format|algorithm|hasher|policy|pattern|regex|prefix|length|len|size|count|limit|max|min|attempt|retries"
        + "|iteration|timeout|lifetime|ttl|expiry|expiration|interval|age|day|hour|minute|second|m|enabled|required|issuer|audience"
        + "|prompt|label|message|error|hint|title|subject|field|column|variable|env|setting|section|store|vault|source|region|version)s?";

    /// <param name="name">A variable, a switch, an identifier, or the whole path of a setting.</param>
    public static Secrecy Of(string name)
    {
        if (!Hint().IsMatch(name))
        {
            return Secrecy.None;
        }

        // Words are divided by a blank, and sections by a blank, a dot and a blank.
        var words = string.Join(' ', Word().Matches(name).Select(word => char.IsLetter(word.Value[0]) ? word.Value : "."));
        words = Filler().Replace(words.ToLowerInvariant(), "");
        return IsOfTypes().IsMatch(words) ? Secrecy.None
            : EndsWithPassword().IsMatch(words) ? Secrecy.Password
            : IsHarmless().IsMatch(words) ? Secrecy.None
            : IsKey().IsMatch(words) || name.EndsWith("_KEY", StringComparison.Ordinal) ? Secrecy.Key
            : HasSecretWord().IsMatch(words) ? (name.Any(char.IsLower) ? Secrecy.Possible : Secrecy.Key)
            : MayBeKey().IsMatch(words) ? Secrecy.Possible
            : Secrecy.None;
    }

    /// <summary>Whether a program that has printed this waits for a secret.</summary>
    public static bool IsAskedBy(string prompt) => Prompt().IsMatch(prompt);

    [GeneratedRegex("pass|secret|credential|pw|psw|pin|otp|pepper|dsn|key|token|salt|auth|pat", RegexOptions.IgnoreCase)]
    private static partial Regex Hint();

    [GeneratedRegex("[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[.:]|__")]
    private static partial Regex Word();

    [GeneratedRegex(@"(\ (\.|value|hash|base|b|json|pem|hex|string|text|raw|bytes|list|prod|production|dev|test|live|old|new))+$")]
    private static partial Regex Filler();

    [GeneratedRegex($@"\b{Password}$", Spaced)]
    private static partial Regex EndsWithPassword();

    [GeneratedRegex($@"\b{About}$ | \b{OfData}\ (\.\ )?(key|token)s?$", Spaced)]
    private static partial Regex IsHarmless();

    [GeneratedRegex(
        $"""
        \b{Key}$ | token$ | passw(or)?d\ (for|of)\b [^.]*$                           # ApiKey, PasswordOfAnn
        | \b(api|jwt|auth|signing|encryption|licen[cs]e)\ \.\ keys?$                 # Jwt:Key
        | \b(passwords|secrets|credentials|{Key}(?<=s))\ \.                          # any value in such a section
        """,
        Spaced)]
    private static partial Regex IsKey();

    /// <summary>Such as <c>DB_PASSWORD_EU</c>, but also <c>passwordService</c>.</summary>
    [GeneratedRegex($@"(\b{Key} | passw(or)?d | \bsecret\b) [^.]*$", Spaced)]
    private static partial Regex HasSecretWord();

    /// <summary>In these sections, a key is the name of a type or an actor, such as <c>Shop.ChangePassword</c>.</summary>
    [GeneratedRegex(@"\b(serializers|serialization bindings|serialization identifiers|actor \. deployment|(log|minimum) level) \. ")]
    private static partial Regex IsOfTypes();

    [GeneratedRegex(@"\b(\w*keys?|salt|auth|authorization|pat)$ | \btokens?\b", Spaced)]
    private static partial Regex MayBeKey();

    [GeneratedRegex(
        $"""
        \b({Password} | {Key} | token | pass\ (word|phrase) | (one-time|verification|security|access|2fa|mfa)\ code | connection\ string
        | passwort | kennwort | mot\ de\ passe | contraseña | senha | wachtwoord | пароль)\b | _(password|token|key)\b | 密码
        | ^\W*((enter|your|the)\ )*key\W*$
        """,
        Spaced | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Prompt();
}
