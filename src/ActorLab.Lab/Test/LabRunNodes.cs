using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The processes of a lab, with one scenario on them, as the runner sees them.</summary>
internal sealed class LabRunNodes : IRunNodes, IDisposable
{
    private const string KeepRunning = "Nodes Keep Running";

    /// <summary>The exit codes after SIGINT, SIGKILL and SIGTERM. Ctrl-C reaches a node that is just starting.</summary>
    private static readonly int[] FromOutside = [128 + 2, 128 + 9, 128 + 15];

    private readonly LabContext _lab;
    private readonly FaultStriker _striker;
    private readonly bool _hasRoles;
    private readonly Dictionary<string, (int Starts, Dictionary<(string Rule, string Link), long> Hits)> _seen = [];
    private readonly ConcurrentQueue<RunFinding> _mishaps = [];
    private Map<string, long> _hits = [];

    /// <param name="lab">Whose processes.</param>
    /// <param name="plan">What <see cref="Begin"/> starts.</param>
    public LabRunNodes(LabContext lab, ScenarioPlan plan)
    {
        (_lab, Plan, _striker) = (lab, plan, new FaultStriker(lab.Supervisor, lab.Faults));
        _hasRoles = !lab.Board.Build(plan).Placements.IsEmpty;
        lab.Supervisor.EndedUnexpectedly += Note;
    }

    /// <summary>The scenario, with the number of its run once that has begun.</summary>
    public ScenarioPlan Plan { get; private set; }

    public Set<NodeId> Ids => _lab.Ids;

    public void Dispose() => _lab.Supervisor.EndedUnexpectedly -= Note;

    /// <summary>A scenario without roles is not started anew: its workload writes under names of its own.</summary>
    public async Task Begin(CancellationToken stopped)
    {
        if (_hasRoles && _lab.Board.Runs(Plan.Name))
        {
            _lab.Board.Stop(Plan.Name);
        }

        if (!_lab.Board.Runs(Plan.Name))
        {
            await ScenarioPalette.Start(_lab, Plan.Name, Plan.Parameters, fresh: true, new OutputWriter(_ => { }), stopped).ConfigureAwait(false);
        }

        Plan = _lab.Board.PlanOf(Plan.Name);
    }

