using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>Which messages a command of the palette <c>message</c> means. A part that is null matches all.</summary>
/// <param name="Type">The name of a class.</param>
/// <param name="From">A node.</param>
/// <param name="To">A node.</param>
public sealed record HopPattern(string? Type, string? From, string? To)
{
    public bool Matches(Hop hop) => (Type is null || Type.Equals(hop.Message.Type, StringComparison.OrdinalIgnoreCase))
        && (From ?? hop.From.Node) == hop.From.Node && (To ?? hop.To.Node) == hop.To.Node;

    /// <summary>Whether it matches all that another one matches.</summary>
    public bool Covers(HopPattern other) =>
        (Type ?? other.Type) == other.Type && (From ?? other.From) == other.From && (To ?? other.To) == other.To;

    public override string ToString() => $"{Type}{(From is null ? "" : $" --from {From}")}{(To is null ? "" : $" --to {To}")}".Trim();
}

/// <summary>What Akka permits the network and the journal to do to a message, as commands.</summary>
public static class MessageMoves
{
    /// <summary>Whether Akka keeps the order of the two: they go from one actor to one other. Each Ask is a receiver of its own.</summary>
    public static bool AreInOrder(Hop one, Hop other) =>
        (one.From.Id, one.To.Node, one.To.Path, one.Answers) == (other.From.Id, other.To.Node, other.To.Path, other.Answers);

    /// <summary>A command names a message by what it is, so that it still finds it after the code was edited.</summary>
    public static MessageMove[] Of(RemoteHop remote, ActorsState state)
    {
        var hop = remote.Hop;
        var type = hop.Message.Type;
        var pattern = new HopPattern(
            type != "" && type.All(letter => char.IsLetterOrDigit(letter) || letter == '_') ? type : null, hop.From.Node, hop.To.Node);
        var earlier = state.Remote.TakeWhile(other => other.Hop.Id != hop.Id).ToList();
        var drop = new MessageMove("Drop", LineOf("drop", _ => true));
        if (!remote.IsHeld)
        {
            return [new("Hold", LineOf("hold", other => !other.IsHeld)), drop];
        }

        var isFirst = !earlier.Exists(other => other.IsHeld && AreInOrder(other.Hop, hop));
        return isFirst ? [new("Release", LineOf("release", other => other.IsHeld)), drop] : [drop];

        string LineOf(string verb, Func<RemoteHop, bool> counts) =>
            earlier.Count(other => counts(other) && pattern.Matches(other.Hop)) is > 0 and var skipped
                ? $"message {verb} {pattern} --skip {skipped}"
                : $"message {verb} {pattern}";
    }

    public static MessageMove[] OfWrite(Hop write)
    {
        var id = $"'{write.PersistenceId!.Replace("'", "'\"'\"'", StringComparison.Ordinal)}'";
        return [new("Fail this write", $"message fail-write --of {id}"), new("Delay this write", $"message delay-write 2s --of {id}")];
    }
}
