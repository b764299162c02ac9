using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Starts a simulated process. Each <see cref="ProgramContext"/> has its own copy of the agent, so the lab calls these methods by name.
/// They name no type of Akka, which may be missing.
/// </summary>
internal static class SimulationEntry
{
    private const AkkaUse Uses = AkkaUse.Agent | AkkaUse.Simulation;

    private static readonly ProgramContext Context = (ProgramContext)AssemblyLoadContext.GetLoadContext(typeof(SimulationEntry).Assembly)!;

    private static bool _isInstalled;

    /// <summary>The channel of the process whose step is running.</summary>
    public static AgentChannel Channel => World.Current.Process.LocalState switch
    {
        TestProcess test => test.Channel,
        AgentChannel starting => starting,
        var agent => ((SimulatedAgent)agent!).Channel,
    };

    /// <summary>Undoes what earlier runs left in static fields. Call it first in each run.</summary>
    public static void Reset()
    {
        AssemblyFallback.Has = Context.Has;

        // Any other program is refused as soon as one of its processes starts.
        if (AkkaVersion.WhyNot(Uses) is null)
        {
            AkkaStatics.Reset(Context);
        }
    }

    /// <summary>Runs the program's Main, as the first step of a node's process.</summary>
    public static void Start(AgentChannel channel)
    {
        Enter(channel, needsCluster: true);
        StartAgent(channel);
        var main = Context.Program.EntryPoint!;
        var code = main.Invoke(
            null, BindingFlags.DoNotWrapExceptions, null, main.GetParameters().Length == 0 ? [] : [channel.Arguments], null);
        channel.Process.Exit(code as int? ?? 0);
    }

    /// <summary>Runs a test method, as the first step of its process.</summary>
    public static Task Test(AgentChannel channel)
    {
        Enter(channel, needsCluster: false);
        channel.Process.LocalState = new TestProcess(channel, new InMemoryStores(channel.Folder, channel.Process.Name) { IsOfTest = true });
        if (!_isInstalled)
        {
            LabStores.Find = () => ((TestProcess)World.Current.Process.LocalState!).Stores;
            AkkaInjection.GuardPersistence();
            _isInstalled = true;
        }

        return TestMethodRunner.Run(Context.Program, channel);
    }

    private static void Enter(AgentChannel channel, bool needsCluster)
    {
        channel.Process.LocalState = channel;
        channel.Process.ReadResource = (assembly, name, own) => AkkaDefaults.Read(assembly, name, own, hasAgent: needsCluster);
        AgentEvent.Sink = (kind, subject, text) => Channel.OnEvent((int)kind, subject, text);
        CurrentProcess.Killer = () => throw World.Current.Process.Exit(SimulatedProcess.Killed);
        channel.Process.Assemblies = Context;
        Context.Enter();
        AkkaVersion.Require(Uses, needsCluster);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void StartAgent(AgentChannel channel)
    {
        if (!_isInstalled)
        {
            LabStores.Find = () => NodeAgent.Current.Stores;
            AkkaInjection.Install();
            GenericHostObserver.Install();
            NodeAgent.Find = () => World.Current.Process.LocalState as NodeAgent;
            _isInstalled = true;
        }

        channel.Process.LocalState = new SimulatedAgent(channel, AgentJson.Read<AgentConfig>(channel.ConfigJson));
    }
}

/// <summary>The state of a simulated process that runs a test method.</summary>
internal sealed record TestProcess(AgentChannel Channel, LabStores Stores);
