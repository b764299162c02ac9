using ActorLab.Core;
using static ActorLab.Algorithms.TwoGenerals.Messenger;
using Order = ActorLab.Algorithms.TwoGenerals.Messenger.Order;

namespace ActorLab.Algorithms.TwoGenerals;

/// <summary>What a general knows of his latest battle.</summary>
/// <param name="Number">Counted by the commander; 0 before the first.</param>
/// <param name="Acks">How many acknowledgements follow the order.</param>
/// <param name="Heard">The last messenger that reached him; -1 if none has.</param>
/// <param name="Attacks">What he did at dawn; null before.</param>
internal sealed record Battle(long Number, int Acks, int Heard, bool? Attacks)
{
    public bool IsOpen => Number > 0 && Attacks is null;
}

/// <param name="Disk">His latest battle.</param>
/// <param name="Operation">That of the user who waits for dawn.</param>
internal sealed record GeneralState(Battle Disk, long? Operation) : IOnDisk<Battle>;

/// <summary>
/// The commander or his ally. Each answers every messenger with the next one, and attacks at dawn if he has missed none. This cannot
/// work: the sender of the last messenger sees the same run whether or not it arrives.
/// </summary>
internal class General : IRole<GeneralState, Battle, Messenger>, IServes<GeneralState, Attack, Messenger>
{
    public static readonly Address Commander = Address.Parse("n1/commander");
    public static readonly Address Ally = Address.Parse("n2/ally");

    private static readonly Timer Dawn = Timer.Fixed("dawn", TimeSpan.FromMilliseconds(700));

    public Battle EmptyDisk { get; } = new(0, 0, -1, null);

    public GeneralState Boot(Battle disk, Turn<Messenger> turn)
    {
        if (disk.IsOpen)
        {
            turn.Start(Dawn);
        }

        return new GeneralState(disk, null);
    }

    public GeneralState Serve(GeneralState state, Invoke invoke, Attack command, Turn<Messenger> turn)
    {
        if (state.Disk.IsOpen)
        {
            turn.Refuse(invoke.Operation, $"Battle {state.Disk.Number} is still waiting for dawn: try again in a second.");
            return state;
        }

        var battle = new Battle(state.Disk.Number + 1, command.Acks, -1, null);
        turn.Tell(Ally, new Order(battle.Number, battle.Acks));
        turn.Start(Dawn);
        return new GeneralState(battle, invoke.Operation);
    }

    public GeneralState Receive(GeneralState state, Address sender, Messenger message, Turn<Messenger> turn)
    {
        switch (message)
        {
            case Order(var battle, var acks) when battle > state.Disk.Number:
                turn.Start(Dawn);
                return state with { Disk = Acknowledge(new Battle(battle, acks, 0, null), sender, turn) };
            case Ack(var battle, var number) when battle == state.Disk.Number && state.Disk.IsOpen && number > state.Disk.Heard:
                return state with { Disk = Acknowledge(state.Disk with { Heard = number }, sender, turn) };
            default:
                return state; // A copy, or a messenger who came after dawn.
        }
    }

    public GeneralState Expire(GeneralState state, Timer timer, Turn<Messenger> turn)
    {
        var battle = state.Disk with { Attacks = Dares(state.Disk) };
        turn.Note(battle.Attacks == true ? "attacks" : "stays in camp");
        if (state.Operation is { } operation)
        {
            turn.Answer(operation, battle);
        }

        return new GeneralState(battle, null);
    }

    protected virtual bool OwesAnAck(Battle battle) => battle.Heard < battle.Acks;

    /// <summary>He has missed no messenger if he either received the last one or sent it.</summary>
    protected virtual bool Dares(Battle battle) => battle.Heard >= battle.Acks - 1;

    private Battle Acknowledge(Battle battle, Address other, Turn<Messenger> turn)
    {
        if (OwesAnAck(battle))
        {
            turn.Tell(other, new Ack(battle.Number, battle.Heard + 1));
        }

        return battle;
    }
}
