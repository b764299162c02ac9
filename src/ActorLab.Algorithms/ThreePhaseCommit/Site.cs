using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using static ActorLab.Algorithms.ThreePhase.SiteMessage;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>
/// Skeen 1981, the central site protocol. Between voting Yes (w) and committing (c) lies the state p, in which a site knows that all
/// voted Yes. Nobody commits while an operational site is in w, and nobody aborts while one is in p. So the survivors of a crash can
/// decide from their own states. The site that a user asks coordinates that transfer.
/// </summary>
public partial class Site(SiteOptions options)
    : IRole<SiteState, SiteDisk, SiteMessage>, IServes<SiteState, CommitCommand, SiteMessage>, IHears<SiteState, LedgerMessage, SiteMessage>
{
    public const string RoleName = "site";

    /// <summary>The note of the turn in which the last Yes arrives.</summary>
    public const string VotesPoint = "all have voted Yes";

    /// <summary>The note of the turn in which a coordinator or a backup commits.</summary>
    public const string CommitPoint = "decides to commit";

    /// <summary>A site with this many open transactions votes No.</summary>
    public const int MaxOpen = 256;

    public SiteDisk EmptyDisk { get; } =
        new(Enumerable.Range(0, options.Accounts).ToMap(Participant.NameOf, _ => options.Funds), default, [], default, default);

    public static Address At(NodeId node) => new(node, RoleName);

    public SiteState Serve(SiteState state, Invoke invoke, CommitCommand command, Turn<SiteMessage> turn)
    {
        var refusal = command.Refusal() ?? command.Stray(options.Sites);
        if (refusal is null && command is CommitCommand.Transfer transfer)
        {
            return Begin(state, invoke.Operation, transfer.Changes(), turn);
        }

        turn.Refuse(invoke.Operation, refusal ?? "A site takes only transfers: ask the teller for the accounts.");
        return state;
    }

    public SiteState Receive(SiteState state, Address sender, SiteMessage message, Turn<SiteMessage> turn)
    {
        var (id, round) = (message.Id, state.Rounds.Find(message.Id));
        switch (message)
        {
            case VoteRequest request when state.Disk.StateOf(id) is 'q' or 'a':
                return CastVote(state, request, turn);
            case Vote { Objection: { } objection } when round?.For == Awaiting.Votes:
                return Announce(state, id, Decision.Abort, turn, objection);
            case Vote vote when round?.For == Awaiting.Votes:
                return Count(state with { Disk = state.Disk.Settle(sender.Node, vote) }, id, sender.Node, turn);
            case Prepare or Retreat when round is not null:
                turn.Tell(sender, new Ack(id));
                return Await(Move(state, id, toPrepared: message is Prepare), id, new Round(Awaiting.Orders), turn);
            case Ack when round?.For == Awaiting.Acks:
                return Count(state, id, sender.Node, turn);
            case Decide decide when round is not null:
                return Close(state, id, decide.Decision, turn, $"{sender.Node} has aborted it");
            case Poll:
                return AnswerPoll(state, id, sender, turn);
            case Undecided answer when round?.For == Awaiting.Answers:
                var operational = answer.IsOperational ? round.Operational.Add(sender.Node) : round.Operational;
                return state with { Rounds = state.Rounds.Set(id, new Round(round.For, round.Missing.Remove(sender.Node), operational)) };
            default: // A duplicate, or an answer to a round that is over.
                return state;
        }
    }

    public SiteState Hear(SiteState state, Address sender, LedgerMessage message, Turn<SiteMessage> turn)
    {
        if (message is LedgerMessage.LedgerRequest(var operation))
        {
            var accounts = state.Disk.Accounts();
            var holds = accounts.Balances.Keys.Where(name => accounts.HeldOf(name) > 0).ToMap(name => name, accounts.HeldOf);
            turn.Tell(sender, new LedgerMessage.LedgerIs(operation, new Ledger(accounts.Balances, holds, state.Disk.Open.Keys.ToSet())));
        }

        return state;
    }

    /// <summary>Why the site votes No; null for Yes.</summary>
    protected virtual string? Objection(SiteDisk disk, Map<string, long> changes, NodeId self) =>
        disk.Open.Count >= MaxOpen ? $"{self} has {MaxOpen} open transfers" : disk.Accounts().WhyNot(changes, self);

    /// <summary>The commits that no site will ask about again.</summary>
    protected virtual Set<TransactionId> Settled(SiteDisk disk, TransactionId current) =>
        disk.CommitsBefore(current).Where(id => disk.Committed[id].IsEmpty).ToSet();

    /// <summary>Phase 2.</summary>
    protected virtual SiteState AfterVotes(SiteState state, TransactionId id, Turn<SiteMessage> turn)
    {
        turn.Note(VotesPoint);
        return Align(Move(state, id, toPrepared: true), id, OthersIn(state, id, turn), turn);
    }

    /// <summary>Phase 3.</summary>
    protected SiteState Announce(SiteState state, TransactionId id, Decision decision, Turn<SiteMessage> turn, string why = "a site was silent")
    {
        turn.Note(decision == Decision.Commit ? CommitPoint : "decides to abort");
        turn.Tell(OthersIn(state, id, turn).Select(At), new Decide(id, decision));
        return Close(state, id, decision, turn, why);
    }

    private static Set<NodeId> OthersIn(SiteState state, TransactionId id, Turn<SiteMessage> turn) =>
        state.Disk.Open[id].Participants.Remove(turn.Self.Node);

    private static SiteState Move(SiteState state, TransactionId id, bool toPrepared) =>
        state with { Disk = state.Disk with { Prepared = toPrepared ? state.Disk.Prepared.Add(id) : state.Disk.Prepared.Remove(id) } };

    private static string Aborted(string why) => $"The transfer was aborted and no money moved: {why}.";

    /// <summary>Phase 1. The coordinator votes first.</summary>
    private SiteState Begin(SiteState state, long operation, Map<NodeId, Map<string, long>> changes, Turn<SiteMessage> turn)
    {
        var (self, disk) = (turn.Self.Node, state.Disk);
        var own = new Prepared<Map<string, long>>(Changes: changes.FindOr(self, default), Participants: changes.Keys.ToSet().Add(self));
        if (Objection(disk, own.Changes, self) is { } objection)
        {
            turn.Refuse(operation, Aborted(objection));
            return state;
        }

        var id = new TransactionId(self, Incarnation: 1, disk.Seen.FindOr(self, 0) + 1); // The count is on disk, so it never restarts.
        disk = disk.See(id) with { Committed = disk.Committed.RemoveAll(Settled(disk, id)) };
        var unsettled = disk.CommitsBefore(id).Union(disk.Open.Keys.Where(open => open.Coordinator == self));
        var others = own.Participants.Remove(self);
        foreach (var node in others)
        {
            turn.Tell(At(node), new VoteRequest(id, own with { Changes = changes[node] }, unsettled));
        }

        state = state with { Disk = disk with { Open = disk.Open.Set(id, own) }, Users = state.Users.Set(id, operation) };
        return others.IsEmpty ? AfterVotes(state, id, turn) : Await(state, id, new Round(Awaiting.Votes, others), turn);
    }

    private SiteState CastVote(SiteState state, VoteRequest request, Turn<SiteMessage> turn)
    {
        var (id, disk, self) = (request.Id, state.Disk, turn.Self.Node);
        var objection = disk.HasSeen(id) ? $"the request reached {self} too late" : Objection(disk, request.Work.Changes, self);
        turn.Tell(At(id.Coordinator), new Vote(id, objection, disk.Open.Keys.ToSet()));
        disk = disk.See(id) with { Committed = disk.Committed.RemoveAll(disk.CommitsBefore(id).Except(request.Unsettled)) };
        return objection is null
            ? Await(state with { Disk = disk with { Open = disk.Open.Set(id, request.Work) } }, id, new Round(Awaiting.Orders), turn)
            : state with { Disk = disk };
    }

    /// <summary>Counts a Yes or an acknowledgement. The last one ends the phase.</summary>
    private SiteState Count(SiteState state, TransactionId id, NodeId sender, Turn<SiteMessage> turn)
    {
        var round = state.Rounds[id] with { Missing = state.Rounds[id].Missing.Remove(sender) };
        return !round.Missing.IsEmpty ? state with { Rounds = state.Rounds.Set(id, round) }
            : round.For == Awaiting.Votes ? AfterVotes(state, id, turn)
            : Conclude(state, id, turn);
    }

    /// <summary>Brings other sites to this site's state, so that a successor would decide the same way.</summary>
    private SiteState Align(SiteState state, TransactionId id, Set<NodeId> sites, Turn<SiteMessage> turn)
    {
        SiteMessage order = state.Disk.Prepared.Contains(id) ? new Prepare(id) : new Retreat(id);
        turn.Tell(sites.Select(At), order);
        return sites.IsEmpty ? Conclude(state, id, turn) : Await(state, id, new Round(Awaiting.Acks, sites), turn);
    }

    /// <summary>The decision rule: commit from p, abort from w.</summary>
    private SiteState Conclude(SiteState state, TransactionId id, Turn<SiteMessage> turn) =>
        Announce(state, id, state.Disk.Prepared.Contains(id) ? Decision.Commit : Decision.Abort, turn);

    private SiteState Close(SiteState state, TransactionId id, Decision decision, Turn<SiteMessage> turn, string why)
    {
        Invariant.Require(state.Disk.Open.ContainsKey(id), "a site decides once");
        turn.Cancel(TimeoutOf(id));
        if (state.Users.TryGetValue(id, out var operation))
        {
            if (decision == Decision.Commit)
            {
                turn.Answer(operation, new CommitReply.Committed(id));
            }
            else
            {
                turn.Refuse(operation, Aborted(why));
            }
        }

        return new SiteState(state.Disk.Close(id, decision, turn.Self.Node), state.Rounds.Remove(id), state.Recovered.Remove(id), state.Users.Remove(id));
    }

    private SiteState Await(SiteState state, TransactionId id, Round round, Turn<SiteMessage> turn)
    {
        turn.Start(TimeoutOf(id));
        return state with { Rounds = state.Rounds.Set(id, round) };
    }

    private Timer TimeoutOf(TransactionId id) => Timer.Fixed($"timeout-{id}", options.Timeout);
}
