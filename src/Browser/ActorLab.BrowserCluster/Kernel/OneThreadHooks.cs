using ActorLab.Seeded;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The browser's .NET refuses blocking waits and new threads with one check. Waits must get past it, because <see cref="LoopHooks"/> runs
/// the loop in them.
/// </summary>
public static class OneThreadHooks
{
    [Hook("System.Runtime.CompilerServices.RuntimeFeature", "ThrowIfMultithreadingIsNotSupported()")]
    public static void AllowWaits()
    {
    }

    [Hook(DotNetInternals.StartThread)]
    public static void StartThread(object thread) => throw new PlatformNotSupportedException();
}
