using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeMessage;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>A node of Casper FFG (Buterin and Griffith 2017), on a chain whose proposers are drawn by stake. Without a deposit it only watches.</summary>
public partial class Validator(StakeRules rules, Signer signer) : IRole<ValidatorState, ValidatorDisk, StakeMessage>
{
    public const string RoleName = "validator";

    private const int MaxPool = 256;
    private const int RememberedVotes = 256;

    private readonly Seq<Address> _peers = [.. rules.Options.Nodes.Remove(signer.Node).Select(At)];
    private readonly Timer _sync = Timer.Fixed(Syncs.TimerName, rules.Options.Slot / 2);
    private readonly long _slotMicros = (long)rules.Options.Slot.TotalMicroseconds;

    public ValidatorDisk EmptyDisk { get; } = new([], null, Conduct.Honest, HasCheated: false);

    private NodeId Self => signer.Node;

    public static Address At(NodeId node) => new(node, RoleName);

    public ValidatorState Boot(ValidatorDisk disk, Turn<StakeMessage> turn)
    {
        turn.Start(_sync);
        AwaitNextSlot(turn);
        var state = disk.Blocks.Aggregate(new ValidatorState(disk, rules.Genesis, rules.Genesis.Head.Value.Registry.Finalized), Follow);
        return new[] { disk.LastVote, disk.Request }.OfType<StakeTransaction>().Aggregate(state, Keep);
    }

    public ValidatorState Receive(ValidatorState state, Address sender, StakeMessage message, Turn<StakeMessage> turn)
    {
        switch (message)
        {
            case NewBlocks({ IsEmpty: false } blocks) when state.Tree.Has(blocks[0].Parent):
                state = blocks.Aggregate(state, (before, block) => Accept(before, block, turn));
                if (blocks.Count == BlockTree.Batch && state.Tree.Has(blocks.Last.Hash))
                {
                    turn.Tell(sender, new Status(state.Tree.Locator().Add(blocks.Last.Hash), []));
                }

                return CastVote(state, turn);

            case NewTransactions(var transactions):
                return transactions.Aggregate(state, Hear);

            case Status status when state.Disk.Conduct == Conduct.EveryFork:
                return BackBranchOf(state, sender, status, turn);

            case Status(var locator, var pool):
                if (state.Tree.After(locator) is { IsEmpty: false } missing)
                {
                    turn.Tell(sender, new NewBlocks([.. missing.Select(one => one.Block)]));
                }

                return pool.Aggregate(state, Hear);

            default: // A block whose parent is missing comes again in answer to the next Status.
                return state;
        }
    }

    public ValidatorState Expire(ValidatorState state, Timer timer, Turn<StakeMessage> turn)
    {
        var hidesBranches = state.Disk.Conduct == Conduct.EveryFork;
        if (timer.Name == _sync.Name)
        {
            turn.Start(_sync);
            turn.Tell(_peers, new Status(state.Tree.Locator(), hidesBranches ? [] : [.. state.Pool.Values]));
            if (state.Disk.Offence is { } offence && rules.Options.Slashes && state.Tree[state.Finalized.Hash].Value.Registry.DepositOf(Self) > 0)
            {
                turn.Tell(_peers, offence);
            }

            return state;
        }

        AwaitNextSlot(turn);
        if (hidesBranches || Proposal(state, state.Tree.Head, state.Pool.Values, turn) is not { } block)
        {
            return state;
        }

        turn.Tell(_peers, new NewBlocks([block]));
        return CastVote(Store(state, block), turn);
    }

    /// <summary>Follow the highest justified checkpoint, and never revert a finalized one (section 4.1).</summary>
    protected virtual bool Prefers(ValidatorState state, TreeNode<AppliedBlock> other) =>
        other.Weight > state.Tree.Head.Weight && state.Tree.RouteTo(other.Hash).Fork >= state.Tree[state.Finalized.Hash].Height;

    protected virtual bool IsSafe(Vote next, Vote? last) => last is null || (next.Target.Epoch > last.Target.Epoch && next.Source.Epoch >= last.Source.Epoch);

    private long SlotOf(Turn<StakeMessage> turn) => turn.Clock.Latest / _slotMicros;

    private void AwaitNextSlot(Turn<StakeMessage> turn) =>
        turn.Start(Timer.Fixed("slot", TimeSpan.FromMicroseconds(_slotMicros - (turn.Clock.Latest % _slotMicros))));

