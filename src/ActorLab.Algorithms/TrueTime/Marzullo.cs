using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>Marzullo's fault-tolerant intersection of intervals.</summary>
public static class Marzullo
{
    /// <summary>
    /// True time lies in every honest vote, so in all but <paramref name="maxWrong"/> of them. The result spans all such points. Taking
    /// only the point with the most votes would let a slightly wrong master narrow the interval to a part that misses true time.
    /// </summary>
    /// <returns>Null if there are too few votes, or too few of them agree.</returns>
    public static ClockInterval? Agree(IReadOnlyList<ClockInterval> votes, int maxWrong)
    {
        var needed = votes.Count - maxWrong;
        var points = votes.SelectMany(vote => Seq.Of(vote.Earliest, vote.Latest))
            .Where(point => votes.Count(vote => vote.Earliest <= point && point <= vote.Latest) >= needed).ToList();
        return needed > 0 && points.Count > 0 ? new ClockInterval(points.Min(), points.Max()) : null;
    }
}
