using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Casper;

/// <summary>A chain's validators and branches, in words.</summary>
public static class StakeReports
{
    public static string Standing(Registry registry, NodeId node) => registry.Members.Find(node) switch
    {
        null => "watching",
        { SlashedFor: not null } => "slashed",
        { Deposit: 0 } => "paid out",
        { Unlocks: { } epoch } => $"locked until epoch {epoch}",
        { End: { } end } => $"leaves in dynasty {end}",
        { Start: var start } when start > registry.Dynasty => $"joins in dynasty {start}",
        _ => "active",
    };

    internal static string NameOf(Conduct conduct) => conduct == Conduct.EveryFork ? "every-fork" : $"{conduct}".ToLowerInvariant();

    internal static Report Validators(Registry registry) => new(
        $"epoch {registry.Target.Epoch}, dynasty {registry.Dynasty}: "
        + $"{registry.StakeOf(registry.Voters, registry.Dynasty)} of {registry.TotalStake(registry.Dynasty)} staked coins have voted so far")
    {
        Columns = ["node", "deposit", "balance", "standing"],
        Rows =
        [
            .. registry.Balances.Keys.Select(node => Seq.Of(
                node.Name, $"{registry.DepositOf(node)}", $"{registry.Balances[node]}",
                Standing(registry, node) + (registry.Members.Find(node)?.SlashedFor is { } offence ? $" for {offence}" : ""))),
        ],
    };

    internal static Report Branches(ValidatorState state) => Forks.Table(state.Tree, one => one.Block.Proposer.Name) with
    {
        Lines =
        [
            $"finalized: checkpoint {state.Finalized}",
            .. state.Conflicting.Select(other => $"conflicting finality: another branch finalized checkpoint {other}"),
        ],
    };
}
