using System.Collections.Concurrent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>The processes of a user's program, as the runner sees them.</summary>
public sealed class ProgramRunNodes : IRunNodes, IAsyncDisposable
{
    public const string Protocol = "Protocol";
    public const string KeepRunning = "Nodes Keep Running";

    private readonly ProgramCluster _cluster;
    private readonly Supervisor _supervisor;
    private readonly FaultPlans _faults;
    private readonly FaultStriker _striker;
    private readonly Action<string> _tell;
    private readonly TaskCompletionSource<(RunFinding Finding, string Node)> _failure = new(
        TaskCreationOptions.RunContinuationsAsynchronously);

    /// <param name="cluster">Disposed of with this.</param>
    /// <param name="tell">Told at once of what goes wrong, on any thread.</param>
    public ProgramRunNodes(ProgramCluster cluster, Action<string> tell)
    {
        (_cluster, _tell, Ids) = (cluster, tell, cluster.Nodes.Select(node => new NodeId(node.Name)).ToSet());
        _supervisor = new Supervisor(cluster.Nodes.Select(node => node.Name), null!, cluster.LogOf, TimeSpan.Zero)
        {
            Elsewhere = (node, _, ended) => cluster.Start(node, ended),
        };
        _faults = new FaultPlans(_supervisor, Apply, edit => cluster.Router.Obey(edit.Plan));
        _striker = new FaultStriker(_supervisor, _faults);
        _supervisor.EndedUnexpectedly += Note;
        cluster.Noted += Note;
    }

    public Set<NodeId> Ids { get; }

    /// <summary>The first thing that a process did wrong, and which one; null if none did.</summary>
    public (RunFinding Finding, string Node)? Failure => _failure.Task.IsCompleted ? _failure.Task.Result : null;

    /// <summary>The faults so far, and their repairs. Times are microseconds since the Unix epoch.</summary>
    public ConcurrentQueue<(long At, FaultAction Action)> Struck { get; } = [];

    /// <summary>Starts all nodes, and waits until they have answered <c>init</c>.</summary>
    /// <exception cref="CommandFailed">One has not.</exception>
    public async Task Start(CancellationToken stopped)
    {
        foreach (var node in _supervisor.Names.TakeWhile(_ => Failure is null && !stopped.IsCancellationRequested))
        {
            await _supervisor.Start(node).ConfigureAwait(false);
        }

        var ready = Task.WhenAll(_supervisor.Names.Select(_cluster.Ready));
        await Task.WhenAny(ready, _failure.Task).WaitAsync(stopped).ConfigureAwait(false);
        if (Failure is not null || (await ready.ConfigureAwait(false)).Contains(false))
        {
            var (finding, node) = await _failure.Task.WaitAsync(stopped).ConfigureAwait(false);
            throw new CommandFailed(string.Join('\n', [finding.Sentence, .. LastLines(node)]));
        }
    }

    /// <summary>The end of a node's log, under a heading; nothing if it has none.</summary>
    public IEnumerable<string> LastLines(string node) => _supervisor.LastLines(node) is { Count: > 0 } lines
        ? [$"The last lines of its standard error ({_cluster.LogOf(node)}):", .. lines.Select(line => $"  {line}")]
        : [];

    public Task Begin(CancellationToken stopped) => Task.CompletedTask;

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        Struck.Enqueue((TraceRing.Now, action));
        return _striker.Strike(action, stopped);
    }

    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        Struck.Enqueue((TraceRing.Now, new FaultAction.Heal()));
        foreach (var node in _supervisor.Nodes.Where(node => node.Life == NodeLife.Paused))
        {
            Struck.Enqueue((TraceRing.Now, new FaultAction.Resume(new NodeId(node.Name))));
        }

        return _striker.TakeBack(stopped);
    }

    public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) => _cluster.Ask(node, request, stopped);

    /// <summary>After a failure, nothing is worth waiting for.</summary>
    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) =>
        Task.FromResult(Failure is not null || _cluster.IsReady(node.Name) ? true : (bool?)null);

    public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped) => Task.FromResult(new NodeFacts(
        _supervisor.Nodes.Where(node => node.Life == NodeLife.Running).Select(node => new NodeId(node.Name)).ToSet(),
        null, _cluster.Router.Hits));

    public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult<Seq<RunFinding>>(Failure is { } failure
        ? [failure.Finding]
        :
        [
            new(Protocol, Basis.Nodes, VerdictKind.Holds, "Each line that a node wrote was a message to somebody who exists."),
            new(KeepRunning, Basis.Nodes, VerdictKind.Holds, "No process ended by itself."),
        ]);

    public async ValueTask DisposeAsync()
    {
        _cluster.Noted -= Note; // a node that is killed may leave half a line
        _faults.Dispose();
        await _supervisor.DisposeAsync().ConfigureAwait(false);
        _cluster.Dispose();
    }

    private Task<long> Apply(string node, FaultPlan plan, CancellationToken stopped)
    {
        _cluster.Router.Obey(plan);
        return Task.FromResult(plan.Version);
    }

    private void Note(UnexpectedEnd end) => Fail(
        KeepRunning, end.Node, TraceRing.Now,
        $"{end.Node} exited with code "
            + $"{end.ExitCode}{(_cluster.Ready(end.Node) is { IsCompleted: true, Result: true } ? "" : " before it was ready")}"
        + $"{(end.ExitCode == 0 ? ", and a node must run until it is killed" : "")}.");

    private void Note(Mishap mishap)
    {
        if (mishap.Kind == MishapKind.Warning)
        {
            _tell(mishap.Sentence);
        }
        else
        {
            Fail(mishap.Kind == MishapKind.Protocol ? Protocol : KeepRunning, mishap.Node, mishap.At, mishap.Sentence);
        }
    }

    private void Fail(string name, string node, long at, string sentence) =>
        _failure.TrySetResult((new RunFinding(name, Basis.Nodes, VerdictKind.Violated, sentence) { At = at }, node));
}
