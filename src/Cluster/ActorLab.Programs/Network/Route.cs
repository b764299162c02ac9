using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>One direction between two parties. With a seed, its nth message fares the same in every run.</summary>
internal sealed class Route
{
    private readonly Latency _latency;
    private readonly Random _dice;
    private long _lastDue;

    public Route(Party from, Party to, Latency latency, long seed)
    {
        (_latency, Link) = (latency, new Link(new NodeId(from.Name), new NodeId(to.Name)));
        _dice = new Random((int)(uint)Canonical.Fingerprint($"{seed} {Link}"));
        Fates = new LinkFates(Link.From, Link.To);
    }

    public Link Link { get; }

    public LinkFates Fates { get; }

    /// <summary>
    /// When a message arrives, in microseconds. As in Maelstrom, a latency that varies reorders; a rule's delay does not.
    /// </summary>
    public long Due(long now, long delay, bool overtakes)
    {
        var due = now + _latency.Draw(_dice) + delay;
        return overtakes || _latency.Shape != LatencyShape.Constant ? due : _lastDue = Math.Max(_lastDue, due);
    }
}
