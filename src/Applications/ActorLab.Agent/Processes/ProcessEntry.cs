using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Agent;

/// <summary>Makes a real process a node, before the first line of its program runs.</summary>
internal static class ProcessEntry
{
    public static void Begin(AgentConfig config)
    {
        Lifeline.Hold(config.ParentPid);
        if (OperatingSystem.IsWindows())
        {
            WindowsTermination.Listen();
        }

        AssemblyFallback.Install(config.Drivers);
        AkkaVersion.Require(AkkaUse.Agent, needsCluster: true);
        Attach(config);
    }

    /// <summary>A method of its own, because compiling it loads Akka.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Attach(AgentConfig config)
    {
        CurrentProcess.IsOfProgram = ProcessAgent.IsOfProgram;
        var node = new ProcessAgent(config);
        NodeAgent.Find = () => node;
        LabStores.Find = () => node.Stores;
        OutsideConnections.Watch(node);
        AkkaInjection.Install();
        if (config.RecordsMessages)
        {
            RecordingProvider.Install(node);
        }

        GenericHostObserver.Install();
        AppDomain.CurrentDomain.AssemblyLoad += (_, load) => Check(node, load.LoadedAssembly);
        ThreadPool.QueueUserWorkItem(_ => AgentPort.Open(node));
    }

    private static void Check(NodeAgent node, Assembly loaded)
    {
        // Remoting is about to listen without the lab's provider, so the program's own addresses would be used.
        if (!node.Systems.HasRemoting && loaded.GetName().Name == "DotNetty.Transport")
        {
            AgentEvent.Refuse(AkkaInjection.OwnRemoting);
        }

        // The program's own was loaded when it was guarded.
        if (loaded.GetName().Name == "Akka.Persistence" && !node.Config.KeepsJournal)
        {
            AgentEvent.Refuse($"It loads a second copy of Akka.Persistence, whose stores the lab cannot replace: {LabStores.UseOwn}.");
        }
    }
}
