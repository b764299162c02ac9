using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Util;
using Akka.Util.Internal;

namespace ActorLab.BrowserCluster;

/// <summary>The static fields of Akka and .NET through which one run would change the next. All nodes of a run share them.</summary>
internal static class SharedStatics
{
    public static void Reset(long seed)
    {
        // This clock counts from its first use.
        RuntimeHelpers.RunClassConstructor(Type.GetType("Akka.Util.MonotonicClock, Akka")!.TypeHandle);
        ValueOf<ThreadLocal<Random>>(typeof(ThreadLocalRandom), "_rng").Value = new Random(seed.GetHashCode());
        FieldOf(Random.Shared.GetType(), "t_random").SetValue(null, null);
        ValueOf<AtomicCounter>(typeof(Akka.Event.EventStream), "UnsubscribersCounter").GetAndSet(0);
        ValueOf<AtomicCounter>(Type.GetType("Akka.Remote.Transport.AkkaProtocolTransport, Akka.Remote")!, "UniqueId").GetAndSet(0);
        ValueOf<AtomicCounterLong>(typeof(Akka.DistributedData.VersionVector), "Counter").GetAndSet(1);
    }

    private static T ValueOf<T>(Type owner, string name) => (T)FieldOf(owner, name).GetValue(null)!;

    private static FieldInfo FieldOf(Type owner, string name) =>
        owner.GetField(name, BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
        ?? throw new MissingFieldException(owner.Name, name);
}
