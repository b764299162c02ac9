using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;
using static ActorLab.Algorithms.SharedCoin.CoinMessage;

namespace ActorLab.Algorithms.SharedCoin;

/// <param name="BenOr">The state of Ben-Or's own process.</param>
/// <param name="Tosses">Of its round and of later ones.</param>
/// <param name="Held">Proposals that wait for the coin of their round.</param>
public sealed record SharedBenOrState(BenOrState BenOr, Map<int, Toss> Tosses, Map<(int Round, Address From), int?> Held)
    : IConsensusState
{
    /// <summary>The round of its decision; 0 before.</summary>
    public int DecidedIn { get; init; }

    public ConsensusDisk Disk => BenOr.Disk;

    public bool IsRetired => BenOr.IsRetired;

    public Toss TossOf(int round) => Tosses.FindOr(round, Toss.None);

    /// <summary>Of a toss that is over, only the side matters.</summary>
    public SharedBenOrState With(int round, Toss toss) =>
        this with { Tosses = Tosses.Set(round, toss.Side is null ? toss : toss with { Seen = default }) };
}

/// <summary>
/// Runs <see cref="BenOrProcess"/> unchanged, with a shared coin. When that process has made its proposal, this one joins the round's toss,
/// and holds back the others' proposals until the toss is over. Then it hands them on, with a coin that can only show the shared side.
/// A process that will not need the coin must still toss it, because the others wait for its messages.
/// </summary>
/// <param name="coin">The shared coin, which also names the processes.</param>
/// <param name="inputs">In the order of the processes; empty for any.</param>
public sealed class SharedBenOr(Coin coin, Seq<int> inputs) : IRole<SharedBenOrState, ConsensusDisk, CoinMessage>
{
    private readonly Seq<Address> _processes = [.. coin.Nodes.Select(MeetingForm.MemberAt)];

    public ConsensusDisk EmptyDisk => ConsensusDisk.Empty;

    public SharedBenOrState Boot(ConsensusDisk disk, Turn<CoinMessage> turn) =>
        new(Run(null, turn, (process, inner) => process.Boot(disk, inner)), default, default);

    public SharedBenOrState Expire(SharedBenOrState state, Timer timer, Turn<CoinMessage> turn) =>
        Advance(state with { BenOr = Run(null, turn, (process, inner) => process.Expire(state.BenOr, timer, inner)) }, turn);

    public SharedBenOrState Receive(SharedBenOrState state, Address sender, CoinMessage message, Turn<CoinMessage> turn)
    {
        var round = RoundOf(message);
        if (state.BenOr.At is not { } at || round < at.Round)
        {
            return state; // It has decided, or left that round behind.
        }

        var after = message switch
        {
            OfBenOr(BenOrMessage.Proposal proposal) => state with { Held = state.Held.Set((round, sender), proposal.Value) },
            OfBenOr(var report) =>
                state with { BenOr = Run(null, turn, (process, inner) => process.Receive(state.BenOr, sender, report, inner)) },
            _ => state.With(round, coin.Receive(state.TossOf(round), sender.Node, message, turn)),
        };
        return Advance(after, turn);
    }

    private static int RoundOf(CoinMessage message) => message switch
    {
        MyCoin local => local.Round,
        MySet set => set.Round,
        _ => ((OfBenOr)message).Message.Content().Position.Round,
    };

    private SharedBenOrState Advance(SharedBenOrState state, Turn<CoinMessage> turn)
    {
        while (state.BenOr.At is { Step: BenOrStep.Proposals, Round: > 0 and var round })
        {
            if (state.TossOf(round).Step == TossStep.Begin)
            {
                state = state.With(round, coin.Begin(state.TossOf(round), round, turn));
            }

            var held = state.Held.Keys.Where(key => key.Round == round).ToList();
            if (state.TossOf(round).Side is not { } side || held is not [var first, ..])
            {
                break;
            }

            var (before, proposal) = (state.BenOr, new BenOrMessage.Proposal(round, state.Held[first]));
            var after = Run(side, turn, (process, inner) => process.Receive(before, first.From, proposal, inner));
            state = state with { BenOr = after, Held = state.Held.Remove(first) };
            if (after.At != before.At)
            {
                state = Leave(state, round, turn);
            }
        }

        return state;
    }

    private SharedBenOrState Leave(SharedBenOrState state, int round, Turn<CoinMessage> turn)
    {
        if (state.Disk.Decided is null)
        {
            var held = state.Held.RemoveAll(state.Held.Keys.Where(key => key.Round == round));
            return state with { Tosses = state.Tosses.Remove(round), Held = held };
        }

        // The others decide in the next round whatever its coin shows, but they wait for that toss.
        turn.Tell(coin.Others(turn.Self), new MyCoin(round + 1, 1));
        turn.Tell(coin.Others(turn.Self), new MySet(round + 1, Map.Of((turn.Self.Node, 1))));
        return state with { Tosses = default, Held = default, DecidedIn = round };
    }

    /// <summary>Takes a turn of Ben-Or's process. Only a proposal can make it use its coin, so other turns need no side.</summary>
    private BenOrState Run(int? side, Turn<CoinMessage> turn, Func<BenOrProcess, Turn<BenOrMessage>, BenOrState> step)
    {
        var process = new BenOrProcess(_processes, coin.T, side is { } shown ? [shown] : [], inputs);
        var (after, effects) = turn.Nest<BenOrMessage, BenOrState>(inner => step(process, inner));
        foreach (var effect in effects)
        {
            turn.Pass(effect is Effect.Send { Message: BenOrMessage said } send ? send with { Message = new OfBenOr(said) } : effect);
        }

        return after;
    }
}
