using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Nakamoto.ChainProperties;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Miners and rules that are wrong on purpose.</summary>
public static class ChainMutants
{
    private static readonly FaultOptions Cuts = new() { PartitionEvery = TimeSpan.FromMilliseconds(500) };

    public static Seq<Mutant> All { get; } =
    [
        OfRules("A coin is spent only once (section 5).", NoDoubleSpending, (difficulty, keys) => new TakesSpentCoins(difficulty, keys)),
        OfRules("Only the owner can pass a coin on (section 2).", OnlyOwnersSpend, (difficulty, keys) => new SkipsSignatures(difficulty, keys)),
        OfRules("A block costs work (section 4).", ProofOfWork, (difficulty, keys) => new SkipsTheProof(difficulty, keys)),
        OfMiner("Nodes switch to the branch with more work (section 5).", MostWork, setup => new KeepsItsBranch(setup)),
        OfMiner("A broadcast payment gets into a block before long (section 5).", PaymentsReturn, setup => new ForgetsDroppedPayments(setup)),
        OfMiner("A node that missed a block can request it (section 5).", EveryoneCatchesUp, setup => new SharesNoOldBlocks(setup)) with
        {
            Check = null,
            Simulate = new("payments=0", new FaultOptions { Loss = 0.9 }, time: 1.3, quiet: 0.8),
        },
        Mutant.Of<KeepsItsBranch>(
            RaceScenario.DoubleSpending, "Honest nodes follow a longer branch, no matter who mined it (section 11).", [RaceScenario.LongerBranchWins],
            given => RaceScenario.DoubleSpendWith(given, setup => new KeepsItsBranch(setup))),
    ];

    private static Mutant OfRules<T>(string givesUp, string breaks, Func<Difficulty, PublicKeys, T> rules)
        where T : ChainRules =>
        Mutant.Of<T>(ChainScenario.Family, givesUp, [breaks], given => ChainScenario.With(given, right => right with { NewRules = rules })) with
        {
            Check = new("forgeries=1 blocks=1"),
            Simulate = new("forgeries=1", Cuts, time: 1.2, quiet: 1),
        };

    private static Mutant OfMiner<T>(string givesUp, string breaks, Func<MinerSetup, T> miner)
        where T : Miner =>
        Mutant.Of<T>(ChainScenario.Family, givesUp, [breaks], given =>
            BranchRule.Unstated(ChainScenario.With(given, right => right with { NewMiner = miner }))) with
        {
            Check = new("payments=1"),
            Simulate = new("", Cuts),
        };

    private sealed class TakesSpentCoins(Difficulty difficulty, PublicKeys keys) : ChainRules(difficulty, keys)
    {
        protected override bool IsUnspent(Payment payment, Set<Coin> coins) => true;
    }

    private sealed class SkipsSignatures(Difficulty difficulty, PublicKeys keys) : ChainRules(difficulty, keys)
    {
        protected internal override bool IsSignedByOwner(Payment payment) => true;
    }

    private sealed class SkipsTheProof(Difficulty difficulty, PublicKeys keys) : ChainRules(difficulty, keys)
    {
        protected override string? WorkRefusal(Header header) => null;
    }

    private sealed class KeepsItsBranch(MinerSetup setup) : Miner(setup)
    {
        protected override bool Prefers(TreeNode<Block> other, TreeNode<Block> head) => other.Parent == head.Hash;
    }

    private sealed class ForgetsDroppedPayments(MinerSetup setup) : Miner(setup)
    {
        protected override IEnumerable<Payment> Unconfirmed(Seq<Payment> dropped, Mempool mempool) => mempool.Payments;
    }

    private sealed class SharesNoOldBlocks(MinerSetup setup) : Miner(setup)
    {
        protected override Seq<Block> Missing(MinerState state, Seq<Hash> locator) => [];
    }
}
