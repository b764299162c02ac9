using System.Collections.Concurrent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Nodes that a fault plan can be played on. Unlike a command, a plan skips what does not apply, and is taken back.</summary>
public interface IFaultTarget
{
    /// <summary>Starts, kills or pauses a node, cuts links, and so on.</summary>
    /// <exception cref="CommandFailed">A node does not obey.</exception>
    Task Strike(FaultAction action, CancellationToken stopped);

    /// <inheritdoc cref="FaultStriker.TakeBack"/>
    Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped);
}

/// <summary>Does to a running lab what a fault of a plan says, and remembers it, so that it can be taken back.</summary>
public sealed class FaultStriker(Supervisor supervisor, FaultPlans faults) : IFaultTarget
{
    private readonly ProcessFaults _host = new(supervisor, faults);

    /// <summary>Its keys are the actions that would end the plan's cuts, rates, wrong clocks and pauses.</summary>
    private readonly ConcurrentDictionary<FaultAction, bool> _repairs = [];
    private readonly HashSet<string> _down = new(StringComparer.Ordinal);
    private Set<string> _listed = [];
    private Set<string> _others = [];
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
        FaultAction.PowerCut => Task.WhenAll(_host.Ids.Select(node => Strike(new FaultAction.Crash(node), stopped))),
        FaultAction.RestartAll => Task.WhenAll(supervisor.Names.Select(node => Inject(new FaultAction.Restart(new(node)), stopped))),
        FaultAction.Restart restart => Task.WhenAll(Disarm(faults, restart.Node, stopped), Inject(action, stopped)),
        FaultAction.Cut cut => Inject(FaultAction.Cutting(cut.Links), stopped),
        FaultAction.SetLinks links => Obey(action, links.Rules, stopped),
        _ when FaultsInForce.RuleOf(action) is var (id, rule) => Other(action, id, rule, stopped),
        _ => Inject(action, stopped),
    };

    /// <summary>Takes cuts, rates, rules and wrong clocks of a plan out of force, and lets nodes go on that it paused.</summary>
    /// <returns>The nodes that are down by its doing.</returns>
    public async Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        var rules = Rules;
        if (!rules.IsEmpty)
        {
            await SetRules("ends", plan => Without(plan, rules), stopped).ConfigureAwait(false);
        }

        var journals = _hasJournals ? faults.Current.JournalRepairs() : [];
        foreach (var repair in journals.Concat(_repairs.Keys).OrderBy(repair => repair is FaultAction.Resume).ToList())
        {
            await Inject(repair, stopped).ConfigureAwait(false);
        }

        var down = _down.Where(IsDown).Order(StringComparer.Ordinal).ToList();
        _repairs.Clear();
        _down.Clear();
        (_listed, _others, _hasJournals) = ([], [], false);
        return down;
    }

    /// <exception cref="BadInput">A fault of the plan has an <see cref="Obstacle"/>.</exception>
    public static void RequirePossible(FaultPlan plan, bool forgets = false)
    {
        foreach (var (_, action) in FaultSpans.ScheduleOf(plan))
        {
            if (Obstacle(action, forgets) is { } obstacle)
            {
                throw new BadInput($"The lab cannot strike \"{FaultWords.Of(action)}\": {obstacle}");
            }
        }
    }

    /// <inheritdoc cref="FaultsInForce.WithoutCrashAtWrite"/>
    public static Task Disarm(FaultPlans faults, NodeId node, CancellationToken stopped) =>
        faults.Current.OfJournals.OfType<FaultAction.CrashAtWrite>().Any(crash => crash.Node == node)
            ? faults.Apply($"no crash of {node} at a write", _ => [new FaultAction.Disarm(node)], stopped)
            : Task.CompletedTask;

    private static FaultAction? RepairOf(FaultAction action) => action switch
    {
        FaultAction.Cut or FaultAction.Flap => new FaultAction.Heal(),
        FaultAction.Messages => new FaultAction.Messages([]),
        FaultAction.Clock clock => new FaultAction.Clock(clock.Node, TimeSpan.Zero, TimeSpan.Zero),
        FaultAction.Pause pause => new FaultAction.Resume(pause.Node),
        _ => null,
    };

    private bool IsDown(string node) => supervisor[node].Life is NodeLife.Stopped or NodeLife.Failed;

    /// <summary>As in the simulator, a node that is in no state for a fault is left alone.</summary>
    private bool Applies(FaultAction action) => action switch
    {
        FaultAction.Crash crash => !IsDown(crash.Node.Name),
        FaultAction.Restart restart => IsDown(restart.Node.Name),
        FaultAction.Stop or FaultAction.Pause => supervisor[((IOfNode)action).Node.Name].Life == NodeLife.Running,
        FaultAction.Resume resume => supervisor[resume.Node.Name].Life == NodeLife.Paused,
        _ => true,
    };

    private Task Inject(FaultAction action, CancellationToken stopped)
    {
        if (!Applies(action))
        {
            return Task.CompletedTask;
        }

        if (RepairOf(action) is { } repair)
        {
            _repairs[repair] = true;
        }

        _repairs.TryRemove(action, out _);
        lock (faults.Editing)
        {
            _hasJournals |= action is FaultAction.Journal or FaultAction.CrashAtWrite or FaultAction.Plugin;
            if (action is FaultAction.Crash crash)
            {
                _down.Add(crash.Node.Name);
            }

            return _host.Inject(new(action) { What = $"fault plan: {FaultWords.Of(action)}" }, stopped);
        }
    }

    /// <summary>The rules of a plan are in force beside those that were typed.</summary>
    private Task SetRules(string what, Func<FaultPlan, Seq<LinkRule>> rulesAfter, CancellationToken stopped)
    {
        lock (faults.Editing)
        {
            return _host.Inject(new(new FaultAction.SetLinks(rulesAfter(faults.Current))) { What = $"fault plan: {what}" }, stopped);
        }
    }

    private Task Obey(FaultAction action, Seq<LinkRule> rules, CancellationToken stopped)
    {
        var before = _listed;
        _listed = rules.Select(rule => rule.Id).ToSet();
        return SetRules(FaultWords.Of(action), plan => [.. Without(plan, before.Union(_listed)), .. rules], stopped);
    }

    private Task Other(FaultAction action, string id, LinkRule? rule, CancellationToken stopped)
    {
        _others = rule is null ? _others.Remove(id) : _others.Add(id);
        return SetRules(FaultWords.Of(action), plan => plan.WithRule(id, rule).Links, stopped);
    }

    private static Seq<LinkRule> Without(FaultPlan plan, Set<string> ids) =>
        [.. plan.Links.Where(rule => !ids.Contains(rule.Id))];
}
