using System.Text.Json.Nodes;
using ActorLab.BankCommands;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.BrowserBank;

/// <summary>
/// Actors that have a class <c>Branch</c> and no <c>Main</c>. These are the built-in bank, which so starts without a compiler or a host,
/// and the code in links and browsers from before the page ran whole programs.
/// </summary>
/// <param name="code">A reader's assembly; null for the bank.</param>
internal sealed class BranchApplication(byte[]? code = null) : IPageApplication
{
    public bool IsOwn => code is not null;

    public SettingFrame[] Parameters => ClusterSetup.Parameters;

    /// <summary>A copy in which the settings' types are looked up. Each run has another.</summary>
    private System.Reflection.Assembly Own => field ??= OwnAssemblies.LoadAfresh(code!)[0];

    public bool IsOfProgram(System.Reflection.Assembly assembly) => assembly == typeof(Bank.Branch).Assembly || OwnAssemblies.Has(assembly);

    public string SummaryOf(ClusterSetup setup) => setup.HasBank
        ? "A small bank: its accounts are sharded, and its tickets a singleton."
        : "Akka's replicator on each node. The commands of crdt change its values.";

    public NodeSettings SettingsOf(string? hocon) => new(hocon, new BranchRules(IsOwn ? () => Own : null));

    public IApplicationRun Begin(LiveCluster cluster) => new BranchRun(cluster, new BranchCode(code));

    public IEnumerable<Palette> PalettesOf(ClusterSetup setup, Func<LiveCluster> reach) =>
        [setup.HasBank ? new BankPalette(new BankNodes(reach)).Palette : NodeReplica.PaletteOver(reach)];

    public JsonObject ToSpec(ClusterRun run, JsonNode request) => ClusterSpec.Answer(run, request);
}
