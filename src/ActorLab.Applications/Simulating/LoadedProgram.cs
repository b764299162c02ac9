using System.Reflection;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One copy of a program in this worker, and the <see cref="SimulationEntry"/> of the agent that is loaded beside it.</summary>
internal sealed class LoadedProgram
{
    private static readonly Dictionary<(string Host, string Path), LoadedProgram> OfHosts = [];

    private readonly ProgramContext _context;
    private readonly Type _entry;

    /// <param name="application">Has the description.</param>
    /// <param name="program">What to load.</param>
    /// <param name="scratch">A folder that outlives the worker.</param>
    public LoadedProgram(Application application, ProgramManifest program, string scratch)
    {
        using var outside = new HookSwitch.Off();
        var copies = Path.Combine(scratch, $"{Environment.ProcessId}-program{Count++}");
        _context = new ProgramContext(program.Path, Path.GetDirectoryName(application.Description), copies);
        var agent = _context.LoadFromAssemblyName(typeof(SimulationEntry).Assembly.GetName());
        _entry = agent.GetType(typeof(SimulationEntry).FullName!, throwOnError: true)!;
    }

    /// <summary>How many copies this worker has loaded.</summary>
    public static int Count { get; private set; }

    /// <summary>The copy that all processes of one host share, in all runs. Loading and compiling a new one takes seconds.</summary>
    public static LoadedProgram Of(string host, Application application, ProgramManifest program, string scratch) =>
        OfHosts.GetValueOrDefault((host, program.Path)) ?? (OfHosts[(host, program.Path)] = new(application, program, scratch));

    /// <summary>What the shared copies hold now.</summary>
    public static StaticFields Statics() => new(OfHosts.Values.Select(loaded => loaded._context));

    public void Prepare(AgentChannel channel) => Call(nameof(SimulationEntry.Prepare), channel);

    public void Start(AgentChannel channel) => Call(nameof(SimulationEntry.Start), channel);

    public Task Serve(AgentChannel channel, string description) => (Task)Call(nameof(SimulationEntry.Serve), channel, description)!;

    public Task<string?> SetUpDatabase(string description) => (Task<string?>)Call(nameof(SimulationEntry.SetUpDatabase), description)!;

    public Task Test(AgentChannel channel) => (Task)Call(nameof(SimulationEntry.Test), channel)!;

    private object? Call(string method, params object[] arguments) =>
        _entry.GetMethod(method)!.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
