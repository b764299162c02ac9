using ActorLab.Core;
using ActorLab.Workbench;
using Akka.Actor;
using Akka.Coordination;

namespace ActorLab.BrowserCluster;

/// <summary>
/// One owner's lease in the <see cref="LeaseStore"/>, with the timeouts of its section. The owner renews it at each heartbeat. If the store
/// does not answer, the owner gives the lease up before the store could grant it to another. A paused owner finds out only afterwards.
/// </summary>
internal sealed class SharedLease(LeaseSettings settings, ExtendedActorSystem system) : Lease(settings)
{
    private readonly EventLoop _loop = EventLoop.Current;
    private readonly NodeProcess _process = (NodeProcess)((LoopScheduler)system.Scheduler).Process;

    /// <summary>Null unless the owner believes that it has the lease.</summary>
    private Tenure? _tenure;

    private LeaseStore Store => _process.Stores.Leases;

    private TimeSpan TimeToLive => Settings.TimeoutSettings.HeartbeatTimeout;

    private TimeSpan Interval => Settings.TimeoutSettings.HeartbeatInterval;

    public override bool CheckLease() => _tenure is not null;

    public override Task<bool> Acquire() => Acquire(null!);

    public override Task<bool> Acquire(Action<Exception> leaseLostCallback)
    {
        _process.Stores.Say("The leases are in the lab's store, which partition isolate lease cuts off.");
        var askedAt = _loop.Now;
        return Request(() => Store.Acquire(Settings.LeaseName, Settings.OwnerName, TimeToLive), isGranted =>
        {
            if (isGranted == true)
            {
                Store.Granted.Add(_process.Name);
                _tenure = new Tenure(leaseLostCallback) { RenewedAt = askedAt };
                AwaitHeartbeat(_tenure);
            }
            else
            {
                Store.Denied.Add(_process.Name);
            }
        });
    }

    /// <summary>An owner that has lost the lease does not wait for the store. A shard blocks on this task when it stops.</summary>
    public override Task<bool> Release()
    {
        var wasHeld = CheckLease();
        _tenure = null;
        var released = Request(() => Store.Release(Settings.LeaseName, Settings.OwnerName), _ => { });
        return wasHeld ? released : Task.FromResult(true);
    }

    private void AwaitHeartbeat(Tenure tenure) => _loop.After(Interval, _process, () =>
    {
        if (_tenure != tenure || system.WhenTerminated.IsCompleted)
        {
            return;
        }

        var now = _loop.Now;
        if (now + Interval >= tenure.RenewedAt + TimeToLive)
        {
            Lose(tenure, new LeaseTimeoutException($"The lease {Settings.LeaseName} was not renewed within heartbeat-timeout."));
            return;
        }

        AwaitHeartbeat(tenure);
        Send(() => Store.Renew(Settings.LeaseName, Settings.OwnerName, TimeToLive), isRenewed =>
        {
            if (isRenewed)
            {
                tenure.RenewedAt = now;
            }
            else
            {
                Lose(tenure, new LeaseException($"The lease {Settings.LeaseName} has gone to another owner."));
            }
        });
    });

    private void Lose(Tenure tenure, Exception cause)
    {
        if (_tenure == tenure)
        {
            _tenure = null;
            tenure.OnLost?.Invoke(cause);
        }
    }

    /// <param name="operation">Runs in the store.</param>
    /// <param name="onEnd">Gets the answer before the caller does, or null if none came in time.</param>
    private Task<bool> Request(Func<bool> operation, Action<bool?> onEnd)
    {
        var result = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        Send(operation, answer =>
        {
            if (result.TrySetResult(answer))
            {
                onEnd(answer);
            }
        });
        _loop.After(Settings.TimeoutSettings.OperationTimeout, _process, () =>
        {
            if (result.TrySetException(new LeaseTimeoutException($"The store of the lease {Settings.LeaseName} does not answer.")))
            {
                onEnd(null);
            }
        });
        return result.Task;
    }

    /// <summary>If only the way back is cut, the operation takes effect and its answer is lost.</summary>
    private void Send(Func<bool> operation, Action<bool> onAnswer)
    {
        var node = new NodeId(_process.Name);
        if (Store.Cuts.Contains(new Link(node, LeaseLinks.Store)))
        {
            return;
        }

        _loop.After(LeaseStore.Latency, _loop.Driver, () =>
        {
            var answer = operation();
            if (!Store.Cuts.Contains(new Link(LeaseLinks.Store, node)))
            {
                _loop.After(LeaseStore.Latency, _process, () => onAnswer(answer));
            }
        });
    }

    /// <summary>One stretch of time for which the owner has the lease.</summary>
    private sealed class Tenure(Action<Exception>? onLost)
    {
        public Action<Exception>? OnLost => onLost;

        /// <summary>When the last request that the store confirmed was sent.</summary>
        public TimeSpan RenewedAt { get; set; }
    }
}
