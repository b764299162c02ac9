namespace ActorLab.Inspection;

/// <summary>A decision to mark members as down.</summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="By">The node that decided.</param>
/// <param name="Downed">The nodes that it ends.</param>
/// <param name="Sentence">Who decided what, and why, without a full stop.</param>
public sealed record Decision(long At, string By, IReadOnlyList<string> Downed, string Sentence)
{
    /// <summary>The resolver's name for it, such as <c>DownUnreachable</c>; empty for auto-down.</summary>
    public string Name { get; init; } = "";
}

/// <summary>
/// Akka's downing providers publish no event for their decisions, so they are read from its log.
/// Stories tell these decisions, but no verdict rests on them.
/// </summary>
public static class ResolverWords
{
    /// <param name="node">Whose log.</param>
    /// <param name="at">The time of the line.</param>
    /// <param name="line">Any line of it.</param>
    /// <param name="nameOf">The node with a remoting port.</param>
    /// <returns>Null for a line that is no decision.</returns>
    public static Decision? Read(string node, long at, string line, Func<string, string> nameOf) =>
        ReadByAddress(node, at, line, address => nameOf(address[(address.LastIndexOf(':') + 1)..]));

    /// <summary>The same, for a caller that names a node by its whole address.</summary>
    public static Decision? ReadByAddress(string node, long at, string line, Func<string, string> nameOf)
    {
        var name = Between(line, "SBR took decision ", " ")?.Split('.')[^1] ?? "";
        if (Between(line, name.Length > 0 ? " and is downing [" : "is auto-downing unreachable node [", "]") is not { } addresses)
        {
            return null;
        }

        List<string> downed = [.. addresses.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(nameOf).Order()];
        var names = string.Join(", ", downed);
        var sentence = name switch
        {
            "" => $"{node} downs {names} by auto-down, whatever the other side does",
            "DownUnreachable" => $"{node} cannot reach {names}; its own side stays, so it downs {names}",
            "DownReachable" => $"{node} cannot reach all members; its own side gives way, so it downs {names}",
            "DownAll" => $"{node} finds no side safe to keep, so it downs all: {names}",
            "AcquireLeaseAndDownUnreachable" => $"{node} cannot reach {names}; its side got the lease, so it downs {names}",
            "AcquireLeaseAndDownIndirectlyConnected" =>
                $"{node} takes some members for indirectly connected; it got the lease, so it downs {names}",
            "ReverseDownIndirectlyConnected" =>
                $"{node} takes some members for indirectly connected; it did not get the lease, so it downs {names}",
            "DownIndirectlyConnected" => $"{node} takes some members for indirectly connected, so it downs {names}",
            _ => $"{node} downs {names}",
        };
        return new Decision(at, node, downed, sentence) { Name = name };
    }

    /// <summary>The first text between two marks. A regular expression would be slow to start in a browser.</summary>
    public static string? Between(string line, string before, string after)
    {
        var start = line.IndexOf(before, StringComparison.Ordinal);
        var end = start < 0 ? -1 : line.IndexOf(after, start + before.Length, StringComparison.Ordinal);
        return end < 0 ? null : line[(start + before.Length)..end];
    }
}
