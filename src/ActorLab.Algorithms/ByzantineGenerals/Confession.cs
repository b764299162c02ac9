using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>The notes by which stories, diagrams and the live page recognise a traitor's lies. No general reads them.</summary>
internal static class Confession
{
    public static void NoteLie(this Turn<GeneralsMessage> turn, NodeId victim) => turn.NoteLie(Council.AddressOf(victim));

    public static void NoteSilence(this Turn<GeneralsMessage> turn, NodeId victim, RelayPath path) =>
        turn.NoteSilence($"{victim} on the path {path}");
}
