using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>
/// Keeps causal order across rounds of reading. Nodes are read at slightly different moments, so a round can have an effect and miss
/// its cause. The cause was written first, though, so the next round has it: each line is held back for one round.
/// </summary>
public sealed class LogFollower
{
    private List<LogLine> _held = [];

    /// <summary>Takes the lines of a new round, and returns those of the last round together with their causes.</summary>
    public List<LogLine> Next(IEnumerable<LogLine> round)
    {
        var newest = _held.Select(line => line.Clock).OfType<LogClock>().GroupBy(clock => (clock.Start, clock.Role), (_, same) => same.Last()).ToList();
        var lines = round.Index().ToList();
        var lastCause = lines.Where(one => one.Item.Clock is { } clock && newest.Exists(clock.IsKnownTo))
            .GroupBy(one => one.Item.Node).ToDictionary(node => node.Key, node => node.Last().Index);

        // A line of the process has no clock, and goes along with the causes that its node wrote after it.
        var isCause = lines.ToLookup(
            one => one.Item.Clock is { } clock ? newest.Exists(clock.IsKnownTo) : one.Index < lastCause.GetValueOrDefault(one.Item.Node), one => one.Item);
        var ready = LogOrder.Of(_held.Concat(isCause[true]));
        _held = [.. isCause[false]];
        return ready;
    }
}
