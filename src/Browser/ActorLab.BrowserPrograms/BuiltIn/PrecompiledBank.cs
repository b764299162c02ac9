using System.Reflection;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The bank until a reader edits it. The site compiles it as the page would, so it needs no compiler. Nobody has chosen its nodes and
/// accounts in its description, so the page's settings do.
/// </summary>
public sealed class PrecompiledBank() : ProgramApplication(new LoadedProgram(Array.ConvertAll(AssemblyNames, Assembly.Load)))
{
    /// <summary>What <see cref="BankSources"/> compile to. The engine's packs have these.</summary>
    public static readonly string[] AssemblyNames = [$"App-{Compiler.Actors}", $"AppTest.Description-{Compiler.Actors}"];

    public override bool IsOwn => false;

    public override SettingFrame[] Parameters => ClusterSetup.Parameters;

    public override string SummaryOf(ClusterSetup setup) => setup.Lesson == LessonValues.Replicator
        ? "Akka's replicator on each node. The commands of crdt change its values."
        : "A small bank: its accounts are sharded, and its tickets a singleton.";

    public override NodeSettings SettingsOf(string? hocon) => new(hocon, new BankRules());

    private protected override LoadedProgram ProgramFor(ClusterSetup setup)
    {
        var program = base.ProgramFor(setup);
        var manifest = program.Manifest!;
        WorkloadManifest[] workloads = [manifest.Workloads[0] with { Keys = setup.Accounts }, .. manifest.Workloads[1..]];
        return program with
        {
            Nodes = [.. Enumerable.Repeat(program.Nodes[0], setup.Nodes)],
            Manifest = manifest with { Workloads = workloads },
            IsPrecompiledBank = true,
        };
    }
}
