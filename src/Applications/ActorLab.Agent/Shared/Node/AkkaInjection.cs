using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Remote;
using Akka.Serialization;

namespace ActorLab.Agent;

/// <summary>Makes Akka.NET call the agent whenever the program creates an actor system or starts a store.</summary>
internal static class AkkaInjection
{
    public const string OwnRemoting =
        "It starts remoting with a provider that the lab cannot configure: set akka.actor.provider = cluster.";

    public static void Install()
    {
        AkkaSettings.Redirect(ProviderSelection.Cluster.Instance, typeof(LabProvider));
        AkkaSettings.Redirect(ProviderSelection.Remote.Instance, typeof(LabRemoteProvider));

        // Akka's default provider cannot be renamed, but a system asks its setup for serializers before it starts any actor.
        AkkaSettings.AddToEmptySetup(SerializationSetup.Create(system =>
        {
            if (system.Provider is IRemoteActorRefProvider and not (LabProvider or LabRemoteProvider))
            {
                AgentEvent.Refuse(OwnRemoting);
            }

            StoreGuard.Require(system.Settings, LabStores.Find());
            return [];
        }));
        GuardPersistence();
    }

    /// <summary>Guards the durable stores of a test. Those of a node are guarded by <see cref="LabProvider"/>.</summary>
    public static void GuardDurableData() => AkkaSettings.Redirect(ProviderSelection.Cluster.Instance, typeof(TestClusterProvider));

    public static void GuardPersistence()
    {
        if (AssemblyFallback.Has("Akka.Persistence"))
        {
            Guard();
        }

        // Compiling this loads Akka.Persistence.
        [MethodImpl(MethodImplOptions.NoInlining)]
        static void Guard() => GuardedPersistence.Install();
    }
}
