using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Reads faults from the formats of traces, which have nothing but a fault's text.</summary>
internal static class FaultText
{
    private static readonly string[] OfNodes = ["Crash", "Restart", "PowerCut", "Pause", "Resume"];

    /// <summary>The links that a node has cut, from <c>cut n1&gt;n2, n2&gt;n1</c> or <c>no cut</c>; null for any other text.</summary>
    public static Set<Link>? CutsOf(string text)
    {
        try
        {
            return text.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries) switch
            {
                ["no", "cut"] => Set<Link>.Empty,
                ["cut", .. var links] => links.Select(Link.Parse).ToSet(),
                _ => null,
            };
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Gives an event of a stored picture what <see cref="PictureEvent.With"/> had told it.</summary>
    public static PictureEvent Restore(PictureEvent stored) => stored.Trace is not { Kind: TraceKind.Fault, Text: var text }
        ? stored
        : stored with
        {
            Flaps = text.StartsWith("flap", StringComparison.OrdinalIgnoreCase),
            IsShownOnNodes = OfNodes.Any(name => text.StartsWith(name, StringComparison.Ordinal)),
        };
}
