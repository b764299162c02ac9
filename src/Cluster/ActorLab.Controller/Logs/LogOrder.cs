using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Merges the logs of nodes. Vector clocks put causes before their effects; timestamps only decide between concurrent lines.</summary>
internal sealed class LogOrder
{
    private readonly List<Queue<Entry>> _nodes = [];
    private readonly Dictionary<(string Start, int Role), Queue<Entry>> _roles = [];

    private LogOrder(IEnumerable<LogLine> lines)
    {
        foreach (var entries in lines.GroupBy(line => line.Node, line => new Entry(line), (_, same) => same.ToList()))
        {
            // If a clock was set back, what it stamped before that must not hold up all later lines of its node.
            for (var i = entries.Count - 2; i >= 0; i--)
            {
                entries[i].At = Math.Min(entries[i].At, entries[i + 1].At);
            }

            _nodes.Add(new Queue<Entry>(entries));
            foreach (var role in entries.Where(entry => entry.Line.Clock is not null).GroupBy(entry => (entry.Line.Clock!.Start, entry.Line.Clock.Role)))
            {
                _roles[role.Key] = new Queue<Entry>(role);
            }
        }
    }

    /// <param name="lines">Each node's in the order in which it wrote them.</param>
    public static List<LogLine> Of(IEnumerable<LogLine> lines)
    {
        var (order, merged) = (new LogOrder(lines), new List<LogLine>());
        while (order.Next() is { } next)
        {
            next.IsTaken = true;
            merged.Add(next.Line);
        }

        return merged;
    }

    private static Entry? HeadOf(Queue<Entry> queue)
    {
        while (queue.TryPeek(out var taken) && taken.IsTaken)
        {
            queue.Dequeue();
        }

        return queue.TryPeek(out var head) ? head : null;
    }

    private Entry? Next()
    {
        var heads = _nodes.Select(HeadOf).OfType<Entry>().OrderBy(head => head.At).ToList();

        // A message that leaves before the disk is written can have its effect logged before its cause, which may block every node.
        // The cause with the smallest vector waits for nothing.
        return heads.Find(head => !CausesOf(head).Any()) ?? heads.SelectMany(CausesOf).MinBy(cause => cause.Line.Clock!.Ticks.Sum(tick => (double)tick));
    }

    /// <summary>The next lines of other roles that must come first.</summary>
    private IEnumerable<Entry> CausesOf(Entry entry)
    {
        for (var role = 0; entry.Line.Clock is { } clock && role < clock.Ticks.Count; role++)
        {
            if (role != clock.Role && _roles.TryGetValue((clock.Start, role), out var queue) && HeadOf(queue) is { } head && head.Line.Clock!.IsKnownTo(clock))
            {
                yield return head;
            }
        }
    }

    private sealed class Entry(LogLine line)
    {
        public LogLine Line => line;

        public long At { get; set; } = line.At;

        public bool IsTaken { get; set; }
    }
}
