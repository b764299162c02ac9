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
        FaultAction.Journal or FaultAction.CrashAtWrite or FaultAction.Plugin => StrikeJournal(action, stopped),
        FaultAction.RestartAll => Start(supervisor.Names),
        FaultAction.Pause pause => Pause(pause.Node.Name),
        FaultAction.Resume resume => Resume(resume.Node.Name),
        FaultAction.Cut cut => Cut(action, cut.Links, stopped),
        FaultAction.Heal => Cut(action, [], stopped),
        FaultAction.Clock clock => Skew(clock, stopped),
        FaultAction.Flap flap => Flap(flap, stopped),
        FaultAction.Messages messages => Rates(messages.Rules, stopped),
        FaultAction.SetLinks links => Obey(action, links.Rules, stopped),
        _ when FaultsInForce.RuleOf(action) is var (id, rule) => Other(action, id, rule, stopped),
        _ => throw new CommandFailed($"A lab cannot strike \"{FaultWords.Of(action)}\"."),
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

    /// <exception cref="BadInput">A fault of the plan has an <see cref="Obstacle"/>.</exception>
    internal static void RequirePossible(FaultPlan plan, bool forgets = false)
    {
        foreach (var (_, action) in FaultPlayer.ScheduleOf(plan))
        {
            if (Obstacle(action, forgets) is { } obstacle)
            {
                throw new BadInput($"The lab cannot strike \"{FaultWords.Of(action)}\": {obstacle}");
            }
        }
    }

    /// <inheritdoc cref="FaultsInForce.WithoutCrashAtWrite"/>
    internal static Task Disarm(FaultPlans faults, NodeId node, CancellationToken stopped) =>
        faults.Current.OfJournals.OfType<FaultAction.CrashAtWrite>().Any(crash => crash.Node == node)
            ? faults.Change($"no crash of {node} at a write", plan => plan.WithoutCrashAtWrite(node), stopped)
            : Task.CompletedTask;

    private Task StrikeJournal(FaultAction fault, CancellationToken stopped)
    {
        _hasJournals = true;
        return faults.Change($"fault plan: {FaultWords.Of(fault)}", plan => plan.WithJournalFault(fault), stopped);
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
        return faults.Change($"fault plan: {FaultWords.Of(action)}", plan => plan.WithRule(id, rule), stopped);
    }

    private static Seq<LinkRule> Without(FaultPlan plan, Set<string> ids) =>
        [.. plan.Links.Where(rule => !ids.Contains(rule.Id))];
}
