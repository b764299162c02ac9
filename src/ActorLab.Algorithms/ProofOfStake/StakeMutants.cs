using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeProperties;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>Validators and rules that are wrong on purpose.</summary>
public static class StakeMutants
{
    private static readonly FaultOptions Cuts = new() { PartitionEvery = TimeSpan.FromMilliseconds(300), PartitionFor = Wait.Millis(1000, 3000) };

    public static Seq<Mutant> All { get; } =
    [
        OfRules("A link needs two thirds of the stake (section 2).", [TwoThirdsJustify, AccountableSafety], (options, keys) => new HalfIsEnough(options, keys)),
        OfRules("A link needs the rear validator set too (section 3).", [TwoThirdsJustify], (options, keys) => new IgnoresTheRearSet(options, keys)) with
        {
            Check = null,
            Simulate = new("validators=1 turnover=1", new FaultOptions { Loss = 0.5 }, time: 3, quiet: 1.4),
        },
        OfRules("A surround vote is slashed (commandment II).", [OffencesAreNoticed], (options, keys) => new AllowsSurroundVotes(options, keys)) with
        {
            Check = new("offence=2 slots=1"),
            Simulate = new("offence=2"),
        },
        OfRules("Every node validates every block.", [NoForgedRewards], (options, keys) => new TrustsTheProposer(options, keys)) with
        {
            Check = new("offence=3 slots=1"),
            Simulate = new("offence=3"),
        },

        // These two deposits draw the proposers in an order that allows the fork within four slots.
        OfValidator("One vote for each target height (commandment I).", HonestStakeIsSafe, (rules, signer) => new VotesAgain(rules, signer)) with
        {
            Check = new("deposit=400 epoch=2"),
        },
        OfValidator("A finalized block is never reverted (section 4.1).", FinalIsFinal, (rules, signer) => new FollowsTheNewest(rules, signer)) with
        {
            Check = new("deposit=450"),
        },
        OfValidator("A link may skip checkpoints (theorem 2).", FinalityResumes, (rules, signer) => new NeverSkips(rules, signer)) with
        {
            Check = null,
            Simulate = new("", new FaultOptions { Loss = 0.9 }, time: 3, quiet: 2.3),
        },
    ];

    private static Mutant OfRules<T>(string givesUp, Seq<string> breaks, Func<StakeOptions, PublicKeys, T> rules)
        where T : StakeRules =>
        Mutant.Of<T>(StakeScenario.Family, givesUp, breaks, given => StakeScenario.With(given, right => right with { NewRules = rules })) with
        {
            Simulate = new("", Cuts),
        };

    private static Mutant OfValidator<T>(string givesUp, string breaks, Func<StakeRules, Signer, T> validator)
        where T : Validator =>
        Mutant.Of<T>(StakeScenario.Family, givesUp, [breaks], given => StakeScenario.With(given, right => right with { NewValidator = validator })) with
        {
            Simulate = new("deposit=200 epoch=2 slot=100", Cuts, time: 4, quiet: 1.5),
        };

    private sealed class HalfIsEnough(StakeOptions options, PublicKeys keys) : StakeRules(options, keys)
    {
        protected override bool IsSupermajority(Registry registry) => 2 * registry.StakeOf(registry.Voters, registry.Dynasty) >= registry.TotalStake(registry.Dynasty);
    }

    private sealed class IgnoresTheRearSet(StakeOptions options, PublicKeys keys) : StakeRules(options, keys)
    {
        protected override bool IsSupermajority(Registry registry) =>
            3 * registry.StakeOf(registry.Voters, registry.Dynasty) >= 2 * registry.TotalStake(registry.Dynasty);
    }

    private sealed class AllowsSurroundVotes(StakeOptions options, PublicKeys keys) : StakeRules(options, keys)
    {
        public override bool IsSlashable(Vote first, Vote second) => first.Doubles(second);
    }

    private sealed class TrustsTheProposer(StakeOptions options, PublicKeys keys) : StakeRules(options, keys)
    {
        public override string? Refusal(StakeBlock block, BlockTree<AppliedBlock> tree) => null;
    }

    /// <summary>After a reorganisation it votes for the new branch's checkpoint too.</summary>
    private sealed class VotesAgain(StakeRules rules, Signer signer) : Validator(rules, signer)
    {
        protected override bool IsSafe(Vote next, Vote? last) => next.Target != last?.Target;
    }

    private sealed class FollowsTheNewest(StakeRules rules, Signer signer) : Validator(rules, signer)
    {
        protected override bool Prefers(ValidatorState state, TreeNode<AppliedBlock> other) => other.Value.Block.Slot > state.Tree.Head.Value.Block.Slot;
    }

    private sealed class NeverSkips(StakeRules rules, Signer signer) : Validator(rules, signer)
    {
        protected override bool IsSafe(Vote next, Vote? last) => base.IsSafe(next, last) && next.Target.Epoch == next.Source.Epoch + 1;
    }
}
