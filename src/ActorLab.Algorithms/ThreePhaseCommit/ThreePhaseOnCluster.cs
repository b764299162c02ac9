using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>The accounts and commands of two-phase commit, served by three-phase commit.</summary>
internal static class ThreePhaseOnCluster
{
    private const int MaxListed = 8;

    private static readonly ScenarioParameter Timeout = new("timeout", "milliseconds after which a silent site is taken to have crashed", 3_000, 100, 60_000);

    public static Seq<OperationKind> Operations { get; } =
    [
        Borrowed("transfer", Site.RoleName) with
        {
            Limit = TimeSpan.FromSeconds(10),
            WhenLate = _ => "The sites go on without you: three-phase status shows who has yet to decide.",
        },
        Borrowed("accounts", Teller.RoleName),
    ];

    public static ClusterForm Form { get; } = new(
        ThreePhaseScenario.Name, ThreePhaseScenario.Family.Summary,
        request => ThreePhaseScenario.OnNodes(
            new SiteOptions(request.Nodes.ToSet(), TimeSpan.FromMilliseconds(request.Parameters.FindOr(Timeout.Name, Timeout.Default)))))
    {
        Parameters = [Timeout],
        FirstCommand = "three-phase transfer --from a@n1 --to b@n2 --amount 10",
        Test = new TestForm
        {
            Promise = "It survives crashes. It takes a silent site for a crashed one, so a partition, a pause or a late message can split a decision.",
            Within = faults => faults with { Messages = MessageFaults.None, PartitionEvery = default, PauseEvery = default, SlowEvery = default },
        },
        Live = ThreePhaseLive.Form,
        Operations = Operations,
        Inspectors = Map.Of<string, Inspector>((Site.RoleName, Inspect), (Teller.RoleName, _ => [])),
        Reads = CommitOnCluster.Form.Reads,
        Answer = CommitOnCluster.Form.Answer,
        Show = CommitShow.Show,
        Status = new StatusForm("Each site's balances, and the transactions it has yet to decide.", Site.RoleName, Status),
        CrashMoments =
        [
            new("votes", "when all have voted Yes, before anybody is prepared", Site.RoleName, Site.VotesPoint, AfterDisk: false),
            new("prepared", "when all are prepared, before its decision is on disk", Site.RoleName, Site.CommitPoint, AfterDisk: false),
            new("decision", "when its decision is on disk, before anybody hears of it", Site.RoleName, Site.CommitPoint, AfterDisk: true),
        ],
    };

    private static OperationKind Borrowed(string name, string role) => CommitOperations.For([]).Single(kind => kind.Name == name) with { Role = role };

    private static Seq<Fact> Inspect(object state)
    {
        var (disk, _, recovered, _) = (SiteState)state;
        var open = disk.Open.Keys.Take(MaxListed).Select(id => $"{id} in {disk.StateOf(id)}{(recovered.Contains(id) ? " (recovered)" : "")}");
        return
        [
            new("accounts", string.Join(" ", disk.Balances.Select(account => $"{account.Key}={account.Value}"))),
            new("in doubt", disk.Open.Count),
            new("transactions", disk.Open.IsEmpty ? null : string.Join(", ", open)),
        ];
    }

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader) => output.Table(
        ["node", "state", "accounts", Column.Right("in doubt"), "transactions"],
        nodes.Select(node => node.Facts is { } facts
            ? new Cell[] { Cell.Strong(node.Node), node.Life, (string?)facts["accounts"], (long)facts["in doubt"]!, (string?)facts["transactions"] }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", "", ""]));
}
