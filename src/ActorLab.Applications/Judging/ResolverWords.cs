namespace ActorLab.Applications;

/// <summary>A decision to mark members as down.</summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="By">The node that decided.</param>
/// <param name="Downed">The nodes that it ends.</param>
/// <param name="Sentence">Who decided what, and why, without a full stop.</param>
internal sealed record Decision(long At, string By, IReadOnlyList<string> Downed, string Sentence)
{
    /// <summary>The resolver's name for it, such as <c>DownUnreachable</c>; empty for auto-down.</summary>
    public string Name { get; init; } = "";
}

/// <summary>
/// Akka's downing providers publish no event for their decisions, so they are read from its log.
/// Stories tell these decisions, but no verdict rests on them.
/// </summary>
internal static class ResolverWords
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

        // Akka counts a member that is already Down as unreachable, but not as a member.
        var lost = int.TryParse(Between(line, ", [", "] unreachable of"), out var unreachable) ? unreachable : int.MaxValue;
        var count = int.TryParse(Between(line, "unreachable of [", "]"), out var all) && lost < all ? $"{lost} of {all} members" : "others";
        var sentence = name switch
        {
            "" => $"{node} downs {names} by auto-down, whatever the other side does",
            "DownUnreachable" => $"{node} cannot reach {count}; its own side stays, so it downs {names}",
            "DownReachable" => $"{node} cannot reach {count}; its own side gives way, so it downs {names}",
            "DownAll" => $"{node} finds no side safe to keep, so it downs all: {names}",
            _ => $"{node} finds members that some can reach and others cannot, so it downs {names}",
        };
        return new Decision(at, node, downed, sentence) { Name = name };
    }

    /// <summary>The rule behind a decision, as a sentence; empty if the strategy is unknown.</summary>
    public static string Reason(string strategy, string? role, string decision)
    {
        var members = role is null ? "members" : $"members of the role {role}";
        return (strategy, decision) switch
        {
            ("down-all", _) => "The strategy down-all never keeps a side.",
            ("lease-majority", _) => "The strategy lease-majority keeps the side that gets the lease.",
            (_, "DownIndirectlyConnected") => "The resolver downs both ends of a broken link, because it cannot tell which is at fault.",
            ("static-quorum", "DownAll") => "The strategy static-quorum keeps no side if there are enough members for two quorums.",
            (_, "DownAll") when role is not null =>
                $"The resolver keeps no side if no member has the role {role}, or if it cannot be sure that the other side would give way.",
            (_, "DownAll") => "The resolver keeps no side if it cannot be sure that the other side would give way.",
            ("keep-majority", _) => $"The strategy keep-majority keeps the side with more {members}; the lowest address breaks a tie.",
            ("static-quorum", _) => $"The strategy static-quorum keeps a side that has at least quorum-size {members}.",
            ("keep-oldest", _) => $"The strategy keep-oldest keeps the side with the oldest of the {members}, "
                + "unless that one is alone against several and down-if-alone is on.",
            _ => "",
        };
    }

    /// <summary>The first text between two marks. A regular expression would be slow to start in a browser.</summary>
    public static string? Between(string line, string before, string after)
    {
        var start = line.IndexOf(before, StringComparison.Ordinal);
        var end = start < 0 ? -1 : line.IndexOf(after, start + before.Length, StringComparison.Ordinal);
        return end < 0 ? null : line[(start + before.Length)..end];
    }
}
