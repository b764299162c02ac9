using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Nakamoto.ChainMessage;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>What a miner is given.</summary>
/// <param name="Peers">The other miners.</param>
/// <param name="Rules">The same for all.</param>
/// <param name="Wallet">Its keys.</param>
/// <param name="Slice">Hashes in one slice of work: in the simulator, its hash power.</param>
/// <param name="IsAuto">Whether it mines without being asked.</param>
public sealed record MinerSetup(Seq<Address> Peers, ChainRules Rules, Wallet Wallet, int Slice, bool IsAuto);

/// <summary>A node of Nakamoto's network (2008). The numbered steps are those of section 5.</summary>
public partial class Miner(MinerSetup setup) : IRole<MinerState, MinerDisk, ChainMessage>, IWorks<MinerState, NonceSearch, ChainMessage>
{
    public const string RoleName = "miner";

    private const int KeptReorganisations = 5;

    private readonly Timer _sync = Timer.Fixed(Syncs.TimerName, setup.Rules.Difficulty.Spacing / 2);

    public MinerDisk EmptyDisk { get; } = new([]);

    public ChainRules Rules => setup.Rules;

    public Wallet Wallet => setup.Wallet;

    public static Address At(NodeId node) => new(node, RoleName);

    public MinerState Boot(MinerDisk disk, Turn<ChainMessage> turn)
    {
        turn.Start(_sync);
        var chain = disk.Blocks.Aggregate(Rules.Genesis, (known, block) => known.Add(block));
        chain = chain.SwitchTo(Choose(chain.Tree, disk.Blocks));
        return Search(new MinerState(disk, chain, new Mempool([], chain.Coins), disk.IsAuto ?? setup.IsAuto), turn);
    }

    public MinerState Receive(MinerState state, Address sender, ChainMessage message, Turn<ChainMessage> turn)
    {
        switch (message)
        {
            case NewPayments(var payments):
                return Collect(state, payments, sender, turn);

            case NewBlocks({ IsEmpty: false } blocks) when !state.Tree.Has(blocks[0].Header.Previous):
                turn.Tell(sender, new GetBlocks(state.Tree.Locator())); // It has missed a block.
                return state;

            case NewBlocks(var blocks):
                var next = Accept(state, blocks, sender, turn);
                if (blocks.Count == BlockTree.Batch && next.Tree.Has(blocks.Last.Header.Hash))
                {
                    turn.Tell(sender, new GetBlocks(next.Tree.Locator().Add(blocks.Last.Header.Hash)));
                }

                return next.Tree.Best.Last == state.Tree.Best.Last ? next : Search(next, turn); // step 6

            case GetBlocks(var locator) when Missing(state, locator) is { IsEmpty: false } missing:
                turn.Tell(sender, new NewBlocks(missing));
                return state;

            default: // The peer is up to date.
                return state;
        }
    }

    /// <summary>Broadcasts get lost, and nothing announces that a cut has healed.</summary>
    public MinerState Expire(MinerState state, Timer timer, Turn<ChainMessage> turn)
    {
        turn.Start(_sync);
        turn.Tell(setup.Peers, new GetBlocks(state.Tree.Locator()));
        if (!state.Mempool.Payments.IsEmpty)
        {
            turn.Tell(setup.Peers, new NewPayments(state.Mempool.Payments.Take(Mempool.Capacity)));
        }

        return state;
    }

    /// <summary>Step 4: a miner's own block is checked and broadcast like any other.</summary>
    public MinerState Finish(MinerState state, NonceSearch done, Turn<ChainMessage> turn)
    {
        Invariant.Require(done.Block.Header.Previous == state.Tree.Best.Last, "a new head ends the search on the old one");
        state = Accept(state, [done.Block], turn.Self, turn);
        if (state.Orders is [var order, ..] && state.Tree.Has(done.Block.Header.Hash))
        {
            turn.Answer(order.Operation, new Report($"mined {done.Block}"));
            state = state with { Orders = state.Orders.Skip(1) };
        }

        return Search(state, turn);
    }

    /// <summary>The most work wins, not the most blocks. In a tie, the branch that came first stays.</summary>
    protected virtual bool Prefers(TreeNode<Block> other, TreeNode<Block> head) => other.Weight > head.Weight;

