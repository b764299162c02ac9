using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Programs;

/// <summary>A user's program on the nodes of <c>lab up</c>. Its workload is the lab's one scenario.</summary>
public sealed class LivePrograms(UserProgram program, ProgramWorkload workload, Latency latency) : IPipedNodes
{
    public const string RealTimers =
        "The programs' own timers keep real time and cannot be slowed: only messages between nodes wait.";

    /// <summary>How soon a request notices that its node has ended.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    private DataFolder _folder = null!;
    private Supervisor _supervisor = null!;
    private ScenarioBoard _board = null!;
    private FaultPlans _faults = null!;
    private LabTime _time = null!;

    public ProgramWorkload Workload => workload;

    public string Name => workload.Options.Name;

    public ScenarioPlan Plan { get; private set; } = null!;

    public ProgramCluster Cluster { get; private set; } = null!;

    public NodeDiaries Diaries { get; private set; } = null!;

    public Traffic Traffic { get; private set; } = null!;

    public HeldMessages Held { get; private set; } = null!;

    public ProgramLoad Load { get; private set; } = null!;

    /// <summary>The console command for a request that a program for this workload understands.</summary>
    public string FirstCommand(string node) => $"{Name} send {node} '" + Name switch
    {
        "echo" => """{"type":"echo","echo":"hello"}""",
        "unique-ids" => """{"type":"generate"}""",
        "broadcast" => """{"type":"broadcast","message":7}""",
        "g-set" => """{"type":"add","element":7}""",
        "lin-kv" => """{"type":"write","key":1,"value":7}""",
        "txn-list-append" => """{"type":"txn","txn":[["append",1,7],["r",1,null]]}""",
        "txn-rw-register" => """{"type":"txn","txn":[["w",1,7],["r",1,null]]}""",
        "kafka" => """{"type":"send","key":"1","msg":7}""",
        _ => """{"type":"read"}""",
    } + "'";

    /// <summary>Called once, before any node starts.</summary>
    /// <exception cref="BadInput">The lab's folder cannot be used.</exception>
    public void Join(
        DataFolder folder, Supervisor supervisor, NodeSurvey survey, ScenarioBoard board, FaultPlans faults, LabTime time, ILogger log)
    {
        var folders = Path.Combine(folder.Root, LabFiles.Application);
        var keys = new FreshKeys(folders);
        _folder = folder;
        _supervisor = supervisor;
        _board = board;
        _faults = faults;
        _time = time;
        Plan = board.Announce(Name);
        Diaries = new NodeDiaries(folder, supervisor);
        Cluster = new ProgramCluster(program, workload, latency)
        {
            FolderOf = node => Path.Combine(folders, node),
            LogOf = folder.NodeOutput,
            Logged = Diaries.Log,
        };
        Cluster.Noted += Diaries.Note;
        Traffic = new Traffic(Cluster.Router);
        Held = new HeldMessages(Cluster.Router, Diaries.Note);
        supervisor.Ended += (node, _) => Held.Lose(node);
        Load = new ProgramLoad(supervisor, survey, faults, time, log, this, keys);
    }

    public Task<INodeProcess> Start(string node, Action<int, long> ended)
    {
        // Plans go only to nodes that run, and none may have run when these were made.
        Obey(_faults.Current);
        Obey(_board.Current);
        Diaries.Begin(node);
        return Cluster.Start(node, ended);
    }

    /// <summary>Starts the nodes, and waits until all have answered <c>init</c>.</summary>
    /// <param name="without">The nodes that stay stopped.</param>
    /// <param name="tell">Gets each mishap once they have, those of the start included.</param>
    /// <param name="stopped">Nobody waits any more.</param>
    /// <exception cref="BadInput">One has not.</exception>
    public async Task Launch(IEnumerable<string> without, Action<Mishap> tell, CancellationToken stopped)
    {
        var wanted = _supervisor.Names.Except(without).ToList();
        foreach (var node in wanted)
        {
            stopped.ThrowIfCancellationRequested();
            await _supervisor.Start(node).ConfigureAwait(false);
        }

        await foreach (var one in Task.WhenEach(wanted.Select(WhyNotReady)).WithCancellation(stopped).ConfigureAwait(false))
        {
            if (await one.ConfigureAwait(false) is { } why)
            {
                throw new BadInput(why);
            }
        }

        Diaries.Noted += tell;
        wanted.SelectMany(Diaries.MishapsOf).ToList().ForEach(tell);
    }

