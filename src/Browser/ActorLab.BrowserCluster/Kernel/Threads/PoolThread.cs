using System.Runtime.CompilerServices;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The thread-local values of one of a process's threads. As a pool reuses its threads, a <see cref="VirtualThread"/> takes over the
/// values of the first one that is free.
/// </summary>
internal sealed class PoolThread(VirtualThread user)
{
    private static readonly ConditionalWeakTable<object, List<PoolThread>> ByProcess = [];

    private readonly ConditionalWeakTable<object, object> _values = [];
    private VirtualThread _user = user;

    public static PoolThread Of(VirtualThread thread)
    {
        var pool = ByProcess.GetOrCreateValue(Waits.RunningProcess() ?? EventLoop.Current);
        var taken = pool.Find(known => known._user == thread) ?? pool.Find(known => known._user.Holds == 0);
        if (taken is null)
        {
            pool.Add(taken = new PoolThread(thread));
        }

        taken._user = thread;
        return taken;
    }

    public object ValueOf(object key, Func<object, object> make) => _values.GetOrAdd(key, make);
}
