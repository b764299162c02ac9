using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Makes a program a node, before its first line runs.</summary>
internal static class Injection
{
    private static readonly Version Oldest = new(1, 5, 71);
    private static readonly Version TooNew = new(1, 6);

    public static void Begin(AgentConfig config)
    {
        Lifeline.Hold(config.ParentPid);
        AssemblyFallback.Install(config.Drivers);
        RequireAkka(needsCluster: true);
        Attach(config);
    }

    public static void RequireAkka(bool needsCluster)
    {
        if (AssemblyFallback.OfProgram("Akka")?.GetName().Version is not { } version)
        {
            AgentEvent.Refuse("It does not use Akka.NET: name the project that creates the actor system.");
        }
        else if (version < Oldest || version >= TooNew)
        {
            AgentEvent.Refuse($"It uses Akka.NET {version.ToString(3)}, and the lab needs {Oldest} or a later 1.5: update its packages.");
        }
        else if (needsCluster && AssemblyFallback.OfProgram("Akka.Cluster") is null)
        {
            AgentEvent.Refuse("It has no cluster: add the package Akka.Cluster, and set akka.actor.provider = cluster.");
        }
    }

    public static void RedirectProviders()
    {
        PrivateMembers.Redirect(ProviderSelection.Cluster.Instance, typeof(LabProvider));
        PrivateMembers.Redirect(ProviderSelection.Remote.Instance, typeof(RefusingProvider));
        PrivateMembers.Redirect(ProviderSelection.Local.Instance, typeof(RefusingProvider));
    }

    /// <summary>A method of its own, because compiling it loads Akka.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Attach(AgentConfig config)
    {
        var node = new ProcessAgent(config);
        NodeAgent.Find = () => node;
        RedirectProviders();
        HostHooks.Install();
        AppDomain.CurrentDomain.AssemblyLoad += (_, load) => RefuseOwnRemoting(node, load.LoadedAssembly);
        ThreadPool.QueueUserWorkItem(_ => AgentPort.Open(node));
    }

    /// <summary>Remoting is about to listen without the lab's provider, so the program's own addresses would be used.</summary>
    private static void RefuseOwnRemoting(NodeAgent node, Assembly loaded)
    {
        if (!node.IsConfigured && loaded.GetName().Name == "DotNetty.Transport")
        {
            AgentEvent.Refuse("It starts remoting with a provider that the lab cannot configure: set akka.actor.provider = cluster.");
        }
    }
}
