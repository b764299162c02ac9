using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.MultiPaxos.MultiPaxosMessage;

namespace ActorLab.Algorithms.MultiPaxos;

/// <content>What the leader takes from clients, and what the others say to them.</content>
public partial class Leader
{
    public LeaderState Hear(LeaderState state, Address client, StoreMessage message, Turn<MultiPaxosMessage> turn) =>
        TellClients(state, this.Take(state, client, message, turn), turn);

    public bool Leads(LeaderState state) => state.Leadership is not null;

    public string? WhyBusy(LeaderState leader) =>
        leader.Leadership!.OpenBytes >= Options.MaxOpenBytes || leader.Leadership.Open.Count >= Options.MaxOpenSlots
            ? "The leader is waiting for a majority of acceptors and learners, and accepts no commands until then."
            : null;

    public LeaderState TakeCommand(LeaderState leader, LogCommand command, Turn<MultiPaxosMessage> turn) => Propose(leader, command, turn);

    public StoreMessage.LeaderIs LeaderKnownTo(LeaderState state, Turn<MultiPaxosMessage> turn) => new(Places.TermOf(state.Highest), state.LeaderId);

    /// <summary>
    /// A read changes nothing and takes no slot. But another may lead unheard: so a majority of acceptors is asked first
    /// whether it has promised a higher number. What was chosen before the read came is then in a slot that this leader knew
    /// of.
    /// </summary>
    public LeaderState TakeRead(LeaderState state, Address client, StoreMessage.Read read, Turn<MultiPaxosMessage> turn)
    {
        if (Store.AccessOf(read.Command) == Access.StaleRead)
        {
            turn.Tell(Places.AnsweringFor(turn.Self.Node), new Query(client, read.Number, read.Command, 0));
            return state;
        }

        if (state.Leadership is not { } leads)
        {
            return this.SendAway(state, client, Access.Read, read.Number, turn);
        }

        if (leads.Reads.Count >= Options.MaxWaitingReads)
        {
            turn.Tell(client, leads.Reads.Refusal(read.Number));
            return state;
        }

        if (MayReadAtOnce)
        {
            turn.Tell(
                Places.AnsweringFor(turn.Self.Node), new Query(client, read.Number, read.Command, leads.ChosenThrough));
            return state;
        }

        var idle = leads.ConfirmedRound(Majority) == leads.Round;
        var reads = leads.Reads.Add(client, read.Number, read.Command, leads.Round, readIndex: leads.NextSlot - 1);
        var queued = state with { Leadership = leads with { Reads = reads } };
        return idle ? BeginRound(queued, turn) : queued; // one round serves all reads that came before it
    }

    /// <summary>Whether it trusts that it leads without asking.</summary>
    protected virtual bool MayReadAtOnce => false;

    private LeaderState BeginRound(LeaderState leader, Turn<MultiPaxosMessage> turn)
    {
        var leads = leader.Leadership!;
        turn.Tell(Places.AcceptorPlaces, new Renew(leader.Highest!.Value, leads.Round + 1));
        return leader with { Leadership = leads with { Round = leads.Round + 1 } };
    }

    private LeaderState HearRenewed(LeaderState state, Address acceptor, Renewed renewed, Turn<MultiPaxosMessage> turn)
    {
        if (state.Leadership is not { } leads || renewed.Number != state.Highest
            || renewed.Round <= leads.Rounds.FindOr(acceptor, 0))
        {
            return state;
        }

        leads = leads with { Rounds = leads.Rounds.Set(acceptor, renewed.Round) };
        var confirmed = leads.ConfirmedRound(Majority);
        var ready = leads.Reads.Ready(confirmed);
        foreach (var read in ready) // the learner waits until it has applied the slot
        {
            turn.Tell(Places.AnsweringFor(turn.Self.Node), new Query(read.Client, read.Number, read.Command!, read.ReadIndex));
        }

        var answered = state with { Leadership = leads with { Reads = leads.Reads.Skip(ready.Length) } };
        return confirmed == leads.Round && leads.Reads.NeedsRoundAfter(confirmed) ? BeginRound(answered, turn) : answered;
    }

    /// <summary>
    /// A leader that steps down tells those who wait. Whether their commands are chosen is for the next leader to find out:
    /// clients ask there again, and sessions keep that from applying twice.
    /// </summary>
    private void SendClientsAway(LeaderState leader, Turn<MultiPaxosMessage> turn)
    {
        var waiting = leader.Leadership!.Reads.Clients;
        foreach (var (_, open) in leader.Leadership.Open)
        {
            waiting = !open.IsChosen && open.Command.Asker is { } client ? waiting.Add(client) : waiting;
        }

        turn.Tell(waiting, new StoreMessage.NotLeader(Access.Write, 0, Places.TermOf(leader.Highest), null));
    }
}
