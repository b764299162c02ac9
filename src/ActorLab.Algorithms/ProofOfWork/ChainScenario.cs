using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>A miner on each node.</summary>
public sealed record ChainScenario(Set<NodeId> Nodes, Difficulty Difficulty)
{
    public const string Name = "chain";

    internal const string Summary = "Proof of work: miners extend the chain with the most work, and a payment is never quite final.";

    private readonly KeyRing _keys = new([.. Nodes, .. ChainRules.Users.Select(user => new NodeId(user))], Name);

    /// <summary>Real hashes, but few of them: for the checker, the simulator and tests.</summary>
    public static Difficulty Easy { get; } = new(Difficulty.BitsFor(128), 16, TimeSpan.FromMilliseconds(250));

    public static ScenarioFamily Family { get; } = new(
        Name, Summary,
        [
            new("miners", "nodes with equal hash power", 2, 2, 9),
            new("payments", "payments by alice, each through the next node", 2, 0, 9),
            ScenarioParameter.Switch("forgeries", "n1 is also sent a block without work and a payment without a signature"),
            new("blocks", "the checker stops beyond this many mined blocks", 3, 1, 100),
            Syncs.Bound,
        ],
        given => With(given, right => right))
    {
        Paper = "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008",
        Promises = _ => [ChainProperties.CatchingUp],
        Load = scenario => new ClientLoad([.. scenario.Nodes.Select(Miner.At)], (dice, _, number) =>
            new Invoke(number, new ChainCommand.Pay(ChainRules.Users[dice.Next(3)], ChainRules.Users[dice.Next(3)], 1 + dice.Next(40))))
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(100, 1000),
        },
    };

    /// <summary>Hashes in one slice of work.</summary>
    public int Slice { get; init; } = 1;

    /// <summary>Whether nodes mine without being asked.</summary>
    public bool IsAuto { get; init; } = true;

    internal Func<MinerSetup, Miner> NewMiner { get; init; } = setup => new Miner(setup);

    internal Func<Difficulty, PublicKeys, ChainRules> NewRules { get; init; } = (difficulty, keys) => new ChainRules(difficulty, keys);

    public Miner MinerOn(NodeId node) => NewMiner(
        new MinerSetup([.. Nodes.Remove(node).Select(Miner.At)], NewRules(Difficulty, _keys.Public), new Wallet(_keys, Nodes, node), Slice, IsAuto));

    public Scenario Build()
    {
        var audit = ChainProperties.Audit(new ChainRules(Difficulty, _keys.Public));
        return new Scenario
        {
            Name = Name,
            Illustration = ChainFigures.Illustration,
            Placements = [.. Nodes.Select(node => new Placement(Miner.At(node), RoleBinding.Of(MinerOn(node))))],
            Operations = ChainOperations.All,
            Observers = [audit],
            Properties = ChainProperties.Safety(audit),
            Highlights = turn => turn switch
            {
                { Input: Input.Deliver { Message: NonceSearch found } } => Highlight.Election($"mines block {found.Block.Height}"),
                { Before: MinerState before, After: MinerState after } when !after.Tree.Follows(before.Tree.Best.Last) => Highlight.Decision("reorganises"),
                _ => null,
            },
        };
    }

    internal static Scenario With(ScenarioArguments given, Func<ChainScenario, ChainScenario> mutate)
    {
        var plan = mutate(new ChainScenario(NodeId.Range(given["miners"]), Easy));
        var (scenario, blocks, payments) = (plan.Build(), given["blocks"], given["payments"]);
        var mined = new Observer<int>("mined", 0, (count, turn) => turn.Input is Input.Deliver { Message: NonceSearch } ? count + 1 : count);
        Seq<Property> witnesses = blocks < 3 ? [] : payments < 2 ? [ChainProperties.Reorganises] : [ChainProperties.Reorganises, ChainProperties.LosesAPayment];
        return scenario with
        {
            // One block makes no tree, so the cards take the whole stage.
            Illustration = blocks == 1 ? scenario.Illustration with { Layout = Core.Figures.StageLayout.Rows } : scenario.Illustration,
            Workload =
            [
                .. Enumerable.Range(0, payments).Select(i => new PlannedOperation(
                    Miner.At(plan.Nodes[i % plan.Nodes.Count]), new Invoke(i + 1, new ChainCommand.Pay("alice", ChainRules.Users[1 + (i % 2)], 60)))),
                .. given.IsOn("forgeries") ? plan.Forgeries().Select(message => new PlannedOperation(Miner.At(plan.Nodes[0]), message)) : [],
            ],
            Observers = [.. scenario.Observers, mined, Syncs.Count],
            Properties = scenario.Properties.AddRange(witnesses),
            Network = new Network(OneCopy: true),
            Constraint = world => world.Observed(mined) <= blocks && world.Observed(Syncs.Count) <= given[Syncs.Bound.Name],
            ValidEnd = _ => false, // Miners never stop.
        };
    }

    private Seq<ChainMessage> Forgeries()
    {
        var genesis = new ChainRules(Difficulty, _keys.Public).Genesis;
        var block = new Block(genesis.Tree.Head.Value.Header with { Previous = genesis.Tree.Head.Hash }, new Coinbase("bob", 1, ChainRules.Reward, []), []);
        var theft = new Payment("carol", genesis.Coins.Where(coin => coin.Owner == "carol").ToSet(), "bob", ChainRules.Endowment, 0);
        return [new ChainMessage.NewBlocks([block.Sealed()]), new ChainMessage.NewPayments([theft])];
    }
}
