using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>Something that a known gap of Akka has caused. The actor is the one that was alive twice, if any was.</summary>
public sealed record MetGap(long At, string Sentence, string? Actor = null);

/// <summary>The judges that need no description, and those of a description's claims. Safe for any thread.</summary>
public sealed class NodeJudges
{
    public const string DownEnds = "Down Nodes End";
    public const string RemovedStay = "Removed Members Stay Out";

    private const int MaxKept = 1_000;

    private static readonly TimeSpan EndsWithin = TimeSpan.FromSeconds(20);

    private static readonly (string Name, string Claim)[] Plain =
    [
        (AgentJudges.AkkasActors, "None of Akka's own actors threw, except to give up on a peer or a store."),
        (AgentJudges.Serialization, "No message, event or snapshot failed to be serialized or read."),
        (AgentJudges.RestartLoops, "No actor failed again and again."),
        (DownEnds, "No node went on after it had seen itself as down."),
        (RemovedStay, "No node saw a member again that it had removed."),
    ];

    private readonly Lock _gate = new();
    private readonly MemberViews _views = new();
    private readonly ShardIdJudge _shardIds = new();
    private readonly FirstSeedJudge _firstSeeds = new();
    private readonly AkkaGaps _gaps;
    private readonly SingleInstanceJudge _instances;
    private readonly Dictionary<string, RunFinding> _broken = [];
    private readonly SortedDictionary<string, bool> _claims = new(StringComparer.Ordinal);
    private readonly List<MetGap> _restarts = [];

    public NodeJudges()
    {
        _gaps = new(_views, new GapObjections(_views, () => IsDisturbed));
        _instances = new() { SuspectGap = _gaps.WhyStillRunning };
    }

    /// <summary>Whether a fault has struck. An actor may then have good reason to fail for a while.</summary>
    public bool IsDisturbed { get; set; }

    public ProgramRequests Requests { get; } = new();

    /// <inheritdoc cref="MemberViews.States"/>
    public IReadOnlyList<string> States => Locked(() => _views.States.ToList());

    /// <inheritdoc cref="MemberViews.EmptiedAt"/>
    public long? EmptiedAt => Locked(() => _views.EmptiedAt);

    /// <inheritdoc cref="SingleInstanceJudge.Caveat"/>
    public string? InstanceCaveat => Locked(() => _instances.Caveat);

    /// <summary>It is not part of <see cref="JudgeCluster"/>, so a run goes on and can show what the mistake leads to.</summary>
    public RunFinding? ShardIdFailure => Locked(() => _shardIds.Failure);

    /// <inheritdoc cref="FirstSeedJudge.Doubt"/>
    public RunFinding? SeedNodeDoubt => Locked(() => _firstSeeds.Doubt);

    /// <summary>The longest <see cref="ClusterSettingsReport.LongestWait"/> of any node so far.</summary>
    public TimeSpan LongestWait => Locked(() => _views.All.Max(view => view.Settings?.LongestWait) ?? TimeSpan.Zero);

    public IReadOnlyList<KnownOverlap> Overlaps => Locked(() => _instances.Excused.ToList());

    /// <summary>What Akka's known gaps have done so far.</summary>
    public IReadOnlyList<MetGap> Gaps => Locked(() => _instances.Excused.Where(one => one.Symptom is not null)
        .DistinctBy(one => one.Cause).Select(one => new MetGap(one.From, $"{one.Cause} {one.Symptom}", one.Actor)).Concat(_restarts)
        .Concat(_views.Returns.Where(_gaps.Explains).Take(1).Select(one => new MetGap(one.At, one.Sentence))).ToList());

