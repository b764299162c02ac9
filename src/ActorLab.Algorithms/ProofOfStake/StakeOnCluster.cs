using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Casper;

/// <summary>Casper in the console and on the live page.</summary>
internal static class StakeOnCluster
{
    private const int Unjustified = 0, Justified = 1, Final = 2; // the live page's orange, blue and green

    private static readonly Seq<ScenarioParameter> Parameters = StakeScenario.Parameters(validators: 4, slot: 1000, epoch: 3);
    private static readonly Map<string, Conduct> Conducts = Enum.GetValues<Conduct>().ToMap(StakeReports.NameOf, conduct => conduct);
    private static readonly OperationParameter Amount = NumberParameter.Required("amount", "coins to lock up", 1, 1_000_000, 100);
    private static readonly OperationParameter Surround = new("surround", "one vote surrounds the other", 5, Optional: true, Flag: true);
    private static readonly OperationParameter How = new("conduct", "honest, abstain or every-fork", 20, Example: "abstain");

    public static Seq<OperationKind> Operations { get; } =
    [
        OfNode("deposit", "Makes a node a validator.", [Amount], given => new StakeCommand.Join(Amount.In(given))),
        OfNode("withdraw", "Makes a validator leave. Its deposit returns after the withdrawal delay.", [], _ => new StakeCommand.Leave()),
        OfNode("vote-twice", "Makes a validator sign two conflicting votes.", [Surround], given => new StakeCommand.VoteTwice(given.Find(Surround.Name) == "true")),
        OfNode("forge", "Makes a validator sign an invalid block.", [], _ => new StakeCommand.Forge()),
        OfNode("behave", "Makes a validator vote honestly, not at all, or on every fork.", [How], given => Behave(given.FindOr(How.Name, ""))),
        new("validators", "Shows deposits, balances and slashings on one node's chain.", [], Validator.RoleName, _ => new StakeCommand.ShowValidators()),
        new("fork", "Shows the branches that one node knows.", [], Validator.RoleName, _ => new StakeCommand.ShowForks()),
    ];

    public static ClusterForm Form { get; } = new(StakeScenario.Name, StakeScenario.Summary, Build)
    {
        Parameters = Parameters,
        Test = new TestForm
        {
            Nodes = 4,

            // Validators propose and vote by themselves, so users only look.
            Load = scenario => new ClientLoad([.. scenario.Nodes.Select(Validator.At)], (_, _, number) => new Invoke(number, new StakeCommand.ShowValidators()))
            {
                Think = Wait.Millis(200, 1_000),
            },
        },
        Operations = Operations,
        Inspectors = Map.Of<string, Inspector>((Validator.RoleName, state => Inspect((ValidatorState)state))),
        Reads = command => command is StakeCommand.ShowValidators or StakeCommand.ShowForks,
        Answer = reply => ((Report)reply).ToAnswer(),
        Show = Report.Show,
        Status = Report.Status(
            "Each node's chain: its checkpoints and its stake.", Validator.RoleName,
            "conduct", "height", "epoch", "justified", "finalized", "finality", "staked", "slashed"),
        Live = new LiveForm
        {
            Legend = "Each block names its proposer. Checkpoints have a star: orange at first, blue when justified. Green blocks are final.",
            Rows = state => Rows((ValidatorState)state),
            Caption = state => $"final {((ValidatorState)state).Finalized.Epoch}",
            JudgesFrom = _ => true,
        },
    };

    private static Scenario Build(ScenarioRequest request) =>
        StakeScenario.For(request.Nodes.ToSet(), new ScenarioArguments(StakeScenario.Name, Parameters, request.Parameters)).Build();

    private static OperationKind OfNode(string name, string summary, Seq<OperationParameter> parameters, Func<Map<string, string>, object> build) =>
        new(name, summary, parameters, Validator.RoleName, build) { NamesNode = true };

    private static StakeCommand.Behave Behave(string name) =>
        Conducts.TryGetValue(name, out var conduct) ? new(conduct) : throw new FormatException($"The conduct must be {How.Summary}, not '{name}'.");

    private static Seq<Fact> Inspect(ValidatorState state) =>
    [
        new("conduct", StakeReports.NameOf(state.Disk.Conduct)), new("height", state.Tree.Head.Height), new("epoch", state.Registry.Target.Epoch),
        new("justified", state.Registry.Justified.Epoch), new("finalized", $"{state.Finalized}"), new("staked", state.Registry.TotalStake(state.Registry.Dynasty)),
        new("finality", state.Conflicting.Any() ? "conflicting" : state.IsStalled ? "stalled" : state.Finalized.Epoch == 0 ? "starting" : "advancing"),
        new("slashed", string.Join(",", state.Registry.Members.Where(one => one.Value.SlashedFor is not null).Select(one => one.Key.Name).DefaultIfEmpty("-"))),
    ];

    private static Seq<StateRow> Rows(ValidatorState state) =>
    [
        Forks.Row(state.Tree, node => CellOf(state, node)),
        new("deposits", [.. state.Registry.Members.Keys.Select(node => CellOf(state.Registry, node))]) { ShouldAgree = true },
    ];

    private static StateCell CellOf(Registry registry, NodeId node) => new(
        registry.DepositOf(node) > 0 ? $"{node} {registry.DepositOf(node)}" : $"{node} {StakeReports.Standing(registry, node)}",
        IsPending: !registry.MayVote(node), Detail: registry.Members[node].SlashedFor ?? StakeReports.Standing(registry, node));

    private static StateCell CellOf(ValidatorState state, TreeNode<AppliedBlock> node)
    {
        var isCheckpoint = node.Value.Registry.Target.Hash == node.Hash;
        var isFinal = state.Tree.Follows(node.Hash) && node.Height <= state.Tree[state.Finalized.Hash].Height;
        var isJustified = node.Hash == state.Registry.Justified.Hash || node.Hash == state.Registry.Source.Hash;
        var standing = isFinal ? "final" : isJustified ? "justified" : $"by {node.Value.Block.Proposer}";
        return new StateCell(
            $"{node.Value.Block.Proposer}{(isCheckpoint ? "*" : "")}", isFinal ? Final : isJustified ? Justified : isCheckpoint ? Unjustified : null,
            IsPending: !isFinal && !isJustified, $"epoch {node.Value.Registry.Target.Epoch}: {node.Value.Block}")
        {
            Label = node.Height == 0 ? "genesis" : $"#{node.Height}\n{standing}",
        };
    }
}
