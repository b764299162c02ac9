using System.Runtime.CompilerServices;
using ActorLab.Agent;
using ActorLab.Seeded;
using Akka.Util.Internal;

namespace ActorLab.BrowserCluster;

/// <summary>The static fields of Akka and .NET through which one run would change the next. All nodes of a run share them.</summary>
internal static class SharedStatics
{
    public static void Reset(long seed)
    {
        // This clock counts from its first use.
        RuntimeHelpers.RunClassConstructor(((Type)AkkaInternals.MonotonicClock.Info).TypeHandle);
        AkkaInternals.SharedRandom.Get<ThreadLocal<Random>>(null).Value = new Random(seed.GetHashCode());
        AkkaInternals.LoggerCount.Set(null, 0);
        AkkaInternals.UnsubscriberCount.Get<AtomicCounter>(null).GetAndSet(0);
        AkkaInternals.TransportCount.Get<AtomicCounter>(null).GetAndSet(0);
        AkkaInternals.VersionCount.Get<AtomicCounterLong>(null).GetAndSet(1);
        DotNetInternals.OfBrowser.ForgetSharedRandom();
    }
}