    /// <summary>Waits for the start of a node's last process.</summary>
    /// <returns>Null if it has answered <c>init</c>.</returns>
    public async Task<string?> WhyNotReady(string node)
    {
        if (await Cluster.Ready(node).ConfigureAwait(false))
        {
            return null;
        }

        var (info, mishaps) = (_supervisor[node], Diaries.MishapsOf(node).Select(mishap => mishap.Sentence));
        var exit = $"{node} exited before it was ready ({info.LastEnd}){NodeProcess.ReasonIn(_supervisor.LastLines(node))}";
        var sentences = info.LastEnd is null ? mishaps.Reverse() : mishaps.Prepend(exit);
        return $"{string.Concat(sentences.Select(one => one.TrimEnd('.')).Select(one => one.EndsWith('?') ? $"{one} " : $"{one}. "))}"
            + $"Its standard error is in {_folder.NodeOutput(node)}.";
    }

    /// <summary>A node's last mishap, unless it was in an earlier process and long ago; null for none.</summary>
    public string? TroubleOf(string node) =>
        Diaries.LastMishapOf(node) is { } last && DateTimeOffset.UnixEpoch.AddMicroseconds(last.At) is var at
        && !(at < _supervisor[node].Started && DateTimeOffset.Now - at > TimeSpan.FromMinutes(1))
            ? $"{at.ToLocalTime():HH:mm:ss} {SafeText.Escape(last.Sentence)}"
            : null;

    /// <param name="name">As a user wrote it; null if it was left out.</param>
    /// <exception cref="BadInput">It is not the workload's.</exception>
    public ScenarioPlan PlanOf(string? name) =>
        name is null || name == Name ? Plan : throw new BadInput(Suggest.Unknown("scenario", name, [Name]));

    public bool IsReady(string node) => Cluster.IsReady(node);

    public IReadOnlyList<LinkStatus> Links(string node) =>
    [
        .. _supervisor.Nodes.Where(peer => peer.Name != node).Select(peer => new LinkStatus(
            peer.Name, null, peer.Life == NodeLife.Running && !_faults.Current.IsCut(new NodeId(peer.Name), new NodeId(node)))),
    ];

    public LinkFaultStatus LinkFaults(string node) => new(
        _faults.Current.Version,
        [
            .. Cluster.Router.RuleCounts.Where(one => one.Link.From.Name == node)
                .Select(one => new RuleCount(one.Count.Rule, one.Link.To.Name, one.Count.Seen, one.Count.Hit)),
        ],
        [], 0);

    public long Obey(FaultPlan plan)
    {
        Cluster.Router.Obey(plan);
        return plan.Version;
    }

    public long Obey(ScenarioPlans plans)
    {
        Held.Set(plans.Version, plans.TimeOf(Plan).IsHeld);
        return plans.Version;
    }

    public Task<TimeView> MoveTime(string node, TimeCall call, CancellationToken stopped) =>
        Held.Move(node, call.Move, isPaused: _time.Of(Plan)?.State.Slow is null, stopped);

    /// <summary>A client's request, which the page lists. While time is held, its answer is waited for beyond the limit.</summary>
    /// <exception cref="NodeSilent">The node is down, or did not answer.</exception>
    public async Task<JsonObject> Call(string client, Party to, JsonObject body, TimeSpan limit, CancellationToken stopped)
    {
        var isNode = to.Kind == PartyKind.Node;
        var (began, starts) = (Stopwatch.GetTimestamp(), isNode ? _supervisor[to.Name].Starts : 0);
        bool IsThere() => !isNode || (IsReady(to.Name) && _supervisor[to.Name].Starts == starts);
        if (!IsThere())
        {
            throw new NodeSilent($"{to} is down, or has not answered init.") { NeverAsked = true };
        }

        using var givenUp = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var call = Cluster.Clients.Call(client, to, body, Timeout.InfiniteTimeSpan, givenUp.Token);
        for (var left = limit; !call.IsCompleted && left > TimeSpan.Zero && IsThere();)
        {
            await ((Task)call).WaitAsync(left < Tick ? left : Tick, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stopped.ThrowIfCancellationRequested();
            left = _time.Of(Plan) is null ? left - Tick : limit;
        }

        if (!call.IsCompleted)
        {
            await givenUp.CancelAsync().ConfigureAwait(false);
            var why = IsThere() ? $"{to} did not answer within {Durations.Format(limit)}." : $"{to} ended before it answered.";
            Traffic.Ended(to, body, new OperationResult(Outcome.Unknown, null, why), began);
            throw new NodeSilent(why);
        }

        var answer = await call.ConfigureAwait(false);
        var outcome = ErrorAnswer.Of(answer) is not { } error ? Outcome.Ok : error.IsDefinite ? Outcome.Failed : Outcome.Unknown;
        Traffic.Ended(to, body, new OperationResult(outcome, answer, ""), began);
        return answer;
    }

    /// <summary>After the supervisor has ended the nodes.</summary>
    public async ValueTask DisposeAsync()
    {
        await Load.DisposeAsync().ConfigureAwait(false);
        Cluster.Dispose();
        Diaries.Dispose();
    }
}