    public Task Strike(FaultAction action, CancellationToken stopped) => _striker.Strike(action, stopped);

    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped) => _striker.TakeBack(stopped);

    public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) => _lab.Nodes.Operate(node.Name, request, stopped);

    public async Task<bool?> IsReady(NodeId node, CancellationToken stopped)
    {
        try
        {
            var status = await _lab.Nodes.Status(node.Name, stopped).ConfigureAwait(false);
            return status.Scenarios.Any(Plan.Same) && status.Roles.All(role => role.Scenario != Plan.Name || role is { Running: true, Trouble: null });
        }
        catch (NodeSilent)
        {
            return null;
        }
    }

    public async Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped)
    {
        using var glance = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        glance.CancelAfter(limit);
        var nodes = _lab.Supervisor.Nodes.Where(node => node.Life == NodeLife.Running).ToList();
        var leader = OrNull(_lab.Leader(Plan.Name, glance.Token));
        foreach (var (node, status) in nodes.Zip(await Task.WhenAll(nodes.Select(node => OrNull(_lab.Nodes.LinkFaults(node.Name, glance.Token)!))).ConfigureAwait(false)))
        {
            if (status is not null)
            {
                Count(node, status);
            }
        }

        var unheard = _hasRoles ? [] : await Task.WhenAll(nodes.Select(node => Unheard(node.Name, glance.Token))).ConfigureAwait(false);
        var leading = await leader.ConfigureAwait(false) is { } known ? new NodeId(known.Node) : (NodeId?)null;
        stopped.ThrowIfCancellationRequested();
        return new NodeFacts(nodes.Select(node => new NodeId(node.Name)).ToSet(), leading, _hits) { Unheard = unheard.SelectMany(links => links).ToSet() };
    }

    public async Task<Seq<RunFinding>> Judge(CancellationToken stopped)
    {
        var asked = TraceRing.Now;
        var roles = (await _lab.Statuses(stopped).ConfigureAwait(false)).SelectMany(one => one.Answer?.Roles ?? []).Where(role => role.Scenario == Plan.Name).ToList();
        if (roles.FirstOrDefault(role => role.Halted || role.Broke is not null) is { } failed)
        {
            _mishaps.Enqueue(new RunFinding(KeepRunning, Basis.Nodes, RunVerdict.Broken, $"{failed.Address} failed: {failed.HaltReason ?? failed.Broke}") { At = asked });
        }

        await _lab.Live.Judge.CatchUp(Plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        var verdicts = _lab.Live.Judge.Find(Plan)?.Verdicts(asked, roles.Select(role => role.FeedGap).FirstOrDefault(gap => gap is not null)) ?? [];
        return [.. verdicts.Select(FindingOf), .. _mishaps.OrderByDescending(one => one.Verdict).Take(1)];
    }

    private static RunFinding FindingOf(LiveVerdict verdict) => new(
        verdict.Name == Recovery.Name ? $"{verdict.Name} (the property)" : verdict.Name,
        Basis.Turns,
        verdict.Standing switch
        {
            Standing.Holds => RunVerdict.Holds,
            Standing.Broken => RunVerdict.Broken,
            Standing.NotJudged => RunVerdict.Undecided,
            _ => RunVerdict.NotReached,
        },
        verdict.Sentence)
    {
        At = verdict.Standing == Standing.Broken ? verdict.At : null,
    };

    private static async Task<T?> OrNull<T>(Task<T?> asked)
        where T : class
    {
        try
        {
            return await asked.ConfigureAwait(false);
        }
        catch (Exception e) when (e is NodeSilent or OperationCanceledException)
        {
            return null;
        }
    }

    private async Task<IEnumerable<Link>> Unheard(string node, CancellationToken stopped) =>
        (await OrNull(_lab.Nodes.Links(node, stopped)!).ConfigureAwait(false) ?? [])
            .Where(link => !link.Reachable).Select(link => new Link(new NodeId(link.Peer), new NodeId(node)));

    /// <summary>A node counts from 0 again with each process, and for each rule that comes into force. What it counted before is kept.</summary>
    private void Count(NodeInfo node, LinkFaultStatus status)
    {
        var now = status.Rules.GroupBy(rule => (rule.Rule, $"{rule.From}>{rule.To}")).ToDictionary(same => same.Key, same => same.Sum(rule => rule.Hit));
        now[(NodeFacts.Cuts, "")] = status.LostInCuts;
        var before = _seen.TryGetValue(node.Name, out var seen) && seen.Starts == node.Starts ? seen.Hits : [];
        foreach (var (key, hits) in now)
        {
            var more = hits >= before.GetValueOrDefault(key) ? hits - before.GetValueOrDefault(key) : hits;
            _hits = _hits.Set(key.Rule, _hits.FindOr(key.Rule, 0) + more);
        }

        _seen[node.Name] = (node.Starts, now);
    }

    /// <summary>A node that the split-brain resolver ends has done as it should.</summary>
    private void Note(UnexpectedEnd end)
    {
        if (end.Because is null)
        {
            _mishaps.Enqueue(FromOutside.Contains(end.ExitCode)
                ? new RunFinding(KeepRunning, Basis.Nodes, RunVerdict.Undecided, $"{end.Node} was ended from outside the test, with exit code {end.ExitCode}.")
                : new RunFinding(KeepRunning, Basis.Nodes, RunVerdict.Broken, $"{end.Node} exited with code {end.ExitCode}{NodeProcess.ReasonIn(end.LastLines)}")
                {
                    At = TraceRing.Now,
                });
        }
    }
}
