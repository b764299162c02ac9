using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Starts a simulated process. Each <see cref="ProgramContext"/> has its own copy of the agent, so the lab calls these methods by name.
/// They name no type of Akka, which may be missing. All processes of a program share the agent's static fields.
/// </summary>
public static class SimulationEntry
{
    private const AkkaUse Uses = AkkaUse.Agent | AkkaUse.Simulation;

    private static readonly ProgramContext Context = (ProgramContext)AssemblyLoadContext.GetLoadContext(typeof(SimulationEntry).Assembly)!;

    /// <summary>The channel of the process whose step is running.</summary>
    public static AgentChannel Channel => World.Current.Process.LocalState switch
    {
        TestProcess test => test.Channel,
        AgentChannel starting => starting,
        var agent => ((SimulatedAgent)agent!).Channel,
    };

    /// <summary>The first step of a process.</summary>
    public static void Prepare(AgentChannel channel)
    {
        var seed = Random.Shared.Next(1 << 30);
        Context.SetUp(channel.Process);
        channel.Process.LocalState = channel;
        channel.Process.ReadResource = (assembly, name, own) => AkkaDefaults.Read(assembly, name, own, channel);
        AgentEvent.Sink = (kind, subject, text) => Channel.OnEvent((int)kind, subject, text);
        AssemblyFallback.Has = name => Context.Has(name) || name == "Microsoft.AspNetCore.Hosting";
        CurrentProcess.Killer = Kill;
        World.Current.Finished += ForgetQueries;

        // Any other program is refused in its next step.
        if (AkkaVersion.WhyNot(Uses) is null)
        {
            SeedAkka(seed);
        }
    }

    /// <summary>Runs the program as a node.</summary>
    public static void Start(AgentChannel channel)
    {
        var config = AgentJson.Read<AgentConfig>(channel.ConfigJson);
        if (config.HasCluster || Context.Has("Akka"))
        {
            AkkaVersion.Require(Uses, config.HasCluster);
        }

        StartAgent(channel, config);
        RunMain(channel);
    }

    /// <summary>Runs the program's Main, and ends its process as .NET would.</summary>
    public static void RunMain(AgentChannel channel)
    {
        var main = Context.Program.EntryPoint!;
        object[] arguments = main.GetParameters().Length == 0 ? [] : [channel.Process.Environment.Arguments];
        channel.Process.RunMain(() => main.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null) as int? ?? 0);
    }

    /// <summary>Serves one of a description's services, under the name of the process.</summary>
    public static Task Serve(AgentChannel channel, string description)
    {
        var host = channel.Process.Name;
        return new ServiceServer(Descriptions.Load(description).Services.Single(one => one.Host == host), channel.Services[host]).Start();
    }

    /// <inheritdoc cref="ClusterApp.RunSetUp"/>
    public static Task<string?> SetUpDatabase(string description) => Descriptions.Load(description).RunSetUp();

    /// <summary>Does the channel's <see cref="TestTask"/>. The listing comes first in a worker, so it also warms Akka up.</summary>
    public static async Task Test(AgentChannel channel)
    {
        var hasAkka = Context.Has("Akka");
        if (hasAkka)
        {
            AkkaVersion.Require(Uses, needsCluster: false);
        }

        channel.Process.LocalState = new TestProcess(channel, new InMemoryStores(channel.Folder, channel.Process.Name) { IsOfTest = true });
        LabStores.Find = () => ((TestProcess)World.Current.Process.LocalState!).Stores;
        AkkaInjection.GuardPersistence();
        if (Context.Has("Akka.DistributedData"))
        {
            AkkaInjection.GuardDurableData();
        }

        if (hasAkka && channel.Test is TestTask.ListAll)
        {
            await WarmUpAkka().ConfigureAwait(false);
        }

        World.Current.Trail?.IsOfLibrary = type => type.Assembly != Context.Program && Exceptions.IsOfAkka(type);
        await TestFramework.Do(Context.Program, channel.Test!).ConfigureAwait(false);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Task WarmUpAkka() => Akka.Actor.ActorSystem.Create("first").Terminate();

    /// <summary>These seeds come from the clock, so processes that start together would draw the same numbers.</summary>
    private static void SeedAkka(int seed)
    {
        AkkaInternals.RandomSeed.Set(null, seed);
        if (Context.Has(AkkaInternals.ChannelSeed.AssemblyName))
        {
            AkkaInternals.ChannelSeed.Set(null, seed);
        }
    }

    private static void Kill()
    {
        World.Current.Process.Exit(SimulatedProcess.Killed);
        World.Current.Halt();
    }

    /// <summary>The static caches of linq2db would keep the mappings and queries of every earlier run.</summary>
    private static void ForgetQueries() => Context.Loaded.FirstOrDefault(one => one.GetName().Name == "linq2db")
        ?.GetType("LinqToDB.Linq.Tools")?.GetMethod("ClearAllCaches", Type.EmptyTypes)?.Invoke(null, null);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void StartAgent(AgentChannel channel, AgentConfig config)
    {
        CurrentProcess.IsOfProgram = Caller.IsUsers;
        LabStores.Find = () => NodeAgent.Current.Stores;
        if (config.HasCluster)
        {
            AkkaInjection.Install();
        }
        else
        {
            AkkaInjection.GuardPersistence();
        }

        NodeAgent.Find = () => World.Current.Process.LocalState as NodeAgent;
        channel.Process.LocalState = new SimulatedAgent(channel, config);
        GenericHostObserver.Install();
    }
}

/// <summary>The state of a simulated process that runs a test method.</summary>
internal sealed record TestProcess(AgentChannel Channel, LabStores Stores);
