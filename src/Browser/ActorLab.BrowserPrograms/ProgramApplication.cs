using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using Akka.Actor.Internal;
using Akka.Dispatch;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// A reader's program, as <c>dotnet run</c> would run it. Each node is a <see cref="ProgramProcess"/> that calls its <c>Main</c>. The
/// <see cref="ProgramHooks"/> give that process its console, environment and files, and put <see cref="SystemSettings"/> before those of
/// each actor system that it creates. If the program has a description, <see cref="DescribedClients"/> run it as a simulation does.
/// </summary>
internal sealed class ProgramApplication : IPageApplication
{
    private readonly LoadedProgram _program;

    /// <exception cref="BadInput">Its description cannot be used.</exception>
    public ProgramApplication(Compiled code)
    {
        AssemblyFallback.Has = ProgramLibraries.Has;
        NodeAgent.Find = () => ProgramProcess.Current?.Agent;
        OwnEnvironment.Exiting = exitCode => ProgramProcess.Current?.Exit(exitCode);
        OwnEnvironment.CommandLine = () =>
            ProgramProcess.Current?.Start is { } start ? [start.Program.Location, .. start.Manifest.Arguments] : null;
        Waits.NextLine = () => ProgramProcess.Current!.NextLine();
        Waits.RunningProcess = () => ProgramProcess.Current!;
        Waits.IsInPlainHandler = () =>
            InternalCurrentActorCellKeeper.Current is not null && TaskScheduler.Current is not ActorTaskScheduler;
        _program = new LoadedProgram(code);
    }

    public bool IsOwn => true;

    public IReadOnlyDictionary<string, bool> Typed => _program.Typed;

    /// <summary>A description says how many nodes there are, and only a description has clients.</summary>
    public SettingFrame[] Parameters =>
        Array.FindAll(ClusterSetup.Parameters, parameter => parameter.Name == (_program.Manifest is null ? "nodes" : "rate"));

    public bool IsOfProgram(System.Reflection.Assembly assembly) => OwnAssemblies.Has(assembly);

    public string SummaryOf(ClusterSetup setup) => _program.Manifest is { } manifest
        ? $"Your program, with the clients and checks of {manifest.Type}."
        : "Your program.";

    public NodeSettings SettingsOf(string? hocon) => new(hocon, new SettingRules
    {
        KeepsAddresses = _program.Manifest is null && (_program.Nodes.Count > 1 || _program.NeedsOwnAddresses),
    });

    public IApplicationRun Begin(LiveCluster cluster) => new ProgramRun(cluster, _program);

    public IEnumerable<Palette> PalettesOf(ClusterSetup setup, Func<LiveCluster> reach)
    {
        ProgramRun Run() => (ProgramRun)reach().Application;
        var program = new ProgramCommands(Run).Palette;
        return _program.Manifest is null ? [program] : [program, new ClientCommands(() => Run().Clients!).Palette];
    }

    public JsonObject ToSpec(ClusterRun run, PageRequest.Spec request)
    {
        var played = (ProgramRun)run.Cluster.Application;
        var printed = played.IsArrangedByLab ? null : new PrintedRuns(run, cluster => [.. ((ProgramRun)cluster.Application).Processes]);
        return ProgramSpec.Answer(run, _program, printed, request);
    }
}
