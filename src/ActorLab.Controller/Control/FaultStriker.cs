using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Nodes that a fault plan can be played on.</summary>
internal interface IFaultTarget
{
    /// <summary>Starts, kills or pauses a node, cuts links, and so on.</summary>
    /// <exception cref="CommandFailed">A node does not obey.</exception>
    Task Strike(FaultAction action, CancellationToken stopped);

    /// <inheritdoc cref="FaultStriker.TakeBack"/>
    Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped);
}

/// <summary>Does to a running lab what a fault of a plan says, and remembers it, so that it can be taken back.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class FaultStriker(Supervisor supervisor, FaultPlans faults) : IFaultTarget
{
    internal const string LoseId = "plan.lose";
    internal const string DuplicateId = "plan.duplicate";

    private readonly HashSet<string> _paused = new(StringComparer.Ordinal);
    private readonly HashSet<string> _down = new(StringComparer.Ordinal);
    private Set<string> _listed = [];
    private Set<string> _others = [];
    private Set<NodeId> _skewed = [];
    private bool _hasCuts;
    private bool _hasRates;
    private bool _hasJournals;

    /// <summary>The rules that a plan put in force.</summary>
    public Set<string> Rules => _listed.Union(_others);

    /// <summary>Why a fault cannot strike a lab; null where it can.</summary>
    /// <param name="action">The fault.</param>
    /// <param name="forgets">The lab's disks are in memory.</param>
    public static string? Obstacle(FaultAction action, bool forgets) => action switch
    {
        FaultAction.BitRot or FaultAction.Repair => "a lab cannot corrupt disks: use lab simulate.",
        FaultAction.Clock clock when Math.Abs(clock.Offset.TotalSeconds) > ClockPlan.MaxOffset.TotalSeconds
            || Math.Abs(clock.DriftPerSecond.TotalMicroseconds) > ClockPlan.MaxDrift =>
            $"a lab's clocks can be off by at most {Durations.Format(ClockPlan.MaxOffset)} and drift by at most {ClockText.Span(ClockPlan.MaxDrift)} a second.",
        _ when !FaultJson.LossesOf(action).IsEmpty => "a lab cannot decide what a crash leaves of the writes in progress: leave \"losses\" out, or let lab simulate play it.",
        FaultAction.Flap flap when flap.Period < FaultPlans.ShortestPeriod =>
            $"the flap period must be at least {Durations.Format(FaultPlans.ShortestPeriod)}, not {flap.Period}.",
        FaultAction.Slow { By: var by } when by.Most > LinkRule.LongestDelay.TotalMicroseconds =>
            $"a lab can delay messages by at most {LinkRule.LongestDelay}.",
        FaultAction.Messages messages when messages.Rules.Any(rule => rule.Faults.Delay?.Range.Most > LinkRule.LongestDelay.TotalMicroseconds) =>
            $"a lab can delay messages by at most {LinkRule.LongestDelay}.",
        FaultAction.Restart or FaultAction.RestartAll when forgets =>
            "this lab keeps its disks in memory, and a node that came back would have forgotten its promises: start a lab with --store sqlite.",
        _ => null,
    };

    /// <exception cref="CommandFailed">A node does not obey.</exception>
    public Task Strike(FaultAction action, CancellationToken stopped) => action switch
    {
        FaultAction.Crash crash => Kill([crash.Node.Name]),
        FaultAction.PowerCut => Kill(supervisor.Names),
        FaultAction.Stop stop => Stop(stop.Node.Name),
        FaultAction.Restart restart => Task.WhenAll(Disarm(faults, restart.Node, stopped), Start([restart.Node.Name])),
        FaultAction.Journal or FaultAction.CrashAtWrite => StrikeJournal(action, stopped),
        FaultAction.RestartAll => Start(supervisor.Names),
        FaultAction.Pause pause => Pause(pause.Node.Name),
        FaultAction.Resume resume => Resume(resume.Node.Name),
        FaultAction.Cut cut => Cut(action, cut.Links, stopped),
        FaultAction.Heal => Cut(action, [], stopped),
        FaultAction.Clock clock => Skew(clock, stopped),
        FaultAction.Flap flap => Flap(flap, stopped),
        FaultAction.Messages messages => Rates(messages.Rules, stopped),
        FaultAction.SetLinks links => Obey(action, links.Rules, stopped),
        FaultAction.Lose lose => Other(
            action, LoseId, lose.Probability > 0 ? new LinkRule.Drop { Probability = lose.Probability } : null, stopped),
        FaultAction.Duplicate twice => Other(
            action, DuplicateId, twice.Probability > 0 ? new LinkRule.Duplicate { Probability = twice.Probability } : null, stopped),
        FaultAction.Slow slow => Other(
            action, SlowId(slow.Node), slow.By.Most > 0 ? LinkRule.Between(slow.By) with { From = slow.Node, BothWays = true } : null, stopped),
        _ => throw new CommandFailed($"A lab does not do that: {FaultWords.Of(action)}."),
    };

    /// <summary>Takes cuts, rates, rules and wrong clocks of a plan out of force, and lets nodes go on that it paused.</summary>
    /// <returns>The nodes that are down by its doing.</returns>
    public async Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        if (_hasCuts)
        {
            await faults.Cut("fault plan: heal", _ => [], stopped).ConfigureAwait(false);
        }

        var rules = Rules;
        if (!rules.IsEmpty || _hasRates)
        {
            await faults.Change("fault plan: ends", plan => plan with { Messages = [], Links = Without(plan, rules) }, stopped).ConfigureAwait(false);
        }

        if (_hasJournals)
        {
            _hasJournals = false;
            await faults.Change("fault plan: journals heal", plan => plan with { OfJournals = [] }, stopped).ConfigureAwait(false);
        }

        foreach (var node in _skewed)
        {
            await Skew(new FaultAction.Clock(node, TimeSpan.Zero, TimeSpan.Zero), stopped).ConfigureAwait(false);
        }

        foreach (var node in _paused.Where(node => supervisor[node].Life == NodeLife.Paused).ToList())
        {
            await supervisor.Resume(node).ConfigureAwait(false);
        }

        var down = _down.Where(IsDown).Order(StringComparer.Ordinal).ToList();
        _paused.Clear();
        _down.Clear();
        (_listed, _others, _skewed, _hasCuts, _hasRates) = ([], [], [], false, false);
        return down;
    }

    internal static string SlowId(NodeId node) => $"plan.slow.{node}";

    /// <summary>A plan in which a fault of a node's journal replaces the last one of its kind.</summary>
    internal static FaultPlan With(FaultPlan plan, FaultAction fault) => plan with
    {
        OfJournals =
        [
            .. plan.OfJournals.Where(one => one.GetType() != fault.GetType() || NodeOf(one) != NodeOf(fault)),
            .. fault is FaultAction.Journal { Delay.Ticks: 0, Fails: false } ? [] : Seq.Of(fault),
        ],
    };

    /// <summary>Takes back the crash that waits for a node's next write.</summary>
    internal static Task Disarm(FaultPlans faults, NodeId node, CancellationToken stopped)
    {
        bool IsArmed(FaultAction fault) => fault is FaultAction.CrashAtWrite crash && crash.Node == node;
        return !faults.Current.OfJournals.Any(IsArmed) ? Task.CompletedTask : faults.Change(
            $"no crash of {node} at a write", plan => plan with { OfJournals = [.. plan.OfJournals.Where(one => !IsArmed(one))] }, stopped);
    }

    private static NodeId NodeOf(FaultAction fault) => (fault as FaultAction.Journal)?.Node ?? ((FaultAction.CrashAtWrite)fault).Node;

    private Task StrikeJournal(FaultAction fault, CancellationToken stopped)
    {
        _hasJournals = true;
        return faults.Change($"fault plan: {FaultWords.Of(fault)}", plan => With(plan, fault), stopped);
    }

    private bool IsDown(string node) => supervisor[node].Life is NodeLife.Stopped or NodeLife.Failed;

    private Task Kill(IEnumerable<string> nodes) => Task.WhenAll(nodes.Where(node => !IsDown(node)).Select(node =>
    {
        lock (_down)
        {
            _down.Add(node);
        }

        return supervisor.Kill(node);
    }));

    private Task Stop(string node) => supervisor[node].Life == NodeLife.Running ? supervisor.Stop(node) : Task.CompletedTask;

    private Task Start(IEnumerable<string> nodes) => Task.WhenAll(nodes.Where(IsDown).Select(node => supervisor.Start(node)));

    private Task Pause(string node)
    {
        if (supervisor[node].Life != NodeLife.Running)
        {
            return Task.CompletedTask; // as in the simulator: it has no turn to take
        }

        _paused.Add(node);
        return supervisor.Pause(node);
    }

    private Task Resume(string node) => supervisor[node].Life == NodeLife.Paused ? supervisor.Resume(node) : Task.CompletedTask;

    private Task Cut(FaultAction action, Set<Link> links, CancellationToken stopped)
    {
        _hasCuts = !links.IsEmpty;
        return faults.Cut($"fault plan: {FaultWords.Of(action)}", _ => links, stopped);
    }

    private Task Flap(FaultAction.Flap flap, CancellationToken stopped)
    {
        _hasCuts = true;
        return faults.Flap($"fault plan: {FaultWords.Of(flap)}", new Flapping(flap.Links, [], flap.Period), stopped);
    }

    private Task Skew(FaultAction.Clock clock, CancellationToken stopped)
    {
        _skewed = _skewed.Add(clock.Node);
        var skew = new ClockSkew(clock.Node, (long)clock.Offset.TotalMicroseconds, (long)clock.DriftPerSecond.TotalMicroseconds, Cluster.TraceRing.Now);
        return faults.Change($"fault plan: {FaultWords.Of(clock)}", plan => plan with { Clocks = plan.Clocks.With(skew) }, stopped);
    }

    private Task Rates(Seq<LinkFaults> rates, CancellationToken stopped)
    {
        _hasRates = !rates.IsEmpty;
        return faults.Change("fault plan: rates for messages", plan => plan with { Messages = rates }, stopped);
    }

    private Task Obey(FaultAction action, Seq<LinkRule> rules, CancellationToken stopped)
    {
        var before = _listed;
        _listed = rules.Select(rule => rule.Id).ToSet();
        return faults.Change(
            $"fault plan: {FaultWords.Of(action)}", plan => plan with { Links = [.. Without(plan, before.Union(_listed)), .. rules] }, stopped);
    }

    private Task Other(FaultAction action, string id, LinkRule? rule, CancellationToken stopped)
    {
        _others = rule is null ? _others.Remove(id) : _others.Add(id);
        return faults.Change(
            $"fault plan: {FaultWords.Of(action)}",
            plan => plan with { Links = [.. Without(plan, [id]), .. rule is null ? [] : Seq.Of(rule with { Id = id })] },
            stopped);
    }

    private static Seq<LinkRule> Without(FaultPlan plan, Set<string> ids) =>
        [.. plan.Links.Where(rule => !ids.Contains(rule.Id))];
}

