using ActorLab.Core;
using static ActorLab.Algorithms.AtomicCommit.CommitMessage;
using static ActorLab.Algorithms.AtomicCommit.CommitPlaces;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>A participant of section 7.4, with cooperative termination.</summary>
/// <typeparam name="TDisk">Its log, and what it guards.</typeparam>
/// <typeparam name="TWork">What a transaction changes here.</typeparam>
/// <param name="empty">What it guards at first.</param>
/// <param name="options">The same on all nodes.</param>
public class Participant<TDisk, TWork>(TDisk empty, CommitOptions options)
    : IRole<ParticipantState<TDisk>, TDisk, CommitMessage>, IHears<ParticipantState<TDisk>, WorkMessage<TWork>, CommitMessage>
    where TDisk : class, IParticipantDisk<TDisk, TWork>
{
    private readonly Timer _doubt = Timer.Between("doubt", options.DoubtEarliest, options.DoubtLatest);

    public TDisk EmptyDisk => empty;

    /// <summary>Section 7.4, recovery: what it voted Yes on and knows no decision of, it must ask for.</summary>
    public virtual ParticipantState<TDisk> Boot(TDisk disk, Turn<CommitMessage> turn)
    {
        if (!disk.Prepared.IsEmpty)
        {
            StartDoubt(turn);
        }

        return new ParticipantState<TDisk>(disk);
    }

    public ParticipantState<TDisk> Receive(ParticipantState<TDisk> state, Address sender, CommitMessage message, Turn<CommitMessage> turn)
    {
        switch (message)
        {
            case Decide(var transaction, var decision) when sender.Role == ParticipantRole || sender == CoordinatorOf(transaction):
                return TakeDecision(state, transaction, decision, turn);

            case DecisionRequest(var transaction) when sender.Role == ParticipantRole:
                return AnswerRequest(state, sender, transaction, turn);

            default: // Nobody else says such a thing to a participant: nothing follows of it, least of all on its disk.
                return state;
        }
    }

    public ParticipantState<TDisk> Hear(ParticipantState<TDisk> state, Address sender, WorkMessage<TWork> message, Turn<CommitMessage> turn) =>
        message is VoteRequest<TWork> request && sender == CoordinatorOf(request.Transaction) && request.Oldest.Coordinator == sender.Node
            ? TakeVoteRequest(new ParticipantState<TDisk>(state.Disk.ForgetBefore(request.Oldest)), sender, request, turn)
            : state; // Only who decides a transaction asks for votes.

    /// <summary>In doubt for too long: it asks everybody who may know, and goes on waiting.</summary>
    public virtual ParticipantState<TDisk> Expire(ParticipantState<TDisk> state, Timer timer, Turn<CommitMessage> turn)
    {
        foreach (var (transaction, prepared) in state.Disk.Prepared)
        {
            turn.Tell(CoordinatorOf(transaction), new DecisionRequest(transaction));
            foreach (var node in options.Cooperative ? prepared.Participants.Remove(turn.Self.Node) : [])
            {
                turn.Tell(ParticipantOn(node), new DecisionRequest(transaction));
            }
        }

        StartDoubt(turn);
        return state;
    }

    /// <summary>Why not; null when it can be done whatever comes of the other transactions it voted Yes on.</summary>
    protected virtual string? WhyNot(TDisk disk, TWork work, NodeId self) => disk.WhyNot(work, self);

    /// <summary>What a No leaves on the disk: a vote is never taken back.</summary>
    protected virtual TDisk Refuse(TDisk disk, TransactionId transaction) =>
        disk.Decide(transaction, Decision.Abort);

    /// <summary>The decision of a participant that is told, or decides before it voted.</summary>
    protected ParticipantState<TDisk> Decide(
        ParticipantState<TDisk> state, TransactionId transaction, Decision decision, Turn<CommitMessage> turn)
    {
        var disk = state.Disk.Decide(transaction, decision);
        if (disk.Prepared.IsEmpty && !state.Disk.Prepared.IsEmpty)
        {
            turn.Cancel(_doubt);
        }

        if (decision == Decision.Commit)
        {
            turn.Tell(CoordinatorOf(transaction), new Acknowledge(transaction));
        }

        return new ParticipantState<TDisk>(disk);
    }

    private void StartDoubt(Turn<CommitMessage> turn)
    {
        if (!options.Patient)
        {
            turn.Start(_doubt);
        }
    }

    /// <summary>
    /// Phase 1. A Yes is on the disk before it leaves; with a No the participant has aborted for its part.
    /// </summary>
    private ParticipantState<TDisk> TakeVoteRequest(
        ParticipantState<TDisk> state, Address sender, VoteRequest<TWork> request, Turn<CommitMessage> turn)
    {
        var (disk, transaction) = (state.Disk, request.Transaction);
        if (disk.IsOver(transaction) || disk.Prepared.ContainsKey(transaction))
        {
            return state; // A repetition.
        }

        if (disk.Decided.TryGetValue(transaction, out var decided))
        {
            if (decided == Decision.Abort)
            {
                turn.Tell(sender, new Vote(transaction, false, $"{turn.Self.Node} aborted it before"));
            }

            return state;
        }

        var whyNot = WhyNot(disk, request.Changes, turn.Self.Node)
            ?? (options.Whims && turn.Choose([false, true]) ? $"{turn.Self.Node} does not want to" : null);
        turn.Tell(sender, new Vote(transaction, whyNot is null, whyNot ?? ""));
        if (whyNot is not null)
        {
            return new ParticipantState<TDisk>(Refuse(disk, transaction));
        }

        if (disk.Prepared.IsEmpty)
        {
            StartDoubt(turn);
        }

        return new ParticipantState<TDisk>(disk.WithLog(
            disk.Prepared.Set(transaction, new Prepared<TWork>(request.Changes, request.Participants)), disk.Decided, disk.Oldest));
    }

    private ParticipantState<TDisk> TakeDecision(
        ParticipantState<TDisk> state, TransactionId transaction, Decision decision, Turn<CommitMessage> turn)
    {
        var disk = state.Disk;
        if (disk.Prepared.ContainsKey(transaction)
            || (decision == Decision.Abort && !disk.Decided.ContainsKey(transaction) && !disk.IsOver(transaction)))
        {
            return Decide(state, transaction, decision, turn);
        }

        if (decision == Decision.Commit)
        {
            // The first one was lost.
            turn.Tell(CoordinatorOf(transaction), new Acknowledge(transaction));
        }

        return state;
    }

    /// <summary>
    /// Section 7.4, cooperative termination: who knows tells; who has not voted may still abort, and does; who is in doubt
    /// too cannot help. What is over and is asked about was aborted: of a Commit all have said that they know.
    /// </summary>
    private ParticipantState<TDisk> AnswerRequest(
        ParticipantState<TDisk> state, Address sender, TransactionId transaction, Turn<CommitMessage> turn)
    {
        var disk = state.Disk;
        if (disk.Prepared.ContainsKey(transaction))
        {
            return state;
        }

        turn.Tell(sender, new Decide(transaction, disk.Decided.FindOr(transaction, Decision.Abort)));
        return disk.Decided.ContainsKey(transaction) || disk.IsOver(transaction)
            ? state
            : Decide(state, transaction, Decision.Abort, turn);
    }
}
