static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Coin(int Number) : Message;
record Marker : Message;
record Report(Set<int> Purse, Seq<int> InTransit) : Message;

record Recording(Set<int> Purse, Seq<int> InTransit, Set<Address> Closed);
record State(Set<int> Coins, Recording? Recording, long? Operation, Map<Address, Report> Reports) : IInMemory, IPurse;

class Node(Seq<Address> nodes) : IRole<State, Message>, IServes<State, CoinCommand, Message>
{
    public State Boot(Turn<Message> turn) => new([nodes.ToList().IndexOf(turn.Self) + 1], null, null, default);

    public State Serve(State state, Invoke invoke, CoinCommand command, Turn<Message> turn)
    {
        if (command is CoinCommand.Give(var to))
        {
            turn.Answer(invoke.Operation, "done");
            if (state.Coins.IsEmpty)
            {
                return state;
            }

            turn.Tell(to, new Coin(state.Coins[0]));
            return state with { Coins = state.Coins.Remove(state.Coins[0]) };
        }

        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "Another snapshot is open.");
            return state;
        }

        return state with { Operation = invoke.Operation, Recording = Record(state, turn) };
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        switch (message)
        {
            case Coin(var coin):
                state = state with { Coins = state.Coins.Add(coin) };
                return state.Recording is { } open && !open.Closed.Contains(sender)
                    ? state with { Recording = open with { InTransit = open.InTransit.Add(coin) } }
                    : state;
            case Marker:
                var recording = state.Recording ?? Record(state, turn);
                recording = recording with { Closed = recording.Closed.Add(sender) };
                if (recording.Closed.Count < nodes.Count - 1)
                {
                    return state with { Recording = recording };
                }

                turn.Tell(nodes[0], new Report(recording.Purse, recording.InTransit));
                return state with { Recording = null };
            default:
                var reports = state.Reports.Set(sender, (Report)message);
                if (reports.Count < nodes.Count)
                {
                    return state with { Reports = reports };
                }

                turn.Answer(state.Operation!.Value, new GlobalState(
                    reports.ToMap(one => one.Key, one => one.Value.Purse), [.. reports.Values.SelectMany(one => one.InTransit)]));
                return state with { Operation = null, Reports = default };
        }
    }

    Recording Record(State state, Turn<Message> turn)
    {
        turn.Tell(nodes.Where(node => node != turn.Self), new Marker());
        return new(state.Coins, [], []);
    }
}
