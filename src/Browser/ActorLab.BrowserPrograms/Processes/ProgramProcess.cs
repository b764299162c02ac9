using System.Diagnostics;
using System.Reflection;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;

namespace ActorLab.BrowserPrograms;

/// <summary>One process of a reader's program, with its own static fields, environment, folder and console.</summary>
internal sealed class ProgramProcess
{
    private const string NoArguments = "It got no arguments: \"commandLineArgs\" in Properties/launchSettings.json gives it some.";

    private static ProgramProcess? _entered;

    private readonly LiveCluster _cluster;
    private readonly RunningNode _node;
    private readonly LoadedProgram _program;
    private readonly SystemSettings _settings;
    private readonly OwnLog _log;
    private readonly StaticFields _statics;
    private readonly Prompts _prompts;

    /// <summary>Ends when the process does, if that is before its <c>Main</c> returns.</summary>
    private readonly TaskCompletionSource _exit = new();

    /// <summary>The actor systems that Akka is starting, each with the settings that the program gave it.</summary>
    private readonly Stack<(RunningNode Node, Config Own)> _starting = new();

    /// <summary>Those that shut down when the process exits.</summary>
    private readonly List<ActorSystem> _withExitHooks = [];

    /// <summary>What <c>Main</c> has returned, or <c>Exit</c> was given. It wins over <see cref="Environment.ExitCode"/>.</summary>
    private int? _givenExitCode;

    /// <summary>Its <see cref="Environment.ExitCode"/>, while other code runs.</summary>
    private int _setExitCode;

    public ProgramProcess(
        LiveCluster cluster, RunningNode node, LoadedProgram program, NodeStart start, SystemSettings settings, OwnLog log)
    {
        _cluster = cluster;
        _node = node;
        _program = program;
        _settings = settings;
        _log = log;
        _statics = new() { HashSalt = Dice.Scramble(Dice.Fold($"{cluster.Setup.Seed} {node.Name} {cluster.Loop.Micros}")) };
        _prompts = new Prompts(program.Typed);
        Start = start;
        var deployed = program.DeployedWith(start.Program);
        Assemblies = new ProcessAssemblies(deployed, lacking: [.. program.Assemblies.Except(deployed)]);
        Agent = new TabAgent(node, start, program);
        Variables = new(start.Manifest.Environment) { ["ACTORLAB_NODE"] = Name, ["TMPDIR"] = $"{Folder}/tmp" };
        node.Process.Entered = Enter;
    }

    /// <summary>The one whose code is running; null for the lab's own work.</summary>
    public static ProgramProcess? Current => _entered?._cluster.Loop == EventLoop.Current ? _entered : null;

    public string Name => _node.Name;

    public NodeStart Start { get; }

    public ProcessAssemblies Assemblies { get; }

    public bool HasOwnOrderOfSets => _program.UsesImmutableHashes;

    public TabAgent Agent { get; }

    public string Folder => NodeFolder.Of(Name);

    public string OutputFolder => NodeFolder.OutputOf(Name);

    public Dictionary<string, string> Variables { get; }

    public ProgramInput Input { get; } = new();

    public OwnLog Log => _log;

    /// <summary>Its actor systems, each with the node that shows it.</summary>
    public List<(RunningNode Node, ExtendedActorSystem System)> Systems { get; } = [];

    public bool HasEnded => _node.Process.IsDead;

    public bool IsReading => Input.IsAwaited && !HasEnded;

    public int ExitCode => _givenExitCode ?? (_entered == this ? Environment.ExitCode : _setExitCode);

    /// <summary>What its <c>Main</c> has thrown, as a sentence; null if nothing.</summary>
    public string? Crash { get; private set; }

    /// <summary>From now on, the work of this owner belongs to no process of the program.</summary>
    public static void RunOutside(LoopProcess owner)
    {
        var statics = new StaticFields();
        owner.Entered = () =>
        {
            SwitchTo(null);
            statics.Enter();
        };
        owner.Entered();
    }

    /// <summary>Akka's threads are in the background, so the process ends when its <c>Main</c> does.</summary>
    public async Task Run()
    {
        NodeFolder.Fill(Name, Start.Program);
        await Task.WhenAny(RunMain(), _exit.Task).ConfigureAwait(false);
        _log.Flush(Name);
    }

    /// <summary>Ends the process at once, and leaves the running step by an exception.</summary>
    public void Exit(int code)
    {
        _givenExitCode = code;
        _log.Flush(Name);
        _cluster.End(_node, isOrderly: true);
        throw new OperationCanceledException($"{Name} has exited.");
    }

    public Task<string?> NextLine()
    {
        _log.Flush(Name);
        _prompts.Ask(_log.Printed, Name);
        _prompts.Answer(Input.Ahead);
        return Input.NextLine();
    }

    public void Type(string line)
    {
        _log.Add(Name, "typed", $"> {line}");
        _log.AddPrinted(Name, PrintedAs.Typed, line);
        _prompts.Answer(Input.IsAwaited ? line : null);
        _cluster.Loop.Post(_node.Process, new Action(() => Input.Add(line)));
    }

    /// <summary>Called before Akka starts an actor system. A second one with remoting becomes a node of its own on the stage.</summary>
    /// <returns>The settings that it gets.</returns>
    public Config BeginSystem(string name, Config given, ActorSystemSetup setup)
    {
        var own = _settings.WithReaders(Name, given);
        var provider = SystemSettings.ProviderOf(own, setup);
        var node = _node;
        if (provider is ProviderSelection.Cluster or ProviderSelection.Remote && HasLiveRemoting())
        {
            node = _cluster.AddGuest(_node);
            node.IsStandalone = provider is not ProviderSelection.Cluster;
            node.Process.Entered = Enter;
        }

        _starting.Push((node, own));
        _cluster.Loop.Process = node.Process; // the plugins take the running process for theirs
        return _settings.For(node, Start, name, provider, own);
    }

