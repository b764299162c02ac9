using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>How a validator behaves.</summary>
public enum Conduct
{
    Honest,

    /// <summary>Proposes blocks but does not vote. That is not an offence.</summary>
    Abstain,

    /// <summary>Proposes and votes on each peer's branch, and tells nobody about the other branches.</summary>
    EveryFork,
}

/// <summary>What survives a crash.</summary>
/// <param name="Blocks">The valid blocks in the order of their arrival.</param>
/// <param name="LastVote">Enough to keep both commandments, since sources never fall and targets always rise.</param>
/// <param name="Conduct">As a user set it.</param>
/// <param name="HasCheated">Whether a user has ever made it break a rule.</param>
public sealed partial record ValidatorDisk(Seq<StakeBlock> Blocks, Vote? LastVote, Conduct Conduct, bool HasCheated) : IDeltaDisk<ValidatorDisk, ValidatorDisk>
{
    /// <summary>Its own deposit or withdrawal. It goes back into the pool after a restart, unless it is final.</summary>
    internal StakeTransaction? Request { get; init; }

    /// <summary>The last offence that a user ordered. It is sent again until it is punished, so that no cut hides it.</summary>
    internal StakeMessage? Offence { get; init; }

    public ValidatorDisk DeltaSince(ValidatorDisk earlier) => this with { Blocks = Blocks.Skip(earlier.Blocks.Count) };

    public ValidatorDisk Apply(ValidatorDisk delta) => delta with { Blocks = Blocks.AddRange(delta.Blocks) };
}

/// <summary>What a validator knows. It never leaves the branch of the highest checkpoint that it has seen finalized.</summary>
public sealed record ValidatorState(ValidatorDisk Disk, BlockTree<AppliedBlock> Tree, Checkpoint Finalized) : IOnDisk<ValidatorDisk>
{
    /// <summary>Transactions stay until they are final, so a reorganisation loses none.</summary>
    public Map<string, StakeTransaction> Pool { get; init; }

    /// <summary>Each validator's recent votes on any branch, by target epoch.</summary>
    public Map<NodeId, Map<int, Vote>> Seen { get; init; }

    public Registry Registry => Tree.Head.Value.Registry;

    /// <summary>With every vote in time, finality is one or two epochs behind the head.</summary>
    internal bool IsStalled => Registry.Target.Epoch - Finalized.Epoch > 2;

    /// <summary>Checkpoints that other branches have finalized, and that this node will never follow.</summary>
    internal IEnumerable<Checkpoint> Conflicting => Tree.Tips.Select(tip => Tree[tip].Value.Registry.Finalized).Where(other => !Tree.Follows(other.Hash)).Distinct();

    /// <summary>Whether a block to come might hold this transaction.</summary>
    internal bool Needs(StakeTransaction transaction) => (transaction, Tree[Finalized.Hash].Value.Registry.Members.Find(transaction.Validator)) switch
    {
        (Vote vote, _) => vote.Target.Epoch - Registry.Target.Epoch is 0 or 1,
        (Deposit, not null) or (Withdraw, { End: not null }) or (_, { Deposit: 0 }) => false,
        _ => true,
    };
}
