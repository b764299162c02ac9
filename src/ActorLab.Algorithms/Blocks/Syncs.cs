using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>Nodes compare their chains on a timer, for ever. The checker needs a bound on that.</summary>
internal static class Syncs
{
    public const string TimerName = "sync";

    public static readonly ScenarioParameter Bound = new("syncs", "the checker stops beyond this many periodic comparisons of chains", 0, 0, 100);

    public static readonly Observer<int> Count = new("syncs", 0, (count, turn) => turn.Input is Input.Expire { Timer.Name: TimerName } ? count + 1 : count);
}
