using ActorLab.Core;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The service outside the cluster that keeps the leases, as Kubernetes or Azure would. A lease has one owner, until that owner releases it
/// or has not renewed it for its time to live. The store never fails, but a partition can cut nodes off from it.
/// </summary>
public sealed class LeaseStore
{
    /// <summary>Of a request, and again of its answer.</summary>
    public static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<string, (string Owner, TimeSpan ExpiresAt)> _leases = [];

    /// <summary>Those of the partition that is in force.</summary>
    public Set<Link> Cuts { get; set; }

    /// <summary>The nodes that have been told that they got a lease.</summary>
    public HashSet<string> Granted { get; } = [];

    /// <summary>The nodes that have asked for a lease, and were refused or got no answer.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>Of the leases that have not expired.</summary>
    public IEnumerable<string> Owners => _leases.Values.Where(held => Now < held.ExpiresAt).Select(held => held.Owner);

    private static TimeSpan Now => EventLoop.Current.Now;

    public void Erase() => _leases.Clear();

    /// <summary>Its owner gets a lease again, which renews it.</summary>
    public bool Acquire(string name, string owner, TimeSpan timeToLive)
    {
        if (_leases.TryGetValue(name, out var held) && held.Owner != owner && Now < held.ExpiresAt)
        {
            return false;
        }

        _leases[name] = (owner, Now + timeToLive);
        return true;
    }

    /// <summary>Fails if another owner has had the lease in the meantime, even if it is free again.</summary>
    public bool Renew(string name, string owner, TimeSpan timeToLive) => IsOf(name, owner) && Acquire(name, owner, timeToLive);

    public bool Release(string name, string owner) => IsOf(name, owner) ? _leases.Remove(name) : !_leases.ContainsKey(name);

    private bool IsOf(string name, string owner) => _leases.TryGetValue(name, out var held) && held.Owner == owner;
}
