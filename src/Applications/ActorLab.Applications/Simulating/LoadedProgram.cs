using System.Reflection;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>A program in this worker, and the <see cref="SimulationEntry"/> of the agent that is loaded beside it.</summary>
internal sealed class LoadedProgram
{
    private static readonly Dictionary<ProgramForm, LoadedProgram> Loaded = [];

    private readonly ProgramContext _context;
    private readonly Type _entry;
    private bool _isOutdated;

    private LoadedProgram(ProgramForm form, string scratch, LoadedProgram? earlier)
    {
        _context = new ProgramContext(
            new ProgramAssemblies(form.Library, form.ExtraFolder), Path.Combine(scratch, $"{Environment.ProcessId}-program{Count++}"),
            (library, isLoadedOnce) => CopyOf(new(form, library, isLoadedOnce)), earlier?._context);
        var agent = _context.LoadFromAssemblyName(typeof(SimulationEntry).Assembly.GetName());
        _entry = agent.GetType(typeof(SimulationEntry).FullName!, throwOnError: true)!;
    }

    /// <summary>Asks the lab for the copy of an assembly.</summary>
    public static Func<CopyOrder, string> CopyOf { get; set; } = null!;

    /// <summary>How often this worker has loaded a program.</summary>
    public static int Count { get; private set; }

    /// <summary>The code for a new process. All processes of a program have the same, unless it is loaded afresh.</summary>
    /// <param name="application">The build that it belongs to.</param>
    /// <param name="program">What to load.</param>
    /// <param name="scratch">A folder that outlives the worker.</param>
    public static LoadedProgram Of(Application application, ProgramManifest program, string scratch)
    {
        using var outside = new HookSwitch.Off();
        var form = ProgramForm.Of(application, program);
        if (!Loaded.TryGetValue(form, out var loaded) || loaded._isOutdated || form.IsAfresh)
        {
            loaded = Loaded[form] = new LoadedProgram(form, scratch, earlier: form.IsAfresh ? null : loaded);
        }

        return loaded;
    }

    /// <summary>The user's projects have been built again. Later processes get those, with the packages that are loaded.</summary>
    public static void Outdate()
    {
        foreach (var loaded in Loaded.Values)
        {
            loaded._isOutdated = true;
        }
    }

    public void Prepare(AgentChannel channel) => Call(nameof(SimulationEntry.Prepare), channel);

    public void Start(AgentChannel channel) => Call(nameof(SimulationEntry.Start), channel);

    public void RunMain(AgentChannel channel) => Call(nameof(SimulationEntry.RunMain), channel);

    public Task Serve(AgentChannel channel, string description) => (Task)Call(nameof(SimulationEntry.Serve), channel, description)!;

    public Task<string?> SetUpDatabase(string description) => (Task<string?>)Call(nameof(SimulationEntry.SetUpDatabase), description)!;

    public Task Test(AgentChannel channel) => (Task)Call(nameof(SimulationEntry.Test), channel)!;

    private object? Call(string method, params object[] arguments) =>
        _entry.GetMethod(method)!.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
