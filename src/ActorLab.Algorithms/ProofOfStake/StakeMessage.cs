using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Casper;

/// <summary>The block that begins an epoch. The paper calls the epoch its height in the checkpoint tree.</summary>
public sealed record Checkpoint(int Epoch, Hash Hash)
{
    public override string ToString() => $"{Epoch} ({Hash})";
}

/// <summary>What a block can hold. Each kind concerns one validator.</summary>
public abstract record StakeTransaction(NodeId Validator)
{
    /// <summary>A pool keeps one transaction for each key.</summary>
    internal virtual string Key => $"{Validator} {GetType().Name}";

    /// <summary>What the validator says in its own name.</summary>
    public abstract record Statement(NodeId Validator) : StakeTransaction(Validator)
    {
        public string Signature { get; init; } = "";

        public Statement SignedBy(Signer signer) => this with { Signature = signer.Sign(this with { Signature = "" }) };
    }

    /// <summary>Section 2: a vote for the link from a justified checkpoint to a later one.</summary>
    public sealed record Vote(NodeId Validator, Checkpoint Source, Checkpoint Target) : Statement(Validator)
    {
        public bool IsWellFormed => Source.Epoch < Target.Epoch;

        internal override string Key => $"{Validator} Vote {Target.Hash.Hex}";

        /// <summary>Commandment I: no two distinct votes for the same target height.</summary>
        public bool Doubles(Vote other) => Validator == other.Validator && Target.Epoch == other.Target.Epoch && (Source, Target) != (other.Source, other.Target);

        /// <summary>Commandment II: no vote within the span of another.</summary>
        public bool Surrounds(Vote other) => Validator == other.Validator && Source.Epoch < other.Source.Epoch && other.Target.Epoch < Target.Epoch;

        public bool ConflictsWith(Vote other) => Doubles(other) || Surrounds(other) || other.Surrounds(this);

        public override string ToString() => $"{Validator} votes {Source} -> {Target}";
    }

    /// <summary>Section 3: asks to join.</summary>
    public sealed record Deposit(NodeId Validator, long Amount) : Statement(Validator);

    /// <summary>Section 3: asks to leave.</summary>
    public sealed record Withdraw(NodeId Validator) : Statement(Validator);

    /// <summary>Proof of an offence. Anyone can check it, because it carries the offender's own signatures.</summary>
    public abstract record Evidence(NodeId Validator) : StakeTransaction(Validator)
    {
        public abstract string Offence { get; }
    }

    public sealed record TwoVotes(Vote First, Vote Second) : Evidence(First.Validator)
    {
        public override string Offence => First.Doubles(Second) ? "a double vote" : "a surround vote";
    }

    public sealed record InvalidBlock(StakeBlock Block) : Evidence(Block.Proposer)
    {
        public override string Offence => "an invalid block";
    }
}

/// <summary>A block, signed by the validator that was drawn for its slot of time.</summary>
public sealed record StakeBlock(Hash Parent, long Slot, NodeId Proposer, long Reward, Seq<StakeTransaction> Transactions, string Signature = "")
{
    public Hash Hash => Hash.Of(this);

    public StakeBlock SignedBy(Signer signer) => this with { Signature = signer.Sign(this with { Signature = "" }) };

    public override string ToString() => $"block {Hash} by {Proposer} with {Counted.Of(Transactions.Count, "transaction")}";
}

/// <summary>What validators tell each other. Any of it may be lost, repeated or reordered.</summary>
public abstract record StakeMessage
{
    /// <summary>Parents come before their children.</summary>
    public sealed record NewBlocks(Seq<StakeBlock> Blocks) : StakeMessage;

    public sealed record NewTransactions(Seq<StakeTransaction> Transactions) : StakeMessage;

    /// <summary>What the sender has, beginning with its head. The answer is the blocks that it lacks.</summary>
    public sealed record Status(Seq<Hash> Locator, Seq<StakeTransaction> Pool) : StakeMessage;
}

/// <summary>What users ask of a validator.</summary>
public abstract record StakeCommand
{
    public sealed record Join(long Amount) : StakeCommand;

    public sealed record Leave : StakeCommand;

    /// <summary>Breaks the first commandment, or the second.</summary>
    public sealed record VoteTwice(bool Surround) : StakeCommand;

    /// <summary>Signs a block that pays its proposer too much.</summary>
    public sealed record Forge : StakeCommand;

    public sealed record Behave(Conduct Conduct) : StakeCommand;

    public sealed record ShowValidators : StakeCommand;

    public sealed record ShowForks : StakeCommand;
}
