using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>An output of a transaction. An input repeats the whole coin, so a block can be undone without looking anything up.</summary>
public sealed record Coin(string Owner, long Amount, Hash Source, int Index) : IComparable<Coin>
{
    public string Name => $"{Source}:{Index}";

    public int CompareTo(Coin? other) => other is null ? 1
        : (Source, Index, Amount).CompareTo((other.Source, other.Index, other.Amount)) is var order and not 0 ? order
        : string.CompareOrdinal(Owner, other.Owner);

    public override string ToString() => $"{Name} ({Amount} of {Owner})";
}

/// <summary>Sections 2 and 9: the payer signs whole coins over to two outputs, the payment and the change.</summary>
public sealed record Payment(string From, Set<Coin> Inputs, string To, long Amount, long Change, string Signature = "")
{
    public Hash Id => Hash.Of(this);

    public Payment Unsigned => this with { Signature = "" };

    public Seq<Coin> Outputs()
    {
        var id = Id;
        return Change == 0 ? [new(To, Amount, id, 0)] : [new(To, Amount, id, 0), new(From, Change, id, 1)];
    }

    public Set<Coin> Apply(Set<Coin> coins) => coins.Except(Inputs).Union(Outputs());

    public Set<Coin> Undo(Set<Coin> coins) => coins.Except(Outputs()).Union(Inputs);

    public override string ToString() => $"{From} pays {To} {Amount} ({Id})";
}

/// <summary>Section 6: the first transaction of a block creates a coin for its miner. The height makes it unique.</summary>
public sealed record Coinbase(string Miner, int Height, long Reward, Seq<byte> Padding)
{
    public Coin Coin => new(Miner, Reward, Hash.Of(this), 0);
}

/// <summary>A header, and the transactions that its merkle root commits to.</summary>
public sealed record Block(Header Header, Coinbase Coinbase, Seq<Payment> Payments)
{
    public int Height => Coinbase.Height;

    public int Size => Header.Size + SizeOf(Coinbase) + Payments.Sum(SizeOf);

    public Hash MerkleRoot => Merkle.Root([Hash.Of(Coinbase), .. Payments.Select(payment => payment.Id)]);

    /// <summary>The same block with a header that commits to its transactions.</summary>
    public Block Sealed() => this with { Header = Header with { MerkleRoot = MerkleRoot } };

    public Set<Coin> Apply(Set<Coin> coins) => Payments.Aggregate(coins, (left, payment) => payment.Apply(left)).Add(Coinbase.Coin);

    public Set<Coin> Undo(Set<Coin> coins) => Payments.Reverse().Aggregate(coins.Remove(Coinbase.Coin), (left, payment) => payment.Undo(left));

    public override string ToString() => $"block {Height} ({Header.Hash}) by {Coinbase.Miner} with {Counted.Of(Payments.Count, "payment")}";

    internal static int SizeOf(object transaction) => Canonical.Bytes(transaction).Length;
}