    /// <summary>Null unless the current slot is this validator's and still empty.</summary>
    private StakeBlock? Proposal(ValidatorState state, TreeNode<AppliedBlock> parent, IEnumerable<StakeTransaction> pool, Turn<StakeMessage> turn) =>
        SlotOf(turn) > parent.Value.Block.Slot && StakeRules.ProposerOf(parent.Value.Registry, SlotOf(turn)) == Self
            ? rules.Propose(state.Tree, parent.Hash, SlotOf(turn), Self, pool).SignedBy(signer)
            : null;

    /// <summary>The unsigned vote that a chain expects from this validator now, if any.</summary>
    private Vote? VoteOn(Registry registry) =>
        new Vote(Self, registry.Source, registry.Target) is { IsWellFormed: true } vote && registry.Refusal(vote) is null ? vote : null;

    /// <summary>The vote is on disk before it leaves, so a restart cannot lead to a second one.</summary>
    private ValidatorState CastVote(ValidatorState state, Turn<StakeMessage> turn)
    {
        if (state.Disk.Conduct != Conduct.Honest || VoteOn(state.Registry) is not { } next || !IsSafe(next, state.Disk.LastVote))
        {
            return state;
        }

        var vote = (Vote)next.SignedBy(signer);
        turn.Tell(_peers, new NewTransactions([vote]));
        return Keep(state with { Disk = state.Disk with { LastVote = vote } }, vote);
    }

    private ValidatorState Accept(ValidatorState state, StakeBlock block, Turn<StakeMessage> turn)
    {
        // An early block is no offence, because no third party could check when it arrived.
        if (!state.Tree.Has(block.Parent) || state.Tree.Has(block.Hash) || block.Slot > SlotOf(turn) + 1 || !rules.IsSigned(block))
        {
            return state;
        }

        if (rules.Refusal(block, state.Tree) is not { } refusal)
        {
            return Store(state, block);
        }

        turn.Note($"rejects {block}: {refusal}");
        return Keep(state, new InvalidBlock(block));
    }

    private ValidatorState Store(ValidatorState state, StakeBlock block) =>
        state.Tree.Has(block.Hash) ? state : Follow(state with { Disk = state.Disk with { Blocks = state.Disk.Blocks.Add(block) } }, block);

    private ValidatorState Follow(ValidatorState state, StakeBlock block)
    {
        state = state with { Tree = rules.Add(state.Tree, block) };
        var added = state.Tree[block.Hash];
        if (Prefers(state, added))
        {
            var finalized = added.Value.Registry.Finalized;
            state = state with { Tree = state.Tree.SwitchTo(added.Hash), Finalized = finalized.Epoch > state.Finalized.Epoch ? finalized : state.Finalized };
            state = state with { Pool = state.Pool.RemoveAll([.. state.Pool.Keys.Where(key => !state.Needs(state.Pool[key]))]) };
        }

        return block.Transactions.Aggregate(state, Keep);
    }

    private ValidatorState Hear(ValidatorState state, StakeTransaction transaction) =>
        state.Pool.Find(transaction.Key) != transaction && rules.IsAuthentic(transaction, state.Tree, state.Tree.Best.Last) ? Keep(state, transaction) : state;

    /// <summary>Pools an authentic transaction. A cheat does not testify against itself, and a flood of votes cannot crowd out the evidence.</summary>
    private ValidatorState Keep(ValidatorState state, StakeTransaction transaction)
    {
        state = transaction is Vote vote ? Watch(state, vote) : state;
        var isWelcome = transaction is Evidence ? rules.Options.Slashes && !(transaction.Validator == Self && state.Disk.HasCheated) : state.Pool.Count < MaxPool;

        // An earlier invalid block may be provable only on a branch that has since lost.
        return isWelcome && state.Needs(transaction) && (transaction is InvalidBlock || !state.Pool.ContainsKey(transaction.Key))
            ? state with { Pool = state.Pool.Set(transaction.Key, transaction) }
            : state;
    }

    /// <summary>Holds a vote against its validator's earlier ones.</summary>
    private ValidatorState Watch(ValidatorState state, Vote vote)
    {
        var earlier = state.Seen.Find(vote.Validator);
        if (earlier.Values.FirstOrDefault(other => rules.IsSlashable(other, vote)) is { } conflicting)
        {
            return Keep(state, new TwoVotes(conflicting, vote));
        }

        // Room is made first, so that even a very late vote is there when its double arrives.
        var votes = earlier.Count < RememberedVotes || earlier.ContainsKey(vote.Target.Epoch) ? earlier : earlier.Remove(earlier.Keys.First());
        return state with { Seen = state.Seen.Set(vote.Validator, votes.Set(vote.Target.Epoch, vote)) };
    }
}
