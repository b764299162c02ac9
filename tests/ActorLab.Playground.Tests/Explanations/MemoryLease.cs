using ActorLab.Applications;
using ActorLab.BrowserCluster;
using Akka.Coordination;

namespace ActorLab.Tests.Playground;

/// <summary>A lease that every node can reach, for <c>lease-majority</c>. The page itself has none.</summary>
internal sealed class MemoryLease(LeaseSettings settings) : Lease(settings)
{
    private static NodeProcess? _holder;

    private readonly NodeProcess _process = NodeProcess.Current;

    /// <summary>The nodes that have got it in this run.</summary>
    public static HashSet<string> Winners { get; } = [];

    /// <summary>The nodes that were refused in this run.</summary>
    public static HashSet<string> Losers { get; } = [];

    public static List<HoconSetting> AkkaSettings => HoconSetting.AllIn($"""
        akka.cluster.split-brain-resolver.active-strategy = lease-majority
        akka.cluster.split-brain-resolver.lease-majority.lease-implementation = memory-lease
        memory-lease.lease-class = "{typeof(MemoryLease).AssemblyQualifiedName}"
        """);

    public static void Reset()
    {
        _holder = null;
        Winners.Clear();
        Losers.Clear();
    }

    public override Task<bool> Acquire()
    {
        if (_holder is not { IsDead: false })
        {
            _holder = _process;
        }

        (CheckLease() ? Winners : Losers).Add(_process.Name);
        return Task.FromResult(CheckLease());
    }

    public override Task<bool> Acquire(Action<Exception> leaseLostCallback) => Acquire();

    public override bool CheckLease() => _holder == _process;

    public override Task<bool> Release()
    {
        if (CheckLease())
        {
            _holder = null;
        }

        return Task.FromResult(true);
    }
}