    public void Hear(string host, AgentEvent told)
    {
        lock (_gate)
        {
            _views.Hear(host, told);
            _gaps.Hear(host, told);
            _instances.Hear(host, told);
            if (told.Kind == AgentEventKind.Finding || (told.Kind == AgentEventKind.SlowLoop && !IsDisturbed))
            {
                Break(told.Kind == AgentEventKind.Finding ? told.Subject : AgentJudges.RestartLoops, told.At, $"On {host}: {told.Text}");
            }
            else if (told.Kind == AgentEventKind.Claim)
            {
                HearClaim(host, told);
            }
            else if (told.Kind == AgentEventKind.Asked)
            {
                Requests.Hear(host, AskReport.Of(told));
            }
            else if (told.Kind == AgentEventKind.Sharded)
            {
                _shardIds.Hear(host, told);
            }
            else if (told.Kind == AgentEventKind.FirstSeed)
            {
                _firstSeeds.Hear(host, told);
            }
        }
    }

    /// <summary>The same as an event of the kind <see cref="AgentEventKind.Settings"/>, for a host that needs no JSON.</summary>
    public void Hear(string host, ClusterSettingsReport settings) => Locked(() => _views.Of(host).Settings = settings);

    /// <summary>The host's process has ended, and all its events were heard.</summary>
    public void Ended(string host, long at)
    {
        lock (_gate)
        {
            _views.Ended(host, at);
            _instances.Ended(host);
            _shardIds.Ended(host);
        }
    }

    /// <inheritdoc cref="AkkaGaps.TakeStuck"/>
    public List<(string Host, string Cause)> TakeStuck(TimeSpan patience, long now) => Locked(() =>
    {
        var stuck = _gaps.TakeStuck(patience, now);
        _restarts.AddRange(stuck.Select(one => new MetGap(now, one.Cause)));
        return stuck;
    });

    public RunFinding JudgeInstances() => Locked(_instances.Judge);

    public Seq<RunFinding> JudgeCluster(long now) => Locked<Seq<RunFinding>>(() =>
    {
        var running = _views.All.Where(view => view is { EndedAt: null, EndingAt: null, OwnStatus: "Down" or "Removed" });
        if (running.FirstOrDefault(view => view.Uptime - view.ChangedAt > EndsWithin) is { } down)
        {
            Break(DownEnds, now, $"{down.Host} has been {down.OwnStatus} for {EndsWithin.TotalSeconds} s, and does not shut down.");
        }

        if (_views.Returns.Find(one => !_gaps.Explains(one)) is { } returned)
        {
            Break(RemovedStay, returned.At, returned.Sentence);
        }

        // To have seen nothing wrong is no evidence, so these hold only as facts about the nodes.
        var plain = Plain.Select(one => _broken.GetValueOrDefault(one.Name) ?? new(one.Name, Basis.Nodes, VerdictKind.Holds, one.Claim));
        return [_instances.Judge(), .. plain];
    });

    /// <param name="declared">The claims of the description. Actors may make others.</param>
    public Seq<RunFinding> JudgeClaims(IEnumerable<string> declared) => Locked<Seq<RunFinding>>(() =>
    [
        .. declared.Union(_claims.Keys).Select(name => _broken.GetValueOrDefault(name) ?? (_claims.GetValueOrDefault(name)
            ? new RunFinding(name, Basis.Actors, VerdictKind.Holds, "It was true.")
            : new RunFinding(name, Basis.Actors, VerdictKind.NotJudged, "It was never seen to be true."))),
    ]);

    /// <summary>Claims that are broken have room of their own, so that many others cannot hide one.</summary>
    private void HearClaim(string host, AgentEvent told)
    {
        var isTrue = told.Text == bool.TrueString;
        var isBroken = !isTrue && told.Subject.StartsWith(AgentJudges.Always, StringComparison.Ordinal);
        if (_claims.Count >= (isBroken ? 2 * MaxKept : MaxKept))
        {
            return;
        }

        _claims[told.Subject] = isTrue || _claims.GetValueOrDefault(told.Subject);
        if (isBroken)
        {
            Break(told.Subject, told.At, $"It was false on {host}.");
        }
    }

    private void Break(string judge, long at, string sentence) =>
        _broken.TryAdd(judge, new(judge, Basis.Actors, VerdictKind.Violated, sentence) { At = at });

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
