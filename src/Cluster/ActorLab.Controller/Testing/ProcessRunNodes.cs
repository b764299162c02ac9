using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The processes of a lab as the runner sees them, whatever they run.</summary>
public abstract class ProcessRunNodes : IRunNodes, IDisposable
{
    public const string KeepRunning = "Nodes Keep Running";

    /// <summary>The exit codes after SIGINT, SIGKILL and SIGTERM. Ctrl-C reaches a node that is just starting.</summary>
    private static readonly int[] FromOutside = [128 + 2, 128 + 9, 128 + 15];

    private readonly FaultStriker _striker;
    private readonly Dictionary<string, (int Starts, Dictionary<(string Rule, string Link), long> Hits)> _seen = [];
    private readonly ConcurrentDictionary<string, RestartBackoff> _backoffs = [];
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private Map<string, long> _hits = [];

    protected ProcessRunNodes(Supervisor supervisor, NodeSurvey survey, NodeClient client, FaultPlans faults)
    {
        Supervisor = supervisor;
        Survey = survey;
        Client = client;
        Faults = faults;
        _striker = new FaultStriker(supervisor, faults);
        supervisor.EndedUnexpectedly += Note;
    }

    public Set<NodeId> Ids => Survey.Ids;

    protected Supervisor Supervisor { get; }

    protected NodeSurvey Survey { get; }

    protected NodeClient Client { get; }

    protected FaultPlans Faults { get; }

    /// <summary>Nodes and roles that failed by themselves.</summary>
    protected ConcurrentQueue<RunFinding> Mishaps { get; } = [];

    public void Dispose() => Supervisor.EndedUnexpectedly -= Note;

    public abstract Task Begin(CancellationToken stopped);

    public abstract Task<Seq<RunFinding>> Judge(CancellationToken stopped);

    public virtual Task Strike(FaultAction action, CancellationToken stopped) =>
        action is FaultAction.RestartAll && Ids.Any(IsHeldBack)
            ? Task.WhenAll(Ids.Where(node => !IsHeldBack(node)).Select(node => _striker.Strike(new FaultAction.Restart(node), stopped)))
            : _striker.Strike(action, stopped);

    public virtual Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped) => _striker.TakeBack(stopped);

    public virtual Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) =>
        Client.Operate(node.Name, request, stopped);

    public async Task<bool?> IsReady(NodeId node, CancellationToken stopped)
    {
        try
        {
            return IsReady(await Client.Status(node.Name, stopped).ConfigureAwait(false));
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
        var nodes = Supervisor.Nodes.Where(node => node.Life == NodeLife.Running).ToList();
        var counts = Task.WhenAll(nodes.Select(node => OrNull(Client.LinkFaults(node.Name, glance.Token)!)));
        var facts = await Look(new NodeFacts(nodes.Select(node => new NodeId(node.Name)).ToSet(), null, []), glance.Token)
            .ConfigureAwait(false);
        foreach (var (node, status) in nodes.Zip(await counts.ConfigureAwait(false)))
        {
            if (status is not null)
            {
                Count(node, status);
            }
        }

        stopped.ThrowIfCancellationRequested();
        return facts with { Hits = _hits.Aggregate(facts.Hits, (all, pair) => all.Set(pair.Key, pair.Value)) };
    }

    /// <inheritdoc cref="RestartBackoff.HoldsBack"/>
    protected bool IsHeldBack(NodeId node) => _backoffs.GetValueOrDefault(node.Name)?.HoldsBack(_clock.Elapsed) == true;

    protected abstract bool IsReady(NodeStatus status);

    /// <summary>Adds what only this kind of node knows. If it is cancelled, it returns the facts so far.</summary>
    protected abstract Task<NodeFacts> Look(NodeFacts facts, CancellationToken glance);

    /// <summary>Why a process ended by itself, as the end of a sentence.</summary>
    protected virtual string ReasonOf(UnexpectedEnd end) => NodeProcess.ReasonIn(end.LastLines);

    /// <summary>Whether a fault has given a process good reason to end.</summary>
    protected virtual bool IsExcused(UnexpectedEnd end) => false;

    protected static async Task<T?> OrNull<T>(Task<T?> asked)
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

    /// <summary>A node counts from 0 again with each process, and for each new rule. What it counted before is kept.</summary>
    private void Count(NodeInfo node, LinkFaultStatus status)
    {
        var now = status.Rules.GroupBy(rule => (rule.Rule, $"{rule.From}>{rule.To}"))
            .ToDictionary(same => same.Key, same => same.Sum(rule => rule.Hit));
        now[(NodeFacts.Cuts, "")] = status.LostInCuts;
        var before = _seen.TryGetValue(node.Name, out var seen) && seen.Starts == node.Starts ? seen.Hits : [];
        foreach (var (key, hits) in now)
        {
            var more = hits >= before.GetValueOrDefault(key) ? hits - before.GetValueOrDefault(key) : hits;
            _hits = _hits.Set(key.Rule, _hits.FindOr(key.Rule, 0) + more);
        }

        _seen[node.Name] = (node.Starts, now);
    }

    /// <summary>A node that the split-brain resolver ends has done as it should, and so has one that was told to crash.</summary>
    private void Note(UnexpectedEnd end)
    {
        if (end.Because is not null || Supervisor.Lives.OrderedCrash(end.Node) is not null)
        {
            return;
        }

        _backoffs.GetOrAdd(end.Node, _ => new()).Ended(_clock.Elapsed, end.Uptime);
        if (!IsExcused(end))
        {
            var node = end.Node;
            var code = end.ExitCode;
            Mishaps.Enqueue(FromOutside.Contains(code)
                ? new(KeepRunning, Basis.Nodes, VerdictKind.Undecided, $"{node} was ended from outside the test, with exit code {code}.")
                : new(KeepRunning, Basis.Nodes, VerdictKind.Violated, $"{node} exited with code {code}{ReasonOf(end)}")
                {
                    At = TraceRing.Now,
                });
        }
    }
}
