using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>A decision to mark members as down.</summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="By">The node that decided.</param>
/// <param name="Downed">The nodes that it ends.</param>
/// <param name="Sentence">Who decided what, and why, without a full stop.</param>
internal sealed record Decision(long At, string By, IReadOnlyList<string> Downed, string Sentence);

/// <summary>
/// Akka's downing providers publish no event for their decisions, so they are read from its log.
/// Stories tell these decisions, but no verdict rests on them.
/// </summary>
internal static partial class ResolverWords
{
    /// <param name="node">Whose log.</param>
    /// <param name="at">The time of the line.</param>
    /// <param name="line">Any line of it.</param>
    /// <param name="nameOf">The node with a remoting port.</param>
    /// <returns>Null for a line that is no decision.</returns>
    public static Decision? Read(string node, long at, string line, Func<string, string> nameOf)
    {
        if (Decides().Match(line) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        List<string> downed = [.. Port().Matches(parts["downed"].Value).Select(port => nameOf(port.Groups[1].Value)).Order()];
        var (names, count) = (string.Join(", ", downed), $"{parts["unreachable"]} of {parts["members"]} members");
        return new Decision(at, node, downed, parts["decision"].Value switch
        {
            "" => $"{node} downs {names} by auto-down, whatever the other side does",
            "DownUnreachable" => $"{node} cannot reach {count}; its own side stays, so it downs {names}",
            "DownReachable" => $"{node} cannot reach {count}; its own side gives way, so it downs {names}",
            "DownAll" => $"{node} finds no side safe to keep, so it downs all: {names}",
            _ => $"{node} finds members that some can reach and others cannot, so it downs {names}",
        });
    }

    [GeneratedRegex(@"SBR took decision (?:[\w.]+\.)?(?<decision>\w+) and is downing \[(?<downed>[^\]]*)\][^\[]*"
        + @"\[(?<unreachable>\d+)\] unreachable of \[(?<members>\d+)\]|is auto-downing unreachable node \[(?<downed>[^\]]*)\]")]
    private static partial Regex Decides();

    [GeneratedRegex(@"@[\d.]+:(\d+)")]
    private static partial Regex Port();
}
