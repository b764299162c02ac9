namespace ActorLab.Core;

/// <summary>The two parameters that an operation must have to be <see cref="OperationKind.IsBalanced"/>. The lab fills them in.</summary>
public static class Balanced
{
    public static readonly OperationParameter Request = new("request", "its id in the logs; random when left out", RequestNotes.MaxIdLength, Optional: true);

    public static readonly OperationParameter Retry = new("retry", "treat it as a second attempt", 5, Optional: true, Flag: true);

    /// <summary>Returns the request id from an operation's arguments; null if there is none.</summary>
    /// <exception cref="FormatException">The id is empty, too long, or has characters other than letters, digits and hyphens.</exception>
    public static string? RequestOf(Map<string, string> given) => given.Find(Request.Name) is var id && (id is null || RequestNotes.IsId(id))
        ? id
        : throw new FormatException($"A request id has 1 to {RequestNotes.MaxIdLength} letters, digits and hyphens, unlike \"{id}\".");

    public static bool IsRetry(Map<string, string> given) => given.Find(Retry.Name) == "true";
}
