using ActorLab.Core;
using ActorLab.Workbench;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>
/// Injects the faults of a spec, and records them in its output. Scripts, journals and the cluster end nodes at any time, so changes take
/// turns.
/// </summary>
internal sealed class SpecFaults : IFaultHost, IAsyncDisposable
{
    private readonly SemaphoreSlim _one = new(1);
    private readonly LabSpec _spec;
    private readonly bool _exitsWithSystem;
    private bool _isOver;

    public SpecFaults(LabSpec spec, bool exitsWithSystem)
    {
        _spec = spec;
        _exitsWithSystem = exitsWithSystem;
        spec.Stores?.Exit = Exit;
        WatchSystems(spec.Names);
    }

    public Set<NodeId> Ids => _spec.Names;

    public FaultPlan InForce => _spec.Plan with { OfJournals = _spec.Stores?.Faults.OfJournals ?? [] };

    public async Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        var nodes = request.Actions.OfType<IOfNode>().Select(action => action.Node).ToSet();
        await (request.Actions switch
        {
            [] => Task.CompletedTask,
            [FaultAction.Crash, ..] => Exit(nodes),
            [FaultAction.Restart, ..] => Start(nodes),
            [FaultAction.Stop(var node)] => ShutDown(node),
            [FaultAction.Cut(var links)] => InTurn(() => _spec.Partition(links)),
            [FaultAction.SetLinks(var rules)] => InTurn(() => _spec.Obey(rules)),
            [FaultAction.Journal or FaultAction.CrashAtWrite or FaultAction.Disarm, ..] => SetJournals(request.Actions),
            [var other, ..] => throw IFaultHost.Lacks("A spec", other),
        });
        return new Injected();
    }

    private Task SetJournals(FaultAction[] actions)
    {
        var stores = _spec.Stores ?? throw new InvalidOperationException("Only a spec with plain actors has a journal that can fail.");
        _spec.Say(string.Join("; ", actions.Select(FaultWords.Of)));
        stores.Apply(actions);
        return Task.CompletedTask;
    }

    private async Task ShutDown(NodeId node)
    {
        await InTurn(() => IsUp(node) ? _spec[node].Leave() : Task.CompletedTask);
        await Exit([node]);
    }

    private Task Exit(Set<NodeId> names) =>
        InTurn(() => names.Where(IsUp).ToSet() is { IsEmpty: false } up ? _spec.Crash(up) : Task.CompletedTask);

    /// <summary>Ends the node that has this system, unless it has been restarted with another.</summary>
    private Task Exit(ActorSystem system) =>
        InTurn(() => _spec.Nodes.FirstOrDefault(node => node.Owns(system)) is { } owner ? _spec.Crash(owner.Name) : Task.CompletedTask);

    private Task Start(Set<NodeId> names) => InTurn(async () =>
    {
        if (names.Where(name => !IsUp(name)).ToSet() is { IsEmpty: false } down)
        {
            await _spec.Restart(down);
            WatchSystems(down);
        }
    });

    /// <summary>Makes a change while no node starts or ends.</summary>
    private async Task InTurn(Func<Task> change)
    {
        await _one.WaitAsync();
        try
        {
            if (!_isOver)
            {
                await Task.Run(change); // away from the implicit sender of the script that asks
            }
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>The semaphore stays usable, because the nodes report their end while the spec stops them.</summary>
    public async ValueTask DisposeAsync()
    {
        await _one.WaitAsync();
        _isOver = true;
        _one.Release();
    }

    private bool IsUp(NodeId name) => _spec[name].IsUp;

    /// <summary>An application's process ends with its actor system, which Akka ends when the node has left or was downed.</summary>
    private void WatchSystems(Set<NodeId> names)
    {
        if (!_exitsWithSystem)
        {
            return;
        }

        foreach (var node in names.Select(name => _spec[name]))
        {
            var system = node.System;
            _ = node.Ended.ContinueWith(_ => Exit(system), TaskScheduler.Default);
        }
    }
}
