using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>What Casper guarantees.</summary>
public static class StakeProperties
{
    public const string AccountableSafety = "Accountable Safety";
    public const string TwoThirdsJustify = "Two Thirds Justify";
    public const string FinalIsFinal = "Final Is Final";
    public const string HonestStakeIsSafe = "Honest Stake Is Safe";
    public const string NoForgedRewards = "No Forged Rewards";
    public const string FinalityResumes = "Finality Resumes";
    public const string OffencesAreNoticed = "Offences Are Noticed";
    public const string OffendersAreSlashed = "Offenders Are Slashed";

    /// <summary>Compares with the state before, because the turn that leaves a checkpoint may also finalize a later one.</summary>
    internal static Observer<bool> Reverted { get; } = new("reverted", false, (reverted, turn) =>
        reverted || (turn is { Before: ValidatorState before, After: ValidatorState after } && !after.Tree.Follows(before.Finalized.Hash)));

    public static Seq<Property> Safety { get; } =
    [
        new Property.Always(
            AccountableSafety, "If conflicting checkpoints are finalized, the two chains convict at least a third of the stake.",
            world => Conflicts(world).All(pair => ConvictAThird(pair.Lower, pair.Higher)))
        {
            Covers = Finalized,
            Assumes = [Premise.DurableDisks],
        },
        OfEach(TwoThirdsJustify, "A justified checkpoint has the votes of two thirds of the forward and of the rear set.", HasItsVotes,
            "takes a checkpoint with fewer votes for justified", Highest("justified epoch", state => state.Registry.Justified.Epoch)),
        new Property.Always(FinalIsFinal, "A node never leaves a checkpoint that it has seen finalized.", world => !world.Observed(Reverted))
        {
            Covers = Finalized,
            Assumes = [Premise.DurableDisks],
            Explain = _ => "a node has changed to a branch without the checkpoint that it had seen finalized",
        },
        OfEach(NoForgedRewards, "No node follows a block that overpays its proposer.", state => state.Tree.Head.Value.Block.Reward <= StakeRules.Reward,
            "follows a block whose proposer has taken more than the reward",
            Highest("block", state => state.Tree.Head.Height)),
        new Property.Always(
            HonestStakeIsSafe, "There is never evidence against a validator that follows the protocol.",
            world => States(world).SelectMany(state => state.Pool.Values.OfType<Evidence>()).All(evidence => !IsHonest(world, evidence.Validator)))
        {
            Covers = Coverage.When("vote", world => States(world).Any(state => state.Pool.Values.OfType<Vote>().Any())),
            Assumes = [Premise.DurableDisks],
            Explain = world => States(world).SelectMany(state => state.Pool.Values.OfType<Evidence>())
                .Where(evidence => IsHonest(world, evidence.Validator))
                .Select(evidence => $"there is evidence against {evidence.Validator}, which was never told to cheat").First(),
        },
    ];

    internal static Property Finalizes { get; } = new Property.Sometimes(
        "A Checkpoint Is Finalized", "Some node finalizes a checkpoint after genesis.", world => States(world).Any(state => state.Finalized.Epoch > 0));

    internal static Property Slashes { get; } = new Property.Sometimes(
        "A Deposit Is Slashed", "Some chain holds evidence of an offence.", world => States(world).Any(state => Slashed(state.Registry).Any()));

    internal static Property Resumes { get; } = new Property.Temporal(
        FinalityResumes, "Once the faults have ended, finality catches up with the head on every node.",
        Formula.AlwaysEventually(new Formula.Now("finality is at most two epochs behind", world =>
            world.Running<ValidatorState>().All(one => one.State is { IsStalled: false, Finalized.Epoch: > 0 }))))
    {
        Covers = Coverage.Waiting,
        Assumes = [Premise.DurableDisks],
    };

    /// <summary>Who has sent conflicting votes to a node that was up ever since: an offence that nobody saw goes unpunished.</summary>
    internal static Observer<Map<NodeId, NodeId>> Witnessed { get; } = new("witnessed", default, (seen, turn) => turn.Input switch
    {
        Input.Deliver { Message: StakeMessage.NewTransactions([Vote first, Vote second]) } when first.ConflictsWith(second) =>
            seen.Set(turn.Where.Node, first.Validator),
        Input.Boot => seen.Remove(turn.Where.Node),
        _ => seen,
    });