    /// <summary>Called when Akka has started the actor system, before the program gets it.</summary>
    public void EndSystem(ExtendedActorSystem system)
    {
        var (node, own) = _starting.Pop();
        if (node.System is null || node.System.WhenTerminated.IsCompleted || system.Provider is Akka.Remote.IRemoteActorRefProvider)
        {
            node.Attach(system, _cluster.Judges, _settings.Size);
        }

        if (_node.System == system)
        {
            Agent.Adopt(system);
        }

        Systems.RemoveAll(earlier => earlier.System.WhenTerminated.IsCompleted);
        Systems.Add((node, system));
        Agent.Watch.FollowFailuresAndClaims(system);
        EventTap.On(system, logged => BrowserGaps.StopIfCauseOf(((Error)logged).Cause, node.Name), typeof(Error));
        _log.Watch(system, node.Name, LoggerOverrides.ShownLevel(own));
        FollowShutdown(node, system, own.GetConfig("akka.coordinated-shutdown") ?? Config.Empty);
        _cluster.Loop.Process = _node.Process;
    }

    /// <summary>These exceptions say nothing of their own.</summary>
    private static Exception WithoutWrappers(Exception error) =>
        error is AggregateException or TargetInvocationException or TypeInitializationException && error.InnerException is { } inner
            ? WithoutWrappers(inner)
            : error;

    /// <summary>The tab has one <see cref="Environment.ExitCode"/>, so it holds that of the process whose code is running.</summary>
    private static void SwitchTo(ProgramProcess? next)
    {
        if (next != _entered)
        {
            _entered?._setExitCode = Environment.ExitCode;
            Environment.ExitCode = next?._setExitCode ?? 0;
            _entered = next;
        }
    }

    private void Enter()
    {
        SwitchTo(this);
        _statics.Enter();
    }

    private bool HasLiveRemoting() =>
        _node.System is { Provider: Akka.Remote.IRemoteActorRefProvider, WhenTerminated.IsCompleted: false } || _starting.Count > 0;

    /// <summary>Akka's own ways to tie an actor system to its process are off, because they would act on the whole tab.</summary>
    private void FollowShutdown(RunningNode node, ActorSystem system, Config shutdown)
    {
        if (shutdown.GetBoolean("run-by-clr-shutdown-hook", true))
        {
            _withExitHooks.Add(system);
        }

        if (shutdown.GetBoolean("exit-clr", false))
        {
            system.WhenTerminated.ContinueWith(_ => _exit.TrySetResult(), TaskScheduler.Default);
        }
        else if (node != _node)
        {
            system.WhenTerminated.ContinueWith(_ => _cluster.End(node, isOrderly: true), TaskScheduler.Default);
        }

        // A program without a host does not notice the signal to stop. Its process exits, which shuts its actor systems down.
        _node.Stop ??= () => RunExitHooks().ContinueWith(_ => _exit.TrySetResult(), TaskScheduler.Default);
    }

    private Task RunExitHooks() => Task.WhenAll(_withExitHooks.Where(system => !system.WhenTerminated.IsCompleted).ToList()
        .Select(system => CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClrExitReason.Instance)));

    private async Task RunMain()
    {
        var main = Start.Program.EntryPoint!;
        LoopThreads.KeepThread();
        try
        {
            object[] arguments = main.GetParameters().Length == 0 ? [] : [Start.Manifest.Arguments.ToArray()];
            var result = main.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);
            await (result as Task ?? Task.CompletedTask).ConfigureAwait(false);
            _givenExitCode ??= result switch { Task<int> task => task.Result, int code => code, _ => null };
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            if (!HasEnded && error.GetBaseException() is not CodeHalted && !BrowserGaps.StopIfCauseOf(error, Name))
            {
                Crash = SentenceOf(WithoutWrappers(error));
                _log.Add(Name, "error", Crash);
            }

            return;
        }

        if (Systems.Count == 0 && main.GetParameters().Length > 0 && Start.Manifest.Arguments.Length == 0 && UsesAkka())
        {
            _log.Flush(Name);
            _log.Add(Name, "warn", $"{Name} ended before it started an actor system. {NoArguments}");
        }

        await RunExitHooks().ConfigureAwait(false);
    }

    private bool UsesAkka() => Start.Program.GetReferencedAssemblies().Any(library => library.Name == "Akka");

    private string SentenceOf(Exception error)
    {
        var method = new StackTrace(error).GetFrames().Select(frame => frame.GetMethod())
            .FirstOrDefault(frame => _program.Assemblies.Contains(frame?.DeclaringType?.Assembly));

        // The compiler names the class of an async method <Name>d__1, a lambda <Name>b__1, and a local function <Outer>g__Name|1.
        var name = method?.Name == "MoveNext" ? method.DeclaringType!.Name : method?.Name;
        name = name?.Split("g__")[^1].TrimStart('<').Split('>', '|')[0].Replace(Waits.TwinSuffix, "", StringComparison.Ordinal);
        var place = name is null ? "" : $" in {name}";
        var lacksArguments = name == "Main" && error is IndexOutOfRangeException && Start.Manifest.Arguments.Length == 0;
        var hint = lacksArguments ? $" {NoArguments}" : "";
        var messages = new[] { error, error.GetBaseException() }.Distinct()
            .Select(part => $"{SafeText.Shorten(part.Message, 300).TrimEnd('.')}.");
        return $"{Name} threw {error.GetType().Name}{place}: {string.Join(' ', messages)}{hint}";
    }
}
