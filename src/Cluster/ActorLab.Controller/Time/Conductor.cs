using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Asks a node to move the held time of a scenario.</summary>
/// <exception cref="NodeSilent">It did not.</exception>
public delegate Task<TimeView> MoveTime(string node, string scenario, TimeCall call, CancellationToken stopped);

/// <summary>
/// Takes a scenario from event to event on its real nodes, as the simulator does in memory. A turn takes none of the scenario's time, so
/// the roles cannot tell how slowly they are played. One caller at a time.
/// </summary>
/// <param name="scenario">Its name.</param>
/// <param name="nodes">The lab's processes.</param>
/// <param name="faults">The faults in force.</param>
/// <param name="move">Asks a node.</param>
/// <param name="happened">Told of each step.</param>
public sealed class Conductor(
    string scenario, Func<IReadOnlyList<NodeInfo>> nodes, Func<FaultPlan> faults, MoveTime move, Action<SlowStep> happened)
{
    /// <summary>Users who never stop asking must not keep one look from ending.</summary>
    private const int MaxRounds = 8;

    private static readonly TimeSpan ShardingLimit = TimeSpan.FromMilliseconds(500);

    private readonly HashSet<NodeId> _answering = [];
    private long _steps;

    public Timetable Table { get; } = new(Random.Shared);

    /// <summary>The scenario's time, in microseconds since the Unix epoch; 0 before <see cref="Begin"/>.</summary>
    public long Now { get; private set; }

    /// <summary>Null if nothing waits at a node that can act.</summary>
    public NextEvent? Next => Table.Next(node => _answering.Contains(node) && LifeOf(node) == NodeLife.Running);

    /// <summary>Each node stopped its clock at another moment. Time goes on from the latest, so that no clock goes back.</summary>
    public async Task Begin(long earliest, CancellationToken stopped)
    {
        var views = await Task.WhenAll(Running.Select(node => Ask(node, new TimeCall(0), stopped))).ConfigureAwait(false);
        Now = views.Select(view => view?.Shows ?? 0).Append(earliest).Max();
        await Look(stopped).ConfigureAwait(false);
    }

    /// <summary>Lets time pass in which nothing is due.</summary>
    public void PassTo(long time) => Now = Math.Max(Now, time);

    /// <summary>Lets in users' operations, and learns of nodes that have ended or started.</summary>
    public Task Look(CancellationToken stopped)
    {
        foreach (var node in nodes().Where(node => node.Life is not (NodeLife.Running or NodeLife.Paused or NodeLife.Unreachable)))
        {
            Table.See(new NodeId(node.Name), [], [], Now);
        }

        return Exchange(Running.ToDictionary(node => node, _ => new TimeCall(Now)), stopped);
    }

    /// <summary>Goes to the time of an event, and lets it happen.</summary>
    public Task Take(NextEvent next, CancellationToken stopped)
    {
        PassTo(next.Due);
        if (next.Flight is { } flight)
        {
            return Do(MoveKind.Deliver, flight, stopped);
        }

        var call = new TimeCall(Now, new TimeMove(MoveKind.Expire, next.Timer!.Role, Timer: next.Timer.Name));
        return Exchange(new() { [Address.Parse(next.Timer.Role).Node] = call }, stopped);
    }

    /// <summary>Does something to a message now. If its link was cut on its way, it cannot be delivered.</summary>
    public Task Do(MoveKind kind, Flight flight, CancellationToken stopped)
    {
        var (message, isCut) = (flight.Message, kind == MoveKind.Deliver && faults().IsCut(flight.From, flight.To));
        if (kind != MoveKind.Deliver || isCut)
        {
            var fate = isCut ? "is lost: its link is cut" : kind == MoveKind.Drop ? "is dropped" : "is duplicated";
            Tell(new ToldTurn(message.To, $"{message.Name} from {flight.From} to {flight.To} {fate}", "", "", null));
        }

        if (kind != MoveKind.Duplicate)
        {
            Table.Remove(flight);
        }

        return Exchange(
            new() { [flight.To] = new TimeCall(Now, new TimeMove(isCut ? MoveKind.Drop : kind, message.To, message.Key)) }, stopped);
    }

    public NodeLife LifeOf(NodeId node) => nodes().FirstOrDefault(one => one.Name == node.Name)?.Life ?? NodeLife.Stopped;

    private IEnumerable<NodeId> Running => nodes().Where(node => node.Life == NodeLife.Running).Select(node => new NodeId(node.Name));

    /// <summary>Asks these nodes, and then the receivers of what they sent, until every message is at its gate.</summary>
    private async Task Exchange(Dictionary<NodeId, TimeCall> calls, CancellationToken stopped)
    {
        var due = Table.Arrivals + await Chase(calls, stopped).ConfigureAwait(false);

        // Only Akka knows where an entity lives, and how long its journal takes. So all nodes are asked until these messages are somewhere.
        for (var began = Stopwatch.GetTimestamp(); Table.Arrivals < due && Stopwatch.GetElapsedTime(began) < ShardingLimit;)
        {
            await Task.Delay(ShardingLimit / 50, stopped).ConfigureAwait(false);
            due += await Chase(Running.ToDictionary(node => node, _ => new TimeCall(Now)), stopped).ConfigureAwait(false);
        }
    }

    /// <returns>How many arrivals the turns lead to, if any of their messages went to sharding; else 0.</returns>
    private async Task<int> Chase(Dictionary<NodeId, TimeCall> calls, CancellationToken stopped)
    {
        var (direct, sharded) = (0, 0);
        for (var round = 0; calls.Count > 0 && round < MaxRounds; round++)
        {
            var views = await Task.WhenAll(calls.Select(call => Ask(call.Key, call.Value, stopped))).ConfigureAwait(false);
            var ways = views.SelectMany(view => view?.Sent ?? []).ToLookup(message => NodeOf(message.To) == Address.Outside.Node);
            var sent = ways[false].Select(WithFate).ToList();
            (direct, sharded) = (direct + sent.Count(message => message.LostTo is null), sharded + ways[true].Count());
            sent.ForEach(message => Table.Announce(message, Now));
            foreach (var (node, view) in calls.Keys.Zip(views))
            {
                See(node, view);
            }

            var arrived = views.SelectMany(view => view?.Held ?? []).Select(message => message.Key).ToHashSet();
            calls = sent.Where(message => message.LostTo is null && !arrived.Contains(message.Key)).GroupBy(message => NodeOf(message.To))
                .Where(some => LifeOf(some.Key) == NodeLife.Running)
                .ToDictionary(some => some.Key, some => new TimeCall(Now, Awaited: [.. some.Select(message => message.Key)]));
        }

        return sharded == 0 ? 0 : direct + sharded;
    }

    private void See(NodeId node, TimeView? view)
    {
        // A node that refuses a move is left alone until the next look, or the same move would be tried for ever.
        _ = view is { Refusal: null } ? _answering.Add(node) : _answering.Remove(node);
        if (view is not null)
        {
            Table.See(node, view.Held, view.Timers, Now);
            foreach (var turn in view.Turns)
            {
                Tell(turn);
            }
        }
    }

    private void Tell(ToldTurn turn) => happened(new SlowStep(++_steps, Now, turn));

    private SlowMessage WithFate(SlowMessage message) => NodeOf(message.To) is var to && LifeOf(to) is NodeLife.Running or NodeLife.Paused
        ? message
        : message with { LostTo = message.LostTo ?? $"{to} is down" };

    private static NodeId NodeOf(string role) => MessageKey.AddressOf(role).Node;

    /// <summary>Null if the node does not answer. A node that is paused or killed meanwhile is not waited for.</summary>
    private async Task<TimeView?> Ask(NodeId node, TimeCall call, CancellationToken stopped)
    {
        using var left = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var asking = move(node.Name, scenario, call, left.Token);
        while (!asking.IsCompleted && LifeOf(node) == NodeLife.Running)
        {
            await ((Task)asking).WaitAsync(TimeSpan.FromMilliseconds(200), CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await left.CancelAsync().ConfigureAwait(false);
        await ((Task)asking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopped.ThrowIfCancellationRequested();
        return asking.IsCanceled || asking.Exception?.InnerException is NodeSilent ? null : await asking.ConfigureAwait(false);
    }
}
