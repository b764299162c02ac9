using System.Reflection;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The <see cref="SeededEntry"/> of the agent's copy that is loaded beside a program.</summary>
internal sealed class LoadedProgram
{
    private static readonly Dictionary<string, LoadedProgram> Known = [];

    private readonly Type _entry;

    private LoadedProgram(ProgramContext context) => _entry =
        context.LoadFromAssemblyName(typeof(SeededEntry).Assembly.GetName()).GetType(typeof(SeededEntry).FullName!, throwOnError: true)!;

    public static LoadedProgram Of(Application application, ProgramManifest program) => Known.GetValueOrDefault(program.Path)
        ?? (Known[program.Path] = new(ProgramContext.Of(program.Path, Path.GetDirectoryName(application.Description))));

    public void Reset() => Call(nameof(SeededEntry.Reset));

    public void Start(Guest guest) => Call(nameof(SeededEntry.Start), guest);

    public Task Test(Guest guest) => (Task)Call(nameof(SeededEntry.Test), guest)!;

    private object? Call(string method, params object[] arguments) =>
        _entry.GetMethod(method)!.Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
