using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>Ends and starts a spec's nodes. Scripts, journals and the cluster ask for that at any time, so changes take turns.</summary>
internal sealed class SpecLives : IAsyncDisposable
{
    private readonly SemaphoreSlim _one = new(1);
    private readonly LabSpec _spec;
    private readonly bool _exitsWithSystem;
    private bool _isOver;

    public SpecLives(LabSpec spec, bool exitsWithSystem)
    {
        _spec = spec;
        _exitsWithSystem = exitsWithSystem;
        WatchSystems(spec.Names);
    }

    public Task Exit(Set<NodeId> names) =>
        InTurn(() => names.Where(IsUp).ToSet() is { IsEmpty: false } up ? _spec.Crash(up) : Task.CompletedTask);

    /// <summary>Ends the node that has this system, unless it has been restarted with another.</summary>
    public Task Exit(ActorSystem system) =>
        InTurn(() => _spec.Nodes.FirstOrDefault(node => node.Owns(system)) is { } owner ? _spec.Crash(owner.Name) : Task.CompletedTask);

    public Task Start(Set<NodeId> names) => InTurn(async () =>
    {
        if (names.Where(name => !IsUp(name)).ToSet() is { IsEmpty: false } down)
        {
            await _spec.Restart(down);
            WatchSystems(down);
        }
    });

    /// <summary>Makes a change while no node starts or ends.</summary>
    public async Task InTurn(Func<Task> change)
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
