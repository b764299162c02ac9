using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Remote;
using Akka.Serialization;

namespace ActorLab.Agent;

/// <summary>Makes a program a node, before its first line runs.</summary>
internal static class Injection
{
    private const string OwnRemoting =
        "It starts remoting with a provider that the lab cannot configure: set akka.actor.provider = cluster.";

    public static void Begin(AgentConfig config)
    {
        Lifeline.Hold(config.ParentPid);
        AssemblyFallback.Install(config.Drivers);
        AkkaVersion.Require(needsCluster: true);
        Attach(config);
    }

    /// <summary>From here on, every actor system of the program comes to the agent.</summary>
    public static void MeetActorSystems()
    {
        PrivateMembers.Redirect(ProviderSelection.Cluster.Instance, typeof(LabProvider));
        PrivateMembers.Redirect(ProviderSelection.Remote.Instance, typeof(LabRemoteProvider));

        // Akka's default provider cannot be renamed, but a system asks its setup for serializers before it starts any actor.
        PrivateMembers.AddToEmptySetup(SerializationSetup.Create(system =>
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

    public static void GuardPersistence()
    {
        if (AssemblyFallback.Has("Akka.Persistence"))
        {
            Install();
        }

        [MethodImpl(MethodImplOptions.NoInlining)]
        static void Install() => GuardedPersistence.Install();
    }

    /// <summary>A method of its own, because compiling it loads Akka.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Attach(AgentConfig config)
    {
        var node = new ProcessAgent(config);
        NodeAgent.Find = () => node;
        LabStores.Find = () => node.Stores;
        OutsideConnections.Watch(node.IsOfLab, config.RefusesConnections);
        MeetActorSystems();
        HostHooks.Install();
        AppDomain.CurrentDomain.AssemblyLoad += (_, load) => Check(node, load.LoadedAssembly);
        ThreadPool.QueueUserWorkItem(_ => AgentPort.Open(node));
    }

    private static void Check(NodeAgent node, Assembly loaded)
    {
        // Remoting is about to listen without the lab's provider, so the program's own addresses would be used.
        if (!node.Systems.HasRemoting && loaded.GetName().Name == "DotNetty.Transport")
        {
            AgentEvent.Refuse(OwnRemoting);
        }

        // The program's own was loaded when it was guarded.
        if (loaded.GetName().Name == "Akka.Persistence" && !node.Config.KeepsJournal)
        {
            AgentEvent.Refuse($"It loads a second copy of Akka.Persistence, whose stores the lab cannot replace: {LabStores.UseOwn}.");
        }
    }
}