    internal static Property Notices { get; } = new Property.Always(
        OffencesAreNoticed, "A node that was sent two conflicting votes keeps the evidence while the offender has a deposit.",
        world => world.All<ValidatorState>().All(one => !world.Observed(Witnessed).TryGetValue(one.Address.Node, out var offender)
            || one.State.Registry.DepositOf(offender) == 0 || one.State.Pool.Values.OfType<Evidence>().Any(evidence => evidence.Validator == offender)))
    {
        Covers = Coverage.When("offence", world => !world.Observed(Witnessed).IsEmpty),
        Assumes = [Premise.DurableDisks],
        Explain = world => string.Join("; ", world.Observed(Witnessed)
            .Select(seen => $"{seen.Key} was sent two conflicting votes of {seen.Value}")) + ", but evidence is missing",
    };

    internal static Property Punishes { get; } = new Property.Temporal(
        OffendersAreSlashed, "Once the faults have ended, a validator that was seen to break a commandment has no deposit left.",
        Formula.AlwaysEventually(new Formula.Now("no offender has a deposit", world => world.Running<ValidatorState>()
            .All(one => !world.Observed(Witnessed).TryGetValue(one.Address.Node, out var offender) || one.State.Registry.DepositOf(offender) == 0))))
    {
        Covers = Coverage.Waiting,
        Assumes = [Premise.DurableDisks],
    };

    private static Coverage Finalized => Highest("finalized epoch", state => state.Finalized.Epoch);

    /// <summary>The pairs of nodes whose finalized checkpoints are on different branches.</summary>
    public static IEnumerable<(ValidatorState Lower, ValidatorState Higher)> Conflicts(IWorld world) =>
        from lower in States(world)
        from higher in States(world)
        where lower.Finalized.Epoch <= higher.Finalized.Epoch && higher.Tree.Follows(higher.Finalized.Hash) && !higher.Tree.Follows(lower.Finalized.Hash)
        select (lower, higher);

    /// <summary>Theorem 1, from what an outsider could read in the two chains: the votes from the fork's epoch until each has finalized beyond it.</summary>
    private static bool ConvictAThird(ValidatorState one, ValidatorState other)
    {
        var fork = one.Tree.Ancestry(one.Tree.Best.Last).First(node => other.Tree.Follows(node.Hash)).Value.Registry;
        var blocks = Seq.Of(one.Tree, other.Tree).SelectMany(tree => tree.Best.Skip(tree[fork.Target.Hash].Height + 1).Select(hash => tree[hash])
            .TakeWhile(node => tree[node.Parent].Value.Registry.Finalized.Epoch <= fork.Target.Epoch));
        var guilty = blocks.SelectMany(node => node.Value.Block.Transactions.OfType<Vote>()).GroupBy(vote => vote.Validator)
            .Where(votes => votes.Any(vote => votes.Any(vote.ConflictsWith))).Select(votes => votes.Key)
            .Union(Slashed(one.Registry)).Union(Slashed(other.Registry)).ToSet();
        return Enumerable.Range(fork.Dynasty - 1, 3).Any(dynasty => 3 * fork.StakeOf(guilty, dynasty) >= Math.Max(1, fork.TotalStake(dynasty)));
    }

    /// <summary>Counts again if the head justified a checkpoint. Stake that this very block slashed cannot have stood in the way.</summary>
    private static bool HasItsVotes(ValidatorState state)
    {
        if (state.Tree.Nodes.Find(state.Tree.Head.Parent)?.Value.Registry is not { } before || before.Justified == state.Registry.Justified)
        {
            return true;
        }

        var voters = before.Voters.Union(state.Tree.Head.Value.Block.Transactions.Where(one => one is Vote or Evidence).Select(one => one.Validator));
        return Enumerable.Range(before.Dynasty - 1, 2).All(dynasty => 3 * before.StakeOf(voters, dynasty) >= 2 * before.TotalStake(dynasty));
    }

    private static Coverage Highest(string noun, Func<ValidatorState, long> number) => new(noun, world => States(world).Max(number));

    private static bool IsHonest(IWorld world, NodeId node) => world.All<ValidatorState>().Any(one => one.Address.Node == node && !one.State.Disk.HasCheated);

    private static IEnumerable<NodeId> Slashed(Registry registry) => registry.Members.Where(one => one.Value.SlashedFor is not null).Select(one => one.Key);

    private static IEnumerable<ValidatorState> States(IWorld world) => world.All<ValidatorState>().Select(one => one.State);

    private static Property.Always OfEach(string name, string claim, Func<ValidatorState, bool> holds, string flaw, Coverage coverage) =>
        new(name, claim, world => States(world).All(holds))
        {
            Covers = coverage,
            Assumes = [Premise.DurableDisks],
            Explain = world => $"{world.All<ValidatorState>().First(one => !holds(one.State)).Address.Node} {flaw}",
        };
}
