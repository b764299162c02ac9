using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The chain in the console and on the live page.</summary>
internal static class ChainOnCluster
{
    private const int Settled = 6;

    private static readonly Seq<ScenarioParameter> Parameters =
    [
        ScenarioParameter.Switch("auto", "nodes mine continuously; off: only for chain mine", isOn: true),
        new("spacing", "the intended milliseconds between blocks", 2000, 250, 60_000),
    ];

    public static ClusterForm Form { get; } = new(ChainScenario.Name, ChainScenario.Summary, Build)
    {
        FirstCommand = "chain pay alice bob 30",
        Parameters = Parameters,
        Operations = ChainOperations.All,
        Inspectors = Map.Of<string, Inspector>((Miner.RoleName, state => Inspect((MinerState)state))),
        Reads = command => command is not (ChainCommand.Pay or ChainCommand.Mine or ChainCommand.Auto),
        Answer = reply => ((Report)reply).ToAnswer(),
        Show = Report.Show,
        Status = Report.Status("The head of each node's chain.", Miner.RoleName, "mining", "height", "head", "work", "mempool", "last reorganisation"),
        Live = new LiveForm
        {
            Legend = $"Each block names its miner, and +2 means two payments. Dashed blocks have fewer than {Settled} confirmations. No node follows a faded one.",
            Rows = state => Rows((MinerState)state),
            Caption = state => $"height {((MinerState)state).Tree.Head.Height}",
            Describe = value => value switch
            {
                ChainCommand.Pay pay => $"pay {pay.From} {pay.To} {pay.Amount}",
                Report { Lines: [var first, ..] } => first.Split(" (")[0], // The hashes that follow are too long for a caption.
                _ => ChainFigures.Illustration.Label(value),
            },
            Why = WhyIgnored,
            Load = (n, _) => $"pay {ChainRules.Users[(int)(n % 3)]} {ChainRules.Users[(int)((n + 1) % 3)]} {1 + (n % 7)}",
            Rate = 1,
            JudgesFrom = _ => true,
        },
    };

    private static Scenario Build(ScenarioRequest request)
    {
        var given = new ScenarioArguments(ChainScenario.Name, Parameters, request.Parameters);
        var difficulty = new Difficulty(Difficulty.BitsFor(1 << 8), 16, TimeSpan.FromMilliseconds(given["spacing"])) { First = Difficulty.BitsFor(1 << 15) };
        return new ChainScenario(request.Nodes.ToSet(), difficulty) { Slice = 500, IsAuto = given.IsOn("auto") }.Build();
    }

    private static string? WhyIgnored(Happening turn)
    {
        if (turn is not { Received: ChainMessage.NewPayments([var payment]), After: MinerState { Mempool: var mempool } }
            || mempool.Payments.Contains(payment))
        {
            return null;
        }

        return payment.Signature == "" ? $"ignores the payment: {payment.From} has not signed it"
            : payment.Inputs.All(mempool.Coins.Contains) ? null
            : "ignores the payment: its coin is already spent, or unknown here";
    }

    private static Seq<Fact> Inspect(MinerState state) =>
    [
        new("mining", state.IsMining ? "yes" : "no"), new("height", state.Tree.Head.Height), new("head", $"{state.Tree.Head.Hash}"),
        new("work", (long)state.Tree.Head.Weight), new("mempool", state.Mempool.Payments.Count),
        new("last reorganisation", LastReorganisation(state) ?? "-"),
    ];

    private static string? LastReorganisation(MinerState state) =>
        state.Reorganisations is [.., var last] ? $"{Counted.Of(last.Dropped, "block")} dropped, {Counted.Of(last.Gone.Count, "payment")} gone" : null;

    private static Seq<StateRow> Rows(MinerState state) =>
    [
        Forks.Row(state.Tree, node => new StateCell(
            node.Value.Coinbase.Miner + (node.Value.Payments.IsEmpty ? "" : $"+{node.Value.Payments.Count}"), node.Value.Coinbase.Miner.LastOrDefault(),
            IsPending: !state.Tree.Follows(node.Hash) || state.Tree.Best.Count - node.Height < Settled, $"{node.Value}")
        {
            Label = node.Height == 0 ? "genesis" : $"#{node.Height}\nby {node.Value.Coinbase.Miner}",
        }),
        new("balances", [.. ChainRules.Users.Select(user => new StateCell($"{user} {state.Chain.BalanceOf(user)}"))])
        {
            ShouldAgree = true,
            Note = LastReorganisation(state),
        },
    ];
}
