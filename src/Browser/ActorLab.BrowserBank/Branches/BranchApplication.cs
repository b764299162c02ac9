using System.Text.Json.Nodes;
using ActorLab.BankCommands;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserBank;

/// <summary>The built-in bank. The page calls its <see cref="Bank.Branch"/>, so it starts without a compiler or a host.</summary>
internal sealed class BranchApplication : IPageApplication
{
    public bool IsOwn => false;

    public SettingFrame[] Parameters => ClusterSetup.Parameters;

    public bool IsOfProgram(System.Reflection.Assembly assembly) => assembly == typeof(Bank.Branch).Assembly;

    public string SummaryOf(ClusterSetup setup) => setup.HasBank
        ? "A small bank: its accounts are sharded, and its tickets a singleton."
        : "Akka's replicator on each node. The commands of crdt change its values.";

    public NodeSettings SettingsOf(string? hocon) => new(hocon, new BranchRules());

    public IApplicationRun Begin(LiveCluster cluster) => new BranchRun(cluster);

    public IEnumerable<Palette> PalettesOf(ClusterSetup setup, Func<LiveCluster> reach) =>
        [setup.HasBank ? new BankPalette(new BankNodes(reach)).Palette : NodeReplica.PaletteOver(reach)];

    public JsonObject ToSpec(ClusterRun run, PageRequest.Spec request) => ClusterSpec.Answer(run, request);
}
