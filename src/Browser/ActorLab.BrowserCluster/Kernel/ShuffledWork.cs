using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Work that is ready, in an order that a seed draws. A thread pool promises no order, so each of these is one that real threads may take.
/// Some seeds prefer the newest work, which lets a long chain of messages overtake a short one.
/// </summary>
internal sealed class ShuffledWork(long seed)
{
    private static readonly double[] SharesOfNewest = [0, 0.5, 0.9];

    private readonly double _shareOfNewest = SharesOfNewest[seed % SharesOfNewest.Length];
    private Dice _dice = new((ulong)seed);

    public List<Work> Ready { get; init; } = [];

    /// <returns>Null if no work is ready.</returns>
    public Work? Take()
    {
        if (Ready.Count == 0)
        {
            return null;
        }

        var place = _dice.Chance(_shareOfNewest) ? Ready.Count - 1 : (int)_dice.Below(Ready.Count);
        var work = Ready[place];
        Ready[place] = Ready[^1];
        Ready.RemoveAt(Ready.Count - 1);
        return work;
    }
}
