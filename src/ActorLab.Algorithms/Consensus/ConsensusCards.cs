using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Consensus;

/// <summary>The card of a process that has nothing to show but its input and its decision.</summary>
internal static class ConsensusCards
{
    public static ActorCard? Of(object state) => state is IConsensusState { Disk: var disk }
        ? new(("input", Cards.OrNothing(disk.Input)), ("decided", Cards.OrNothing(disk.Decided)))
        {
            Face = FaceOf(disk.Input, disk.Decided),
        }
        : null;

    /// <summary>A process is outlined in the colour of the value that it prefers, and filled once it has decided.</summary>
    public static Box FaceOf(object? preferred, object? decided) =>
        decided is null ? Cards.FaceOf(preferred, isFinal: false) : Cards.FaceOf(decided);
}
