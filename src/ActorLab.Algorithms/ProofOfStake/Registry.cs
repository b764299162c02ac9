using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>Section 3: a validator serves from its start dynasty until its end dynasty.</summary>
public sealed record Member(long Deposit, int Start)
{
    public int? End { get; init; }

    /// <summary>The epoch in which the withdrawal delay is over. It is set when the end dynasty begins.</summary>
    public int? Unlocks { get; init; }

    /// <summary>Why and where it lost its deposit.</summary>
    public string? SlashedFor { get; init; }

    /// <summary>Its weight in the forward set of a dynasty. The rear set of a dynasty is the forward set of the one before.</summary>
    public long StakeIn(int dynasty) => Start <= dynasty && dynasty < (End ?? int.MaxValue) ? Deposit : 0;
}

/// <summary>What a chain has established up to one of its blocks.</summary>
/// <param name="Balances">Coins that are not deposited. Rewards go here.</param>
/// <param name="Members">Everyone who has ever deposited.</param>
/// <param name="Source">The highest justified checkpoint before the target.</param>
/// <param name="Target">The latest checkpoint.</param>
/// <param name="Justified">The highest justified checkpoint: the source or the target.</param>
/// <param name="Finalized">The highest finalized checkpoint.</param>
public sealed record Registry(
    Map<NodeId, long> Balances, Map<NodeId, Member> Members, Checkpoint Source, Checkpoint Target, Checkpoint Justified, Checkpoint Finalized)
{
    /// <summary>The number of finalized checkpoints after genesis.</summary>
    public int Dynasty { get; init; }

    /// <summary>Whose votes from source to target the chain holds.</summary>
    public Set<NodeId> Voters { get; init; }

    public long DepositOf(NodeId node) => Members.Find(node)?.Deposit ?? 0;

    public long StakeOf(IEnumerable<NodeId> nodes, int dynasty) => nodes.Sum(node => Members.Find(node)?.StakeIn(dynasty) ?? 0);

    public long TotalStake(int dynasty) => StakeOf(Members.Keys, dynasty);

    public bool MayVote(NodeId node) => StakeOf([node], Dynasty) + StakeOf([node], Dynasty - 1) > 0;

    /// <summary>Why an authentic transaction does not fit here; null if it does.</summary>
    public string? Refusal(StakeTransaction transaction)
    {
        var (node, member) = (transaction.Validator, Members.Find(transaction.Validator));
        return transaction switch
        {
            Vote vote when (vote.Source, vote.Target) != (Source, Target) => "The vote is not for this epoch's link.",
            Vote => !MayVote(node) || Voters.Contains(node) ? $"{node} has no vote left in this epoch." : null,
            Deposit when member is not null => $"{node} has deposited before, and a key may join only once.",
            Deposit(_, var amount) => amount <= 0 || amount > Balances.Find(node) ? $"{node} cannot deposit {amount} with only {Balances.Find(node)}." : null,
            _ when DepositOf(node) == 0 => $"{node} has no deposit.",
            Withdraw when member!.End is not null => $"{node} is already leaving.",
            Withdraw when !Members.Remove(node).Values.Any(other => other is { End: null, Deposit: > 0 }) => $"{node} is the last validator and cannot leave.",
            _ => null,
        };
    }

    internal Registry Credit(NodeId node, long amount) => this with { Balances = Balances.Set(node, Balances.Find(node) + amount) };

    internal Registry With(NodeId node, Member member) => this with { Members = Members.Set(node, member) };
}

/// <summary>A block, and the registry after it.</summary>
public sealed record AppliedBlock(StakeBlock Block, Registry Registry);
