using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The methods of Akka that are hooked for a reader's program. They only supply settings and watch. The site patches the assemblies of
/// the engine for programs with these and the other <see cref="Owners"/>.
/// </summary>
public static class ProgramHooks
{
    private const string Create = "CreateAndStartSystem(String,Config,ActorSystemSetup)";

    /// <summary>The kinds of dispatcher that Akka has. Each starts threads, or needs a synchronization context.</summary>
    private static readonly string[] OwnDispatchers =
        ["Dispatcher", "PinnedDispatcher", "ForkJoinDispatcher", "TaskDispatcher", "SynchronizedDispatcher"];

    /// <summary>All classes that have hooks.</summary>
    public static Type[] Owners =>
    [
        typeof(LoopHooks), typeof(ProgramHooks), typeof(ProcessHooks), typeof(ConsoleHooks), typeof(HostHooks), typeof(TypeHooks),
        typeof(StoreHooks), typeof(MessageHooks), typeof(BlockedActor), typeof(WebHooks), typeof(OneThreadHooks),
    ];

    [Hook("Akka.Actor.ActorSystem", Create, "Akka", IsBefore = true)]
    public static void BeginSystem(ref string name, ref Config config, ref ActorSystemSetup setup)
    {
        if (ProgramProcess.Current is { } process)
        {
            config = process.BeginSystem(name, config ?? Config.Empty, setup ?? ActorSystemSetup.Empty);
        }
    }

    [Hook("Akka.Actor.ActorSystem", Create, "Akka", IsAfter = true)]
    public static ActorSystem EndSystem(ActorSystem system, string name, Config config, ActorSystemSetup setup)
    {
        ProgramProcess.Current?.EndSystem((ExtendedActorSystem)system);
        return system;
    }

    /// <summary>A dispatcher may be defined anywhere in the settings. It keeps its name, its throughput and its threads.</summary>
    [Hook("Akka.Dispatch.Dispatchers", "ConfiguratorFrom(Config)", "Akka", IsBefore = true)]
    public static void ConfigureDispatcher(object dispatchers, ref Config config)
    {
        if (ThreadsOf(config) is > 0 and var threads)
        {
            config = ConfigurationFactory.ParseString($"threads-in-tab = {threads}").WithFallback(config);
        }

        if (OwnDispatchers.Contains(config.GetString("type")))
        {
            var onTheLoop = SettingRules.OfEverySystem.GetString("dispatcher");
            config = ConfigurationFactory.ParseString($"type = \"{onTheLoop}\"").WithFallback(config);
        }
    }

    /// <returns>The most threads that a dispatcher of the program's actors has on any machine; 0 if it uses .NET's pool.</returns>
    private static int ThreadsOf(Config dispatcher)
    {
        var id = dispatcher.GetString("id", "");
        var isOfAkka = id.StartsWith("akka.", StringComparison.Ordinal) && id != Akka.Dispatch.Dispatchers.DefaultDispatcherId;
        var threads = dispatcher.GetInt("dedicated-thread-pool.thread-count", dispatcher.GetInt("fork-join-executor.parallelism-max"));
        return dispatcher.GetString("type") switch
        {
            _ when isOfAkka => 0,
            "ForkJoinDispatcher" => threads,
            "PinnedDispatcher" => int.MaxValue,
            "TaskDispatcher" or "SynchronizedDispatcher" => 0,
            _ => dispatcher.GetString("executor") == "fork-join-executor" ? threads : 0,
        };
    }
}
