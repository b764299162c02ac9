using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Turns the nodes' snapshots into frames. It asks nobody and reads no clock, so any host can drive it. Not thread-safe.</summary>
public sealed class ClusterWatch
{
    /// <summary>Hosts take snapshots twice a second.</summary>
    public const long StaleAfterMicros = 2_000_000;

    private const int MaxEntitySteps = 8;

    private readonly Dictionary<string, Watched> _nodes = [];
    private readonly Chronicle _chronicle = new();
    private readonly EventWords _words;
    private readonly SingletonTracker _singletons = new();
    private AkkaFrame? _last;

    public ClusterWatch() => _words = new EventWords(_chronicle);

    /// <summary>The microseconds to add to a node's time, if the host knows them. Otherwise they are estimated.</summary>
    public Func<string, long>? ClockOffset { get; init; }

    /// <summary>How many lines Akka has logged on all nodes.</summary>
    public long LineCount => _chronicle.LineCount;

    /// <summary>The argument of this node's next <see cref="AkkaView.Snapshot"/>.</summary>
    public long CursorOf(string node) => _nodes.GetValueOrDefault(node)?.Cursor ?? 0;

    /// <summary>More than a frame has room for, the oldest first.</summary>
    public AkkaEvent[] EventsAfter(long number) => _chronicle.After(number);

    /// <inheritdoc cref="Chronicle.LinesAfter"/>
    public AkkaLogLine[] LinesAfter(long count) => _chronicle.LinesAfter(count);

    /// <param name="now">In microseconds, from any origin. The nodes' times are converted to this clock.</param>
    /// <param name="processes">All nodes, also those that are down.</param>
    /// <param name="fresh">The snapshots taken since the last call. A last one of a node that is down now still gives its news.</param>
    /// <param name="faults">Those in force. Akka has no state that tells of a slow journal or link.</param>
    public AkkaFrame Next(long now, IReadOnlyList<NodeFrame> processes, IReadOnlyList<NodeSnapshot> fresh, FaultPlan faults)
    {
        var heard = new List<Heard>();
        var steps = new List<EntityStep>();
        foreach (var snapshot in fresh)
        {
            Take(now, snapshot, heard, steps);
        }

        heard.Sort((a, b) => a.At == b.At ? a.Event.Number.CompareTo(b.Event.Number) : a.At.CompareTo(b.At));
        _words.Tell(heard);
        var nodes = new AkkaNode[processes.Count];
        for (var i = 0; i < nodes.Length; i++)
        {
            nodes[i] = NodeOf(now, processes[i]);
        }

        var singletons = Views.Reuse(_last?.Singletons, _singletons.Next(now, nodes, heard));
        var explanation = Views.Reuse(_last?.Explanation, ClusterExplanation.Of(now, nodes, singletons, faults));
        var entities = _last?.Entities ?? [];
        if (steps.Count > 0)
        {
            steps.Reverse();
            entities = [.. steps.Concat(entities).OrderByDescending(step => step.At).Take(MaxEntitySteps)];
        }

        return _last = new AkkaFrame(now, nodes, singletons, explanation, _chronicle.LatestEvents, _chronicle.LatestLines, entities);
    }

    private void Take(long now, NodeSnapshot snapshot, List<Heard> heard, List<EntityStep> steps)
    {
        var process = snapshot.Node.Split('.')[0]; // the second actor system of n1 is called n1.2
        if (!_nodes.TryGetValue(process, out var node) || node.Uid != snapshot.Uid)
        {
            node = _nodes[process] = new Watched(snapshot.Uid);
        }

        // The quickest answer so far says most about the difference between the two clocks.
        node.Offset = ClockOffset?.Invoke(process) ?? Math.Min(node.Offset, now - snapshot.At);
        node.View = snapshot with { At = snapshot.At + node.Offset, News = null };
        _words.LearnNames(snapshot.Gossip);
        if (snapshot.News is { } news && news.Cursor != node.Cursor)
        {
            heard.AddRange(news.Events.Where(told => told.Number > node.Cursor)
                .Select(told => new Heard(told.At + node.Offset, snapshot.Node, told)));
            steps.AddRange(news.Entities.Select(step => step with { At = step.At + node.Offset }));
            node.Cursor = news.Cursor;
        }
    }

    private AkkaNode NodeOf(long now, NodeFrame process)
    {
        var node = _nodes.GetValueOrDefault(process.Name);
        if (process.Life == NodeState.Down || (process.Life == NodeState.Starting && node?.View?.At <= _last?.Now))
        {
            node?.View = null;
        }

        var isStale = process.Life is NodeState.Paused or NodeState.Silent || now - node?.View?.At > StaleAfterMicros;
        return new AkkaNode(process.Name, process.Life, isStale, node?.View);
    }

    /// <summary>One incarnation of a node.</summary>
    private sealed class Watched(long uid)
    {
        public long Uid => uid;

        public long Cursor { get; set; }

        public long Offset { get; set; } = long.MaxValue;

        public NodeSnapshot? View { get; set; }
    }
}

/// <summary>An event, with its time on the frame's clock, and the node that reported it.</summary>
internal sealed record Heard(long At, string Node, NodeEvent Event);
