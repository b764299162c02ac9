using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <content>The commands of users.</content>
public partial class Miner : IServes<MinerState, ChainCommand, ChainMessage>
{
    private const int MaxOrders = 100;

    public MinerState Serve(MinerState state, Invoke invoke, ChainCommand command, Turn<ChainMessage> turn)
    {
        if (Refusal(state, command, turn) is { } refusal)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        switch (command)
        {
            case ChainCommand.Pay pay:
                return Pay(state, invoke.Operation, Wallet.Sign(pay, state.Mempool.Coins), turn);

            case ChainCommand.Mine mine:
                return Search(state with { Orders = state.Orders.Add(new MiningOrder(invoke.Operation, mine.Padding)) }, turn);

            case ChainCommand.Auto(var isOn):
                turn.Cancel(SearchOf(state, 0, turn));
                turn.Answer(invoke.Operation, new Report(isOn ? "mining" : "paused"));
                return Search(state with { IsAuto = isOn, Disk = state.Disk with { IsAuto = isOn } }, turn);

            default: // The rest only read.
                turn.Answer(invoke.Operation, ChainReports.For(command, state, Wallet.Accounts));
                return state;
        }
    }

    private MinerState Pay(MinerState state, long operation, Payment payment, Turn<ChainMessage> turn)
    {
        if (Rules.Refusal(payment, state.Mempool.Coins) is { } refusal)
        {
            turn.Refuse(operation, refusal);
            return state;
        }

        var coins = string.Join(", ", payment.Inputs.Select(coin => coin.Name));
        turn.Answer(operation, new Report(
            $"in the mempool: {payment}, spending {coins} with {payment.Change} in change",
            "Until a block includes it, it is lost if every node that has heard of it restarts."));
        return Collect(state, [payment], turn.Self, turn);
    }

    private string? Refusal(MinerState state, ChainCommand command, Turn<ChainMessage> turn) => command switch
    {
        ChainCommand.Pay when state.Mempool.Payments.Count >= Mempool.Capacity => "The mempool is full: wait for a block.",
        ChainCommand.Pay pay => Wallet.Refusal(pay, state.Mempool.Coins),
        ChainCommand.Mine when state.Orders.Count >= MaxOrders => $"{MaxOrders} users are already waiting for a block from this node.",
        ChainCommand.Mine(var padding, var bits) when SearchOf(state, padding, turn).Block is var block => Rules.ContentRefusal(
            block with { Header = block.Header with { Bits = bits ?? block.Header.Bits } }, state.Chain, Seconds(turn.Clock.Latest)),
        ChainCommand.CheckHeader(var header) => Difficulty.Bitcoin.Refusal(header),
        _ => null,
    };
}
