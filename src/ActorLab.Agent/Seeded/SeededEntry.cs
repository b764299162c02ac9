using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// What the lab calls, by name, in the agent's copy in a <see cref="ProgramContext"/>. It names no type of Akka, which may be missing.
/// </summary>
internal static class SeededEntry
{
    private static readonly ProgramContext Context = (ProgramContext)AssemblyLoadContext.GetLoadContext(typeof(SeededEntry).Assembly)!;

    private static bool _isInstalled;

    /// <summary>That of the process whose step is under way.</summary>
    public static Guest Guest => World.Current.Process.Tenant switch
    {
        TestProcess test => test.Guest,
        Guest starting => starting,
        var agent => ((SeededAgent)agent!).Guest,
    };

    /// <summary>Before anything else of each run, at its time 0.</summary>
    public static void Reset()
    {
        AssemblyFallback.Has = Context.Has;
        if (Context.Has("Akka"))
        {
            AkkaStatics.Reset(Context);
        }
    }

    /// <summary>In the first step of a node's process. It returns when the program's Main does.</summary>
    public static void Start(Guest guest)
    {
        Enter(guest, needsCluster: true);
        StartAgent(guest);
        var main = Context.Program.EntryPoint!;
        var code = main.Invoke(
            null, BindingFlags.DoNotWrapExceptions, null, main.GetParameters().Length == 0 ? [] : [guest.Arguments], null);
        guest.Process.Exit(code as int? ?? 0);
    }

    /// <summary>In the first step of a test's process.</summary>
    public static Task Test(Guest guest)
    {
        Enter(guest, needsCluster: false);
        guest.Process.Tenant = new TestProcess(guest, new SeededStores(guest.Folder, guest.Process.Name) { IsOfTest = true });
        if (!_isInstalled)
        {
            LabStores.Find = () => ((TestProcess)World.Current.Process.Tenant!).Stores;
            Injection.GuardPersistence();
            _isInstalled = true;
        }

        return SeededTest.Run(Context.Program, guest);
    }

    private static void Enter(Guest guest, bool needsCluster)
    {
        guest.Process.Tenant = guest;
        guest.Process.ReadResource = (assembly, name, own) => SeededDefaults.Read(assembly, name, own, hasAgent: needsCluster);
        AgentEvent.Sink = (kind, subject, text) => Guest.Hear((int)kind, subject, text);
        Lifeline.Killer = () => throw World.Current.Process.Exit(SeededProcess.Killed);
        guest.Process.Assemblies = Context;
        Context.Enter();
        AkkaVersion.Require(needsCluster);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void StartAgent(Guest guest)
    {
        if (!_isInstalled)
        {
            LabStores.Find = () => NodeAgent.Current.Stores;
            Injection.MeetActorSystems();
            HostHooks.Install();
            (NodeAgent.Find, _isInstalled) = (() => World.Current.Process.Tenant as NodeAgent, true);
        }

        guest.Process.Tenant = new SeededAgent(guest, AgentJson.Read<AgentConfig>(guest.Orders));
    }
}

/// <summary>The state of a simulated process that runs a test method.</summary>
internal sealed record TestProcess(Guest Guest, LabStores Stores);
