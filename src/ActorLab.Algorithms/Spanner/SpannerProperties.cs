using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using static ActorLab.Algorithms.Spanner.SpannerMessage;

namespace ActorLab.Algorithms.Spanner;

/// <summary>What the database promises. The judge of histories adds strict serializability.</summary>
internal static class SpannerProperties
{
    public const string VotesAreReplicated = "Votes Are Replicated";

    private static readonly HistoryGuarantee.Isolated Strict =
        (HistoryGuarantee.Isolated)TxProperties.GuaranteeOf(TxLevel.StrictSerializable);

    private static readonly Observer<RealTimeOrder> Order = RealTimeOrder.Of<SpannerReply>(reply => reply switch
    {
        { CommittedAt: > 0 and var at } => new ClockInterval(at, at),
        { ReadAt: > 0 and var at } => new ClockInterval(long.MinValue, at),
        _ => new ClockInterval(long.MinValue, long.MaxValue),
    });

    private static readonly Observer<Answers> Seen = new("answers", new Answers(), (answers, turn) => answers.After(turn));

    private static readonly Observer<Votes> Sent = new("votes", new Votes(), (votes, turn) => votes.After(turn));

    public static Seq<Observer> Observers { get; } = [Order, Seen, Sent];

    public static HistoryGuarantee Guarantee { get; } = new HistoryGuarantee.Isolated(Strict.Level) { TxnOf = TxnOf };

    public static Seq<Property> All { get; } =
    [
        new Property.Always(
            TxProperties.MoneyIsConserved, "Every audit, of the present or of the past, finds that the accounts add up to 0.",
            world => world.Observed(Seen).WrongAudit is null)
        {
            Covers = new("audit", world => world.Observed(Seen).Audits),
            Assumes = Premise.CrashFaults,
            Explain = world => world.Observed(Seen).WrongAudit,
        },
        new Property.Always(
            TxProperties.ExternalConsistency, "A transaction that begins after another has committed does not get an earlier timestamp.",
            world => world.Observed(Order).Violation is null)
        {
            Covers = new("ordered commit", world => world.Observed(Order).WasTested ? world.Observed(Seen).Commits : 0),
            Assumes = [.. Premise.CrashFaults, Premise.BoundedClocks],
            Explain = world => world.Observed(Order).Violation,
        },
        new Property.Always(
            VotesAreReplicated, "A group sends a Yes only when a committed entry of its log has it.",
            world => world.Observed(Sent).Early is null)
        {
            Covers = new("vote", world => world.Observed(Sent).Count),
            Assumes = Premise.CrashFaults,
            Explain = world => world.Observed(Sent).Early,
        },
    ];

    public static Property Commits { get; } =
        new Property.Sometimes("A Write Commits", "Some transaction has committed a write.", world => world.Observed(Seen).Commits > 0);

    public static Property TwoCommit { get; } =
        new Property.Sometimes("Two Writes Commit", "Two transactions have committed writes.", world => world.Observed(Seen).Commits > 1);

    public static Property Audits { get; } =
        new Property.Sometimes("An Audit Ends", "Some audit has found accounts to add up.", world => world.Observed(Seen).Audits > 0);

    public static Property FollowerReads { get; } = new Property.Sometimes(
        "A Follower Reads", "A replica that does not lead has served a read.", world => world.Observed(Seen).HasFollowerRead);

    public static Property Progress { get; } = new Property.Temporal(
        TxProperties.EveryTransactionEnds, "While every group has a majority up, no lock, vote or split stays for ever.",
        Formula.AlwaysEventually(new Formula.Now("all is quiet", world => GroupsOf(world).All(IsQuiet) || LacksMajority(world))))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static Property Splits(Layout layout) => new Property.Sometimes(
        "A Range Splits", "A spare group has taken over keys.",
        world => world.All<ReplicaState>().Any(one => one.State.Leader?.Tablet?.Replicated.Map.Boundaries.Count > layout.Ranges));

    public static Property Moves(Layout layout) => new Property.Sometimes(
        "A Group Moves", "A node has left a group in which it began.",
        world => world.All<ReplicaState>().Any(one => !layout.FirstMembers(one.Address.Role).All(one.State.Raft.Voters.Contains)));

