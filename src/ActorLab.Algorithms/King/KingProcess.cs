using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Algorithms.King;

/// <param name="Disk">The input and the decision. A traitor has neither.</param>
/// <param name="Round">The one that it is in; 0 before the first.</param>
/// <param name="X">Its current value.</param>
internal sealed record KingState(ConsensusDisk Disk, int Round, int X) : IConsensusState
{
    /// <summary>It has decided, or it crashed and takes no further part.</summary>
    public bool IsDone { get; init; }

    /// <summary>In the king's round: enough nodes proposed x that the king cannot change it.</summary>
    public bool IsFirm { get; init; }

    /// <summary>The messages of this round and of later ones, including its own.</summary>
    public Map<(int Round, NodeId From), int?> Heard { get; init; }

    /// <summary>The nodes of which a message did not come in its round. Only the judge reads this.</summary>
    public Set<NodeId> Missed { get; init; }

    public bool IsLoyal => Disk.Input is not null;

    public bool IsRetired => IsDone && Disk.Decided is null;

    /// <summary>How many nodes have sent a value in this round.</summary>
    public int CountOf(int value) => Heard.Count(one => one.Key.Round == Round && one.Value == value);
}

/// <summary>
/// A loyal node. There are f + 1 phases with different kings, so one king is loyal. After that king's phase all loyal nodes have the same
/// value. From then on each gets n - f proposals of it, and ignores the later kings.
/// </summary>
/// <param name="realm">What all know.</param>
/// <param name="inputs">In the order of the nodes; empty for any.</param>
internal class KingProcess(Realm realm, Seq<int> inputs) : IRole<KingState, ConsensusDisk, KingMessage>
{
    public ConsensusDisk EmptyDisk => ConsensusDisk.Empty;

    protected int F => realm.F;

    protected virtual int Phases => F + 1;

    public KingState Boot(ConsensusDisk disk, Turn<KingMessage> turn)
    {
        if (disk.Input is { } input)
        {
            return new KingState(disk, 0, input) { IsDone = true };
        }

        turn.Start(realm.Begin);
        disk = Inputs.First(inputs, realm.Nodes.CountBefore(turn.Self.Node), turn);
        return new KingState(disk, 0, disk.Input!.Value);
    }

    public KingState Receive(KingState state, Address sender, KingMessage message, Turn<KingMessage> turn)
    {
        if (state.IsDone || message.Round < state.Round || state.Heard.ContainsKey((message.Round, sender.Node)))
        {
            return state; // Its round is over, or it is a copy.
        }

        return state with { Heard = state.Heard.Set((message.Round, sender.Node), message.Value) };
    }

    public KingState Expire(KingState state, Timer timer, Turn<KingMessage> turn)
    {
        if (state.Round == 0)
        {
            return NextRound(state, state.X, turn);
        }

        var silent = realm.SpeakersOf(state.Round).Where(node => !state.Heard.ContainsKey((state.Round, node)));
        var ended = state with { Missed = state.Missed.Union(silent) };
        return Realm.StepOf(state.Round) switch
        {
            KingStep.Vote => Propose(ended, turn),
            KingStep.Propose => CountProposals(ended, turn),
            _ => HearTheKing(ended, turn),
        };
    }

    /// <summary>At least n - 2f of n - f proposals are loyal, which is more than f. So the king has adopted the same value.</summary>
    protected virtual bool IsFirm(int proposals) => proposals >= realm.N - F;

    private static int MostFrequent(KingState state) => state.CountOf(1) > state.CountOf(0) ? 1 : 0;

    /// <summary>Two sets of n - f voters share a loyal one, so loyal nodes never propose different values.</summary>
    private KingState Propose(KingState state, Turn<KingMessage> turn)
    {
        var y = MostFrequent(state);
        return NextRound(state, state.CountOf(y) >= realm.N - F ? y : null, turn);
    }

    /// <summary>One of more than f proposals is loyal.</summary>
    private KingState CountProposals(KingState state, Turn<KingMessage> turn)
    {
        var z = MostFrequent(state);
        var x = state.CountOf(z) > F ? z : state.X;
        return NextRound(state with { X = x, IsFirm = IsFirm(state.CountOf(x)) }, x, turn);
    }

    private KingState HearTheKing(KingState state, Turn<KingMessage> turn)
    {
        var x = state.X;
        if (!state.IsFirm && state.Heard.Find((state.Round, realm.KingOf(state.Round))) is { } w)
        {
            x = w;
        }

        state = state with { X = x, IsFirm = false };
        if (Realm.PhaseOf(state.Round) < Phases)
        {
            return NextRound(state, x, turn);
        }

        turn.Note($"decides {x}");
        return state with { Disk = state.Disk with { Decided = x }, IsDone = true, Heard = default };
    }

    /// <summary>Begins the next round, and broadcasts a value if this node speaks in it.</summary>
    private KingState NextRound(KingState state, int? value, Turn<KingMessage> turn)
    {
        var (self, round) = (turn.Self.Node, state.Round + 1);
        var heard = state.Heard.RemoveAll(state.Heard.Keys.Where(key => key.Round < round));
        if (realm.SpeakersOf(round).Contains(self))
        {
            turn.Tell(realm.Others(self), new KingMessage(round, value));
            heard = heard.Set((round, self), value);
        }

        turn.Start(realm.EndOfRound);
        return state with { Round = round, Heard = heard };
    }
}
