using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.King;

/// <summary>
/// A traitor, who may tell each loyal node something else in each round. He need not listen: the checker tries all that he could
/// say, which includes whatever he might have worked out.
/// </summary>
/// <param name="realm">What all know.</param>
/// <param name="loyal">The nodes that are worth lying to.</param>
/// <param name="strategy">One of <see cref="Strategies"/>.</param>
/// <param name="maySayNothing">Whether a random traitor may also leave out a message.</param>
internal sealed class KingTraitor(Realm realm, Set<NodeId> loyal, string strategy, bool maySayNothing)
    : IRole<KingState, ConsensusDisk, KingMessage>
{
    public const string TwoFaced = "two-faced", Silent = "silent", Anything = "random";

    public static readonly Seq<string> Strategies = [TwoFaced, Silent, Anything];

    public ConsensusDisk EmptyDisk => ConsensusDisk.Empty;

    public KingState Boot(ConsensusDisk disk, Turn<KingMessage> turn)
    {
        turn.Note("is a traitor");
        turn.Start(realm.Begin);
        return new KingState(disk, 0, 0);
    }

    public KingState Receive(KingState state, Address sender, KingMessage message, Turn<KingMessage> turn) => state;

    public KingState Expire(KingState state, Timer timer, Turn<KingMessage> turn)
    {
        var round = state.Round + 1;
        if (Realm.PhaseOf(round) > realm.F + 1)
        {
            return state with { IsDone = true };
        }

        if (realm.SpeakersOf(round).Contains(turn.Self.Node))
        {
            Speak(round, turn);
        }

        turn.Start(realm.EndOfRound);
        return state with { Round = round };
    }

    /// <summary>He has no value of his own, so his first word of a round counts as the truth, and any other as a lie.</summary>
    private void Speak(int round, Turn<KingMessage> turn)
    {
        KingMessage? truth = null;
        foreach (var node in loyal)
        {
            var to = MeetingForm.MemberAt(node);
            if (turn.Choose(OptionsFor(node, round)) is not { } message)
            {
                turn.NoteSilence($"{to}");
                continue;
            }

            truth ??= message;
            if (message != truth)
            {
                turn.NoteLie(to);
            }

            turn.Tell(to, message);
        }
    }

    /// <summary>What he may send to a node; null stands for silence.</summary>
    private Seq<KingMessage?> OptionsFor(NodeId node, int round)
    {
        Seq<KingMessage?> words = [new(round, 0), new(round, 1)];
        if (Realm.StepOf(round) == KingStep.Propose)
        {
            words = words.Add(new KingMessage(round, null));
        }

        return strategy switch
        {
            TwoFaced => [words[loyal.CountBefore(node) % 2]],
            Silent => [null],
            _ => maySayNothing ? [.. words, null] : words,
        };
    }
}