    protected virtual Seq<Block> Missing(MinerState state, Seq<Hash> locator) => state.Tree.After(locator);

    /// <summary>Payments of dropped blocks go first, because waiting ones may spend their outputs.</summary>
    protected virtual IEnumerable<Payment> Unconfirmed(Seq<Payment> dropped, Mempool mempool) => dropped.Concat(mempool.Payments);

    private static long Seconds(long micros) => micros / 1_000_000;

    /// <summary>Step 1. Of two payments with the same coin, the first to arrive stays.</summary>
    private MinerState Collect(MinerState state, Seq<Payment> payments, Address sender, Turn<ChainMessage> turn)
    {
        var mempool = payments.Aggregate(state.Mempool, (pool, payment) =>
            pool.Payments.Count < Mempool.Capacity && Rules.Refusal(payment, pool.Coins) is null ? pool.Add(payment) : pool);
        if (mempool.Payments.Skip(state.Mempool.Payments.Count) is not { IsEmpty: false } added)
        {
            return state;
        }

        turn.Tell(setup.Peers.Where(peer => peer != sender), new NewPayments(added));
        return Search(state with { Mempool = mempool }, turn);
    }

    /// <summary>Steps 2 and 3. Starting over loses nothing, since every hash has the same chance.</summary>
    private MinerState Search(MinerState state, Turn<ChainMessage> turn)
    {
        if (state.IsMining)
        {
            turn.Start(SearchOf(state, state.Orders.IsEmpty ? 0 : state.Orders[0].Padding, turn));
        }

        return state;
    }

    private NonceSearch SearchOf(MinerState state, int padding, Turn<ChainMessage> turn) =>
        new(Rules.Candidate(state, turn.Self.Node, Seconds(turn.Clock.Earliest), padding), setup.Slice);

    /// <summary>Step 5. Valid blocks of other branches are kept, in case those take the lead.</summary>
    private MinerState Accept(MinerState state, Seq<Block> blocks, Address sender, Turn<ChainMessage> turn)
    {
        var (chain, added) = (state.Chain, Seq<Block>.Empty);
        foreach (var block in blocks.Where(block => chain.Tree.Has(block.Header.Previous) && !chain.Tree.Has(block.Header.Hash)))
        {
            if (Rules.Refusal(block, chain, Seconds(turn.Clock.Latest)) is { } refusal)
            {
                turn.Note($"rejects {block}: {refusal}");
                break;
            }

            (chain, added) = (chain.Add(block), added.Add(block));
        }

        if (added.IsEmpty)
        {
            return state;
        }

        turn.Tell(setup.Peers.Where(peer => peer != sender), new NewBlocks([added.Last]));
        return Follow(state with { Chain = chain, Disk = state.Disk with { Blocks = state.Disk.Blocks.AddRange(added) } }, Choose(chain.Tree, added), turn);
    }

    private Hash Choose(BlockTree<Block> tree, Seq<Block> arrivals) =>
        arrivals.Select(block => tree[block.Header.Hash]).Aggregate(tree.Head, (head, other) => Prefers(other, head) ? other : head).Hash;

    /// <summary>Moves the head, and keeps in the mempool whatever is still valid there.</summary>
    private MinerState Follow(MinerState state, Hash head, Turn<ChainMessage> turn)
    {
        var (fork, undone, applied) = state.Tree.RouteTo(head);
        var chain = state.Chain.SwitchTo(head);
        var dropped = undone.SelectMany(node => node.Value.Payments).ToSeq();
        var mempool = Unconfirmed(dropped, state.Mempool).Aggregate(
            new Mempool([], chain.Coins), (pool, payment) => payment.Inputs.All(pool.Coins.Contains) ? pool.Add(payment) : pool);
        if (!undone.IsEmpty)
        {
            var gone = dropped.Concat(state.Mempool.Payments).Except(mempool.Payments).Except(applied.SelectMany(node => node.Value.Payments));
            var change = new Reorganisation(fork, undone.Count, applied.Count, [.. dropped.Intersect(mempool.Payments)], [.. gone]);
            turn.Note($"{change}");
            state = state with { Reorganisations = [.. state.Reorganisations.TakeLast(KeptReorganisations - 1), change] };
        }

        return state with { Chain = chain, Mempool = mempool };
    }
}
