using System.Reflection;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The <see cref="SimulationEntry"/> of the agent's copy that is loaded beside a program.</summary>
internal sealed class LoadedProgram
{
    private static readonly Dictionary<string, LoadedProgram> Known = [];

    private readonly Type _entry;

    private LoadedProgram(ProgramContext context)
    {
        var agent = context.LoadFromAssemblyName(typeof(SimulationEntry).Assembly.GetName());
        _entry = agent.GetType(typeof(SimulationEntry).FullName!, throwOnError: true)!;
    }

    public static LoadedProgram Of(Application application, ProgramManifest program)
    {
        if (!Known.TryGetValue(program.Path, out var loaded))
        {
            loaded = new LoadedProgram(ProgramContext.Of(program.Path, Path.GetDirectoryName(application.Description)));
            Known[program.Path] = loaded;
        }

        return loaded;
    }

    public void Reset() => Call(nameof(SimulationEntry.Reset));

    public void Start(AgentChannel channel) => Call(nameof(SimulationEntry.Start), channel);

    public Task Test(AgentChannel channel) => (Task)Call(nameof(SimulationEntry.Test), channel)!;

    private object? Call(string method, params object[] arguments) =>
        _entry.GetMethod(method)!.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
