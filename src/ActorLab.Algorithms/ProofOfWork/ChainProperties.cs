using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>What the chain guarantees. That a confirmed payment stays is not among it: see <see cref="DoubleSpend"/> for the odds.</summary>
public static class ChainProperties
{
    public const string NoDoubleSpending = "No Double Spending";
    public const string OnlyOwnersSpend = "Only Owners Spend";
    public const string ProofOfWork = "Proof Of Work";
    public const string MostWork = "Most Work";
    public const string PaymentsReturn = "Payments Return";
    public const string EveryoneCatchesUp = "Everyone Catches Up";

    private static readonly Coverage Blocks = new("block", world => world.All<MinerState>().Max(miner => miner.State.Tree.Head.Height));

    private static readonly Coverage Confirmations = Coverage.Turns("confirmation", turn => MovedPayments(turn).Adopted);

    private static readonly Coverage DroppedPayments = Coverage.Turns("dropped payment", turn => MovedPayments(turn).Dropped);

    public static Property CatchingUp { get; } = new Property.Temporal(
        EveryoneCatchesUp, "Once the faults have ended, all nodes reach chains of equal work.",
        Formula.AlwaysEventually(new Formula.Now(
            "all have equal work", world => world.Running<MinerState>().Select(miner => miner.State.Tree.Head.Weight).Distinct().Count() <= 1)))
    {
        Covers = Coverage.Waiting,
        Assumes = [Premise.DurableDisks],
    };

    public static Property Reorganises { get; } = new Property.Sometimes(
        "A Reorganisation", "A node drops blocks for a branch with more work.", world => Reorganisations(world).Any());

    public static Property LosesAPayment { get; } = new Property.Sometimes(
        "A Payment Is Gone", "A reorganisation undoes a payment for good.", world => Reorganisations(world).Any(change => !change.Gone.IsEmpty));

    /// <summary>Collects the names of broken properties. It looks only at what a turn changed, because chains grow long.</summary>
    internal static Observer<Set<string>> Audit(ChainRules rules) => new("audit", [], (broken, turn) =>
        turn is { Before: MinerState before, After: MinerState after } && before.Tree.Best.Last != after.Tree.Best.Last
            ? broken.Union(Check(rules, before, after).Where(check => !check.Holds).Select(check => check.Name))
            : broken);

    internal static Seq<Property> Safety(Observer<Set<string>> audit)
    {
        return
        [
            Audited(
                NoDoubleSpending, "On each node's chain, the unspent coins add up to exactly what was issued.",
                "has coins that were never issued", Blocks),
            Audited(
                OnlyOwnersSpend, "Every confirmed payment is signed by the owner of its coins.",
                "has a forged payment", Confirmations),
            Audited(
                ProofOfWork, "Every block on a node's chain has a hash that meets its target.",
                "has a block without that work", Blocks),
            Audited(
                PaymentsReturn, "A payment of a dropped block returns to the mempool if its coins are unspent.",
                "lacks a payment, and has forgotten that payment", DroppedPayments),
            new Property.Always(MostWork, "A node follows the branch with the most work that it knows.", world => world.All<MinerState>()
                .Select(miner => miner.State.Tree).All(tree => tree.Tips.All(tip => tree[tip].Weight <= tree.Head.Weight)))
            {
                Covers = Blocks,
                Assumes = [Premise.DurableDisks],
                Explain = world => (
                    from miner in world.All<MinerState>()
                    let tree = miner.State.Tree
                    from tip in tree.Tips
                    where tree[tip].Weight > tree.Head.Weight
                    select $"{miner.Address.Node} stays at height {tree.Head.Height}, although it knows a branch with more work").First(),
            },
        ];

        Property Audited(string name, string claim, string flaw, Coverage coverage) =>
            new Property.Always(name, claim, world => !world.Observed(audit).Contains(name))
            {
                Covers = coverage,
                Assumes = [Premise.DurableDisks],
                Explain = _ => $"a node has adopted a chain that {flaw}",
            };
    }

    private static IEnumerable<(string Name, bool Holds)> Check(ChainRules rules, MinerState before, MinerState after)
    {
        var (_, adopted, dropped) = after.Tree.RouteTo(before.Tree.Best.Last);
        var issued = (ChainRules.Users.Count * ChainRules.Endowment) + ((long)after.Tree.Head.Height * ChainRules.Reward);
        yield return (NoDoubleSpending, after.Chain.Coins.Sum(coin => coin.Amount) == issued);
        yield return (OnlyOwnersSpend, adopted.SelectMany(node => node.Value.Payments).All(rules.IsSignedByOwner));
        yield return (ProofOfWork, adopted.All(node => rules.Difficulty.Refusal(node.Value.Header) is null));
        yield return (PaymentsReturn, !dropped.SelectMany(node => node.Value.Payments).Any(payment => payment.Inputs.All(after.Mempool.Coins.Contains)));
    }

    /// <summary>Whether a turn added a payment to its node's chain, and whether it took one off.</summary>
    private static (bool Adopted, bool Dropped) MovedPayments(Happening turn)
    {
        if (turn is not { Before: MinerState before, After: MinerState after } || before.Tree.Best.Last == after.Tree.Best.Last)
        {
            return (false, false);
        }

        var (_, adopted, dropped) = after.Tree.RouteTo(before.Tree.Best.Last);
        return (adopted.SelectMany(node => node.Value.Payments).Any(), dropped.SelectMany(node => node.Value.Payments).Any());
    }

    private static IEnumerable<Reorganisation> Reorganisations(IWorld world) => world.All<MinerState>().SelectMany(miner => miner.State.Reorganisations);
}