    private static IEnumerable<IEnumerable<ReplicaState>> GroupsOf(IWorld world) =>
        world.Running<ReplicaState>().GroupBy(one => one.Address.Role, one => one.State);

    private static bool IsQuiet(IEnumerable<ReplicaState> group) => group.MaxBy(replica => replica.Leader?.Term)?.Leader?.Tablet?.State
        is { Split: null, Range.Disk: { Locks.IsEmpty: true, Prepared.IsEmpty: true } };

    /// <summary>A change of members may be half done, so the voters of every replica that is a voter itself count.</summary>
    private static bool LacksMajority(IWorld world) => world.All<ReplicaState>().Any(one =>
        one.State.Raft.Voters is var voters && voters.Contains(one.Address.Node)
        && !Quorums.IsMajority(voters.Where(node => world.IsUp(one.Address with { Node = node })).ToSet(), voters));

    /// <summary>A read of the past is stale on purpose, so only the audits judge it.</summary>
    private static Txn? TxnOf(HistoryOperation operation)
    {
        var command = operation.Command switch
        {
            SpannerCommand.ReadWrite readWrite => readWrite.Command,
            SpannerCommand.ReadOnly { IsOfPresent: true } readOnly => new TxCommand.Run(TxLevel.StrictSerializable, [.. readOnly.Reads]),
            _ => null,
        };
        var reply = (operation.Reply as SpannerReply)?.AsTxReply();
        return command is null ? null : Strict.TxnOf!(operation with { Command = command, Reply = reply });
    }

    /// <summary>The votes that groups have sent to other groups, and the first that no later leader would have to know.</summary>
    internal sealed record Votes(long Count = 0, string? Early = null)
    {
        public Votes After(Happening turn)
        {
            var mails = turn.Effects.OfType<Effect.Send>().Select(send => (send.Message as Mail)?.Message);
            return turn.After is ReplicaState replica
                ? mails.OfType<TxMessage.Voted>().Aggregate(this, (votes, vote) => votes.With(vote, turn, replica))
                : this;
        }

        private Votes With(TxMessage.Voted vote, Happening turn, ReplicaState replica)
        {
            var id = vote.Transaction;
            var stored = TabletPages.HeadIn(replica.Raft.Machine)?.Range ?? new RangeDisk();
            var isStored = stored.Prepared.ContainsKey(id) || stored.HasEnded(id);
            var early = isStored ? null : $"{turn.Where.Node} voted Yes to {id} for {turn.Where.Role} before that was committed in its log";
            return new Votes(Count + 1, Early ?? early);
        }
    }

    /// <summary>What the gateways were told. It never looks into a group.</summary>
    private sealed record Answers(long Commits = 0, long Audits = 0, string? WrongAudit = null, bool HasFollowerRead = false)
    {
        public Answers After(Happening turn)
        {
            if (turn is not { Before: GatewayState before, After: GatewayState after } || after.Open.Count >= before.Open.Count)
            {
                return this;
            }

            return turn.Received switch
            {
                Answer { Reply.CommittedAt: > 0 } => this with { Commits = Commits + 1 },
                Found last => Read(before.Open[last.Operation], last),
                _ => this,
            };
        }

        private Answers Read(Pending operation, Found last)
        {
            var reading = (Stage.Reading)operation.Stage;
            var accounts = reading.Rows.Concat(last.Rows).Where(Bank.IsAccount).ToSeq();
            var isAudit = operation.Command is SpannerCommand.ReadOnly { Reads: [var read] } && read == Bank.Audit && !accounts.IsEmpty;
            var wrong = isAudit && !Bank.IsBalanced(accounts)
                ? $"the audit at {ClockText.Moment(reading.At)} found {SafeText.Shorten(string.Join(", ", accounts), 120)}"
                : null;
            return new Answers(Commits, Audits + (isAudit ? 1 : 0), WrongAudit ?? wrong, HasFollowerRead || !last.IsFromLeader);
        }
    }
}
