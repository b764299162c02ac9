using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

internal static class LamportQueue
{
    /// <summary>The queue with the process's own request, as the paper has it.</summary>
    public static Set<Stamp> Of(LamportDatabase known) => known.Ours is { } ours ? known.Queue.Add(ours) : known.Queue;
}
