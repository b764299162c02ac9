using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>Protocol B of the paper: the steps of protocol A with higher thresholds, for N > 5t processes of which t may lie.</summary>
public class ByzantineProcess(Seq<Address> processes, int t, Seq<int> inputs) : BenOrProcess(processes, t, [0, 1], inputs)
{
    /// <summary>Two such majorities share a loyal process, so all loyal D-messages of a round have the same value.</summary>
    protected override bool IsMajority(int reports) => 2 * reports > N + T;

    protected override IEnumerable<int> Counting(IEnumerable<int> dMessages) =>
        dMessages.GroupBy(value => value).OrderByDescending(same => same.Count()).Take(1).SelectMany(same => same);

    /// <summary>One of t + 1 is loyal.</summary>
    protected override bool SetsValue(int dMessages) => dMessages > T;

    /// <summary>Even if t of these are lies and another process misses t more, it still sees t + 1 and takes the value.</summary>
    protected override bool IsDecisive(int dMessages) => 2 * dMessages > N + T;
}
