using ActorLab.Seeded;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>Counts the blocked threads of one process's pool, and stops the run by the rule of <see cref="StarvationCheck"/>.</summary>
internal sealed class PoolStarvation
{
    private int _blocked;

    /// <summary>A dispatcher with a <see cref="ThreadLimit"/> has its own threads.</summary>
    public static bool UsesPool(ActorCell? actor) => (actor?.Dispatcher as ILimitedDispatcher)?.Limit is null;

    public void Block((string File, int Line) place)
    {
        if (++_blocked == StarvationCheck.MaxThreads + 1)
        {
            EventLoop.Current.After(StarvationCheck.Grace, EventLoop.Current.Process, () => StopIfStillBlocked(place));
        }
    }

    public void Release() => _blocked--;

    private void StopIfStillBlocked((string File, int Line) place)
    {
        if (_blocked > StarvationCheck.MaxThreads)
        {
            CodeGuard.Stop($"line {place.Line} of {place.File} blocks one of {_blocked:N0} threads, which starves .NET's thread pool "
                + "on a real machine, but not in the tab: use await in an async handler, or PipeTo; dotnet run shows the delays");
        }
    }
}
