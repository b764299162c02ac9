using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>What makes payments and blocks valid. Each refusal is a sentence, and null means valid.</summary>
public class ChainRules(Difficulty difficulty, PublicKeys keys)
{
    public const int Reward = 50;
    public const int Endowment = 100;
    public const int MaxBlockBytes = 16_000;
    public const int MaxInputs = 100;

    private const int MaxSecondsAhead = 60;

    /// <summary>The users. Each owns one coin at genesis.</summary>
    public static Seq<string> Users { get; } = ["alice", "bob", "carol"];

    public Chain Genesis { get; } =
        Begin(new Block(new Header(1, default, default, 0, difficulty.First ?? difficulty.Easiest, 0), new Coinbase("-", 0, 0, []), []).Sealed());

    public Difficulty Difficulty => difficulty;

    public string? Refusal(Payment payment, Set<Coin> coins) =>
        payment.Inputs.Count > MaxInputs ? $"A payment may combine {MaxInputs} coins, not {payment.Inputs.Count}: pay in smaller parts."
        : !IsUnspent(payment, coins) ? "The payment uses a coin that is already spent or never existed."
        : payment.Amount <= 0 || payment.Change < 0 || payment.Inputs.Sum(coin => coin.Amount) - payment.Amount != payment.Change
            ? "The payment and its change must add up to its inputs."
        : Block.SizeOf(payment) > MaxBlockBytes / 2 ? "The payment would fill more than half a block."
        : !IsSignedByOwner(payment) ? "The payment is not signed by the owner of its coins."
        : null;

    /// <summary>Section 5, step 5, for a block whose parent is known. The time is in seconds.</summary>
    public string? Refusal(Block block, Chain chain, long now) => WorkRefusal(block.Header) ?? ContentRefusal(block, chain, now);

    /// <summary>Every rule except the proof of work.</summary>
    public string? ContentRefusal(Block block, Chain chain, long now)
    {
        var (header, parent) = (block.Header, chain.Tree[block.Header.Previous]);
        var bits = BitsAfter(parent, chain.Tree);
        var latest = Math.Max(now + MaxSecondsAhead, parent.Value.Header.Time); // Mining goes on after the clock is set back.
        return block.Size > MaxBlockBytes ? $"The block has {block.Size} bytes, and the limit is {MaxBlockBytes}."
            : header.Bits != bits ? $"The header has the target {header.Bits:x8}, but block {parent.Height + 1} must have {bits:x8}."
            : header.Time < parent.Value.Header.Time || header.Time > latest ? "The block is dated before its parent or in the future."
            : header.MerkleRoot != block.MerkleRoot ? "The merkle root does not match the transactions."
            : block.Height != parent.Height + 1 || block.Coinbase.Reward != Reward ? $"The coinbase must create {Reward} at height {parent.Height + 1}."
            : block.Payments.IsEmpty ? null
            : Refusal(block.Payments, chain.CoinsAt(parent.Hash));
    }

    /// <summary>Section 5, step 2: the next block, with as many waiting payments as fit, and no proof of work yet.</summary>
    public Block Candidate(MinerState state, NodeId miner, long now, int padding = 0)
    {
        var head = state.Tree.Head;
        var header = new Header(1, head.Hash, default, (uint)Math.Max(now, head.Value.Header.Time), BitsAfter(head, state.Tree), 0);
        var empty = new Block(header, new Coinbase(miner.Name, head.Height + 1, Reward, [.. new byte[padding]]), []);
        var size = empty.Size;
        return (empty with { Payments = [.. state.Mempool.Payments.TakeWhile(payment => (size += Block.SizeOf(payment)) <= MaxBlockBytes)] }).Sealed();
    }

    protected internal virtual bool IsSignedByOwner(Payment payment) =>
        payment.Inputs.All(coin => coin.Owner == payment.From) && keys.IsGood(new NodeId(payment.From), payment.Unsigned, payment.Signature);

    protected virtual bool IsUnspent(Payment payment, Set<Coin> coins) => payment.Inputs.All(coins.Contains);

    protected virtual string? WorkRefusal(Header header) => difficulty.Refusal(header);

    private static Chain Begin(Block genesis) =>
        new(BlockTree.From(genesis.Header.Hash, genesis), Users.Select((user, i) => new Coin(user, Endowment, default, i)).ToSet());

    /// <summary>Periods are counted from block 1, because genesis has no real timestamp.</summary>
    private uint BitsAfter(TreeNode<Block> parent, BlockTree<Block> tree)
    {
        var last = parent.Value.Header;
        return parent.Height > 1 && (parent.Height - 1) % difficulty.Period == 0
            ? difficulty.Retarget(last.Bits, TimeSpan.FromSeconds(last.Time - tree.Ancestry(parent.Hash).ElementAt(difficulty.Period).Value.Header.Time))
            : last.Bits;
    }

    private string? Refusal(Seq<Payment> payments, Set<Coin> coins) =>
        payments.IsEmpty ? null : Refusal(payments[0], coins) ?? Refusal(payments.Skip(1), payments[0].Apply(coins));
}
