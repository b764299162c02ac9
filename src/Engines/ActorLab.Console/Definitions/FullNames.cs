namespace ActorLab.Console;

/// <summary>
/// Stored data has <c>paxos</c> for two algorithms: for Multi-Paxos on a cluster, where the other is <c>decree</c>, and for single-decree
/// Paxos everywhere else. So help and lists show their full names, which are aliases.
/// </summary>
public static class FullNames
{
    public const string MultiPaxos = "multi-paxos";
    public const string SingleDecreePaxos = "single-decree-paxos";

    /// <summary>Replaces the first word of a name, a mutant's name or a command with its full name, if that is among its aliases.</summary>
    public static string Of(string text, IEnumerable<string>? aliases) =>
        aliases?.FirstOrDefault(alias => alias is MultiPaxos or SingleDecreePaxos) is { } full && text.Length > 0
            ? full + text[FirstWord(text).Length..]
            : text;

    public static string FirstWord(string text) => text.Split(':', ' ')[0];
}