/// <summary>Faults in words.</summary>
internal static class FaultWords
{
    public static string Of(FaultAction action) => action switch
    {
        FaultAction.Crash crash => $"crash {crash.Node}",
        FaultAction.Stop stop => $"stop {stop.Node}",
        FaultAction.PowerCut => "power cut",
        FaultAction.Restart restart => $"restart {restart.Node}",
        FaultAction.RestartAll => "restart all",
        FaultAction.Pause pause => $"pause {pause.Node}",
        FaultAction.Resume resume => $"resume {resume.Node}",
        FaultAction.Cut cut => $"cut {string.Join(",", cut.Links)}",
        FaultAction.Flap flap => $"flap {string.Join(",", flap.Links)} every {Durations.Format(flap.Period)}",
        FaultAction.Heal => "heal",
        FaultAction.Clock clock => $"clock of {clock.Node} {ClockText.Offset((long)clock.Offset.TotalMicroseconds)}"
            + (clock.DriftPerSecond == TimeSpan.Zero ? "" : $", drifting by {(long)clock.DriftPerSecond.TotalMicroseconds} ppm"),
        FaultAction.Lose lose => FormattableString.Invariant($"lose {lose.Probability}"),
        FaultAction.Duplicate twice => FormattableString.Invariant($"duplicate {twice.Probability}"),
        FaultAction.Messages messages => messages.Rules.IsEmpty ? "no rates for messages" : $"{Counted.Of(messages.Rules.Count, "rate", "rates")} for messages",
        FaultAction.SetLinks links => links.Rules.IsEmpty ? "no link rules" : string.Join("; ", links.Rules),
        FaultAction.Slow slow => slow.By.Most == 0 ? $"{slow.Node} is no longer slow" : $"{slow.Node} slow by {slow.By}",
        FaultAction.Journal { Fails: true } journal => $"the journal of {journal.Node} fails",
        FaultAction.Journal { Delay.Ticks: 0 } journal => $"the journal of {journal.Node} is healthy",
        FaultAction.Journal journal => $"the journal of {journal.Node} is slow by {Durations.Format(journal.Delay)}",
        FaultAction.CrashAtWrite crash => $"crash {crash.Node} {(crash.IsStored ? "after" : "before")} its next write",
        _ => action.GetType().Name,
    };
}
