using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// A program, as <c>dotnet run</c> would run it. Each node is a <see cref="ProgramProcess"/> that calls its <c>Main</c>. The
/// <see cref="ProgramHooks"/> give that process its console, environment and files, and put <see cref="SystemSettings"/> before those of
/// each actor system that it creates. If the program has a description, <see cref="DescribedClients"/> run it as a simulation does.
/// </summary>
public class ProgramApplication : IPageApplication
{
    private readonly LoadedProgram _program;

    /// <exception cref="BadInput">Its description cannot be used.</exception>
    public ProgramApplication(Compiled code)
        : this(new LoadedProgram(code))
    {
    }

    private protected ProgramApplication(LoadedProgram program)
    {
        _program = program;
        AssemblyFallback.Has = ProgramLibraries.Has;
        NodeAgent.Find = () => ProgramProcess.Current?.Agent;
        OwnEnvironment.Exiting = exitCode => ProgramProcess.Current?.Exit(exitCode);
        OwnEnvironment.CommandLine = () =>
            ProgramProcess.Current?.Start is { } start ? [start.Program.Location, .. start.Manifest.Arguments] : null;
        Waits.NextLine = () => ProgramProcess.Current!.NextLine();
        Waits.RunningProcess = () => ProgramProcess.Current!;
        Waits.Threads = new LoopThreads();
    }

    public virtual bool IsOwn => true;

    public IReadOnlyDictionary<string, bool> Typed => _program.Typed;

    /// <summary>A description says how many nodes there are, and only a description has clients.</summary>
    public virtual SettingFrame[] Parameters =>
        Array.FindAll(ClusterSetup.Parameters, parameter => parameter.Name == (_program.Manifest is null ? "nodes" : "rate"));

    public bool IsOfProgram(System.Reflection.Assembly assembly) => _program.Assemblies.Contains(assembly);

    public virtual string SummaryOf(ClusterSetup setup) => _program.Manifest is { } manifest
        ? $"Your program, with the clients and checks of {manifest.Type}."
        : "Your program.";

    public virtual NodeSettings SettingsOf(string? hocon) => new(hocon, new SettingRules
    {
        KeepsAddresses = _program.Manifest is null && (_program.Nodes.Count > 1 || _program.NeedsOwnAddresses),
    });

    public IApplicationRun Begin(LiveCluster cluster) => new ProgramRun(cluster, ProgramFor(cluster.Setup));

    public IReadOnlyList<Palette> AddPalettes(IReadOnlyList<Palette> ofCluster, ClusterSetup setup, Func<LiveCluster> reach)
    {
        ProgramRun Run() => (ProgramRun)reach().Application;
        List<Palette> palettes = [.. ofCluster, new ProgramCommands(Run).Palette];
        if (_program.IsWeb)
        {
            palettes.Add(new RequestCommands(() => Run().Web!).ToRoutes);
        }

        var storm = new TabStorm(reach).Command;
        if (ProgramFor(setup).Manifest is not { } manifest)
        {
            return _program.Uses("Akka.Cluster") ? [.. palettes, new(OperationPalettes.Client, "Check the run.", [storm])] : palettes;
        }

        if (_program.IsBank && setup.Lesson == LessonValues.Replicator)
        {
            palettes.Add(NodeReplica.PaletteOver(reach));
        }

        var host = new TabOperations(reach);
        Command[] ofBank = _program.IsBank ? BankOperator.CommandsOver(new BankNodes(reach)) : [];
        return new OperationPalettes(manifest.Workloads, manifest.Commands, host).AddTo(palettes, [host.Finish, storm, .. ofBank]);
    }

    public JsonObject ToSpec(ClusterRun run, PageRequest.Spec request)
    {
        var played = (ProgramRun)run.Cluster.Application;
        if (played.WhyNoSpec is { } reason)
        {
            throw new BadInput(reason);
        }

        var printed = played.IsArrangedByLab ? null : new PrintedRuns(run, cluster => [.. ((ProgramRun)cluster.Application).Processes]);
        return ProgramSpec.Answer(run, ProgramFor(run.Setup), printed, request);
    }

    public SearchPlan PlanSearch(ClusterRun run, ClusterPageRequest.PlanSearch request) => SeedTrials.Plan(run, request.FromHere);

    public SeedTrial Try(ClusterPageRequest.TrySeed request, Action<string> report) =>
        new SeedTrials(this, ClusterSetup.Read(request.Setup), request.Plan, report).Try(request.Seed, request.Shrinks);

    private protected virtual LoadedProgram ProgramFor(ClusterSetup setup) => _program;
}
