using System.Diagnostics;
using System.Net;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using Serilog;

namespace ActorLab.Lab;

/// <summary>
/// Collects the snapshots of a lab's processes, in rounds. Pages and commands share each round, there are at most two a second, and
/// there are none while nobody looks.
/// </summary>
internal sealed class LabInspector(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, FaultPlans faults, ILogger log, CancellationToken ended)
    : IInspectedCluster
{
    /// <summary>A node's first snapshot can exceed the time limit, because its code has yet to be compiled.</summary>
    private const int FailuresUntilSilent = 2;

    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Lingers = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CommandPatience = TimeSpan.FromSeconds(5);

    private readonly AkkaSurvey _akka = new(survey, client);
    private readonly ClusterWatch _watch = new() { ClockOffset = node => -(long)client.ClockOffset(node).TotalMicroseconds };
    private readonly Dictionary<string, Asked> _nodes = [];
    private readonly Lock _gate = new();
    private Task<Round>? _round;
    private Task _watching = Task.CompletedTask;
    private AkkaFrame? _latest;
    private long _roundAt;
    private long _wantedAt;

    /// <summary>Keeps the rounds going for a while. A page calls it for each of its frames.</summary>
    /// <returns>Null until the first round has ended.</returns>
    public AkkaFrame? Watch()
    {
        lock (_gate)
        {
            _wantedAt = Stopwatch.GetTimestamp();
            if (_watching.IsCompleted)
            {
                _watching = KeepWatching();
            }

            return TraceRing.Now - _latest?.Now < CommandPatience.TotalMicroseconds ? _latest : null;
        }
    }

    public async Task<AkkaFrame> Look(CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            var round = await NextRound().WaitAsync(stopped).ConfigureAwait(false);
            if (round.OldestQuestionAt >= began || Stopwatch.GetElapsedTime(began) > CommandPatience)
            {
                return round.Frame;
            }
        }
    }

    /// <inheritdoc cref="ClusterWatch.EventsAfter"/>
    public AkkaEvent[] EventsAfter(long number)
    {
        lock (_gate)
        {
            return _watch.EventsAfter(number);
        }
    }

    public Task<T> Ask<T>(string? node, string question, CancellationToken stopped)
        where T : class => OrFailed(_akka.Ask<T>(node, question, stopped));

    public Task<List<(string Node, T Answer)>> AskAll<T>(OutputWriter c, string question, CancellationToken stopped)
        where T : class => _akka.AskAll<T>(c, question, stopped);

    public async Task<bool> Crash(string node, string path, CancellationToken stopped)
    {
        var route = $"akka/crash?path={Uri.EscapeDataString(path)}";
        var request = client.Ask(survey.Asked(node), HttpMethod.Post, route, new { }, NodeClient.AnswerLimit, stopped);
        var (status, body) = await OrFailed(request).ConfigureAwait(false);
        return status == HttpStatusCode.OK
            ? (bool)body!
            : throw new CommandFailed(NodeClient.SentenceOf(body) ?? $"{node} cannot crash an actor.");
    }

    private static async Task<T> OrFailed<T>(Task<T> request)
    {
        try
        {
            return await request.ConfigureAwait(false);
        }
        catch (NodeSilent silent)
        {
            throw new CommandFailed(silent.Message);
        }
    }

    private async Task KeepWatching()
    {
        try
        {
            while (Stopwatch.GetElapsedTime(Volatile.Read(ref _wantedAt)) < Lingers)
            {
                await NextRound().ConfigureAwait(false);
            }
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            log.Error(e, "The Akka cluster could not be inspected");
        }
    }

    private Task<Round> NextRound()
    {
        lock (_gate)
        {
            if (_round is not { IsCompleted: false })
            {
                _round = Task.Run(TakeRound, ended);
            }

            return _round;
        }
    }

    private async Task<Round> TakeRound()
    {
        var sinceLast = Stopwatch.GetElapsedTime(_roundAt);
        if (sinceLast < Period)
        {
            await Task.Delay(Period - sinceLast, ended).ConfigureAwait(false);
        }

        _roundAt = Stopwatch.GetTimestamp();
        var infos = supervisor.Nodes.ToList();
        await Task.WhenAll(infos.Select(info => AskFor(info, isResumed: sinceLast > Lingers)))
            .WaitAsync(Patience, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        List<NodeSnapshot> fresh = [.. infos.Select(info => _nodes[info.Name].Collect()).OfType<NodeSnapshot>()];
        var oldest = infos.Where(info => info.Life == NodeLife.Running).Select(info => _nodes[info.Name])
            .Where(node => node.Failures < FailuresUntilSilent).Select(node => node.AnsweredQuestionAt).Append(_roundAt).Min();
        lock (_gate)
        {
            var processes = infos.ConvertAll(info => new NodeFrame(info.Name, LifeOf(info)));
            _latest = _watch.Next(TraceRing.Now, processes, fresh, faults.Current);
            return new Round(_latest, oldest);
        }
    }

    /// <summary>A node has one question open at a time, so a slow one holds up no round.</summary>
    private Task AskFor(NodeInfo info, bool isResumed)
    {
        if (!_nodes.TryGetValue(info.Name, out var node) || node.Starts != info.Starts)
        {
            node = _nodes[info.Name] = new Asked(info.Starts);
        }

        if (isResumed)
        {
            node.Answer = null;
            node.Failures = 0;
        }

        if (node.Answer is null && info.Life == NodeLife.Running)
        {
            node.QuestionAt = _roundAt;
            node.Answer = client.Read<NodeSnapshot>(info.Name, $"akka/snapshot?since={_watch.CursorOf(info.Name)}", ended);
        }

        return node.Answer ?? Task.CompletedTask;
    }

    private NodeState LifeOf(NodeInfo info) => (info.Life, _nodes[info.Name]) switch
    {
        (NodeLife.Paused, _) => NodeState.Paused,
        (NodeLife.Running, { Failures: 0 }) when _watch.CursorOf(info.Name) == 0 => NodeState.Running, // the first question is still open
        (NodeLife.Running, { AnsweredQuestionAt: 0 }) when DateTimeOffset.Now - info.Started < TimeSpan.FromMinutes(1) =>
            NodeState.Starting,
        (NodeLife.Running, { AnsweredQuestionAt: > 0, Failures: 0 }) => NodeState.Running,
        (NodeLife.Running or NodeLife.Unreachable, _) => NodeState.Silent,
        _ => NodeState.Down,
    };

    /// <summary>A frame, and when the oldest answer in it was asked for. Silent nodes do not count.</summary>
    private sealed record Round(AkkaFrame Frame, long OldestQuestionAt);

    /// <summary>The questions to one process.</summary>
    private sealed class Asked(int starts)
    {
        public int Starts => starts;

        public Task<NodeSnapshot>? Answer { get; set; }

        public long QuestionAt { get; set; }

        public long AnsweredQuestionAt { get; private set; }

        /// <summary>In a row.</summary>
        public int Failures { get; set; }

        public NodeSnapshot? Collect()
        {
            if (Answer is not { IsCompleted: true } answer)
            {
                return null;
            }

            Answer = null;
            if (!answer.IsCompletedSuccessfully)
            {
                Failures++;
                return null;
            }

            Failures = 0;
            AnsweredQuestionAt = QuestionAt;
            return answer.Result;
        }
    }
}
