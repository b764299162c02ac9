using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Puts a call into words, with its arguments and its end, and without its secrets.</summary>
internal static class CallWords
{
    private const int MaxLetters = 110;

    /// <summary>A call that took less is not said to have taken time.</summary>
    private static readonly TimeSpan Noticeable = TimeSpan.FromMilliseconds(500);

    /// <summary>The names of these types say nothing to someone who has only seen their methods.</summary>
    private static readonly string[] Unnamed =
    [
        "IDatabase", "IDatabaseAsync", "HttpClientJsonExtensions", "EntityFrameworkQueryableExtensions",
        "RelationalDatabaseFacadeExtensions", "Stream", "FileStream", "TextWriter", "StreamWriter",
    ];

    /// <summary>What has happened, as a clause without its subject.</summary>
    public static string Of(Act act) => act.Call is { } call ? Of(act.Text, call) : act.Text;

    /// <summary>Such as <c>calls StringGetAsync("hits-1") [Redis GET] -> 8</c>.</summary>
    /// <param name="name">The method that is called, or the request.</param>
    /// <param name="call">Its values.</param>
    public static string Of(string name, CallValues call)
    {
        // Which value belongs to a key such as "password" is not known, so all are masked.
        var isAboutSecret = SecretSpellings.Mentions($"{name} {call.Target}") || call.Arguments.Any(one => IsTextAboutSecret(one.Text));
        var arguments = string.Join(", ", call.Arguments.Where(one => !call.IsEntry || one.Text is not null).Select(one =>
            (call.IsEntry ? $"{one.Name} = " : one.NeedsName && one.Name.Length > 0 ? $"{one.Name}: " : "")
            + (one.Text is null ? "…" : Shown(one.Text, isAboutSecret || SecretSpellings.Mentions(one.Name)))));
        var target = call.Target is null ? "" : $" on {Shown(call.Target, isAboutSecret)}";
        var commands = call.Commands.Count == 0 ? "" : $" [Redis {string.Join(", ", call.Commands)}]";
        return call.IsEntry ? $"begins{(arguments.Length == 0 ? "" : " with ")}{arguments}"
            : call.IsRequest ? $"{(call.IsRetry ? "retries" : "sends")} {Shown(name, isSecret: false)}{EndOf(call, isAboutSecret: false)}"
            : $"calls {NameOf(name)}({arguments}){target}{commands}{EndOf(call, isAboutSecret)}";
    }

    /// <summary>What stands after the line; null if there is nothing to say.</summary>
    public static string? RemarkOn(CallValues call) => call switch
    {
        { IsDropped: true } => "the code does not await it",
        { Took: { } took } when took >= Noticeable => $"it takes {took.TotalSeconds:0.0} s",
        _ => null,
    };

    public static bool HasGoneWrong(CallValues call) => call.End?.Invoke() is CallOutcome.Failed or CallOutcome.Open;

    private static string NameOf(string callee) => callee.Split('.') switch
    {
        ["IActorContext", var method] => $"Context.{method}",
        ["CacheExtensions", var method] => $"IMemoryCache.{method}",
        ["DistributedCacheExtensions", var method] => $"IDistributedCache.{method}",
        [var type, var method] when Unnamed.Contains(type) => method,
        _ => callee,
    };

    /// <summary>The fields of an object have been masked by their names.</summary>
    private static bool IsTextAboutSecret(string? value) => value is ['"' or '[', ..] && SecretSpellings.Mentions(value);

    private static string Shown(string value, bool isSecret) => value is "null" or "True" or "False" ? value.ToLowerInvariant()
        : isSecret ? Secrets.Masked
        : Secrets.Shorten(value.ReplaceLineEndings(" "), MaxLetters);

    private static string EndOf(CallValues call, bool isAboutSecret) => call.End?.Invoke() switch
    {
        CallOutcome.Returned { Value: { } value } => $" -> {Shown(value, isAboutSecret || IsTextAboutSecret(value))}",
        CallOutcome.Failed failed => $" -> fails with {Shown(failed.Exception, isSecret: false)}",
        CallOutcome.Open => " -> no answer",
        _ => "",
    };
}
