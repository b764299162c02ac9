using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Spanner;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Tests.Spanner;

[Trait("Tier", "CI")]
public sealed class LimitTests
{
    private static readonly string Widest = new('語', TxScript.MaxValueLength);

    [Fact]
    public void A_transaction_whose_answer_would_not_fit_into_a_message_is_aborted()
    {
        var db = new Database();
        for (var batch = 0; batch < 7; batch++)
        {
            db.Do("run", string.Join("; ", Enumerable.Range(0, 20).Select(key => $"write b{batch}.{key} {Widest}")));
        }

        var refused = db.Ask("n5", "run", "add count 1" + string.Concat(Enumerable.Repeat("; scan", 40)));

        Assert.Equal(Outcome.Failed, refused.Outcome);
        Assert.Contains("too large for one answer", refused.Reason, StringComparison.Ordinal);
        Assert.Null(Assert.Single(db.Do("snapshot", "read count").Rows).Value);
    }

    [Theory]
    [InlineData(0, 20)]
    [InlineData(13_000, 20)]
    [InlineData(1_000, TxCoordinator.MaxAccesses)]
    public void A_range_with_all_the_votes_and_aborts_that_it_takes_fits_into_an_entry(int abortsBefore, int writesEach)
    {
        var group = new NodeId("g1");
        var coordinator = new Address(group, CommitPlaces.CoordinatorRole);
        var layout = new Layout(NodeId.Range(1), 1, 1, 0) { KeepVersions = TimeSpan.Zero, Raft = null! };
        var range = RoleBinding.Of(new TabletRange(layout, _ => true));
        var state = new RangeState(new RangeDisk { Decided = Enumerable.Range(100, abortsBefore).ToMap(IdOf, _ => Decision.Abort) });

        foreach (var id in Enumerable.Range(1, 400 / writesEach).Select(IdOf))
        {
            foreach (var step in Enumerable.Range(1, writesEach))
            {
                Send(new TxMessage.Request(id, step, TxLevel.StrictSerializable, 1, new Statement.Write($"c{id.Number}.{step}", Widest)));
            }

            var writes = state.Disk.Locks.Where(held => held.Value.Holder == id).ToMap(held => held.Key, held => held.Value.Value);
            var vote = new VoteRequest<Work>(id, new Work(id, writes, [], new Stamps(1, 0, long.MaxValue)), [group], IdOf(1));
            Send(new TxMessage.Request(id, writesEach + 1, TxLevel.StrictSerializable, 1, new Statement.Prepare(vote)));
        }

        const int MaxRemembered = Layout.MaxGroups * TxCoordinator.MaxOvertaken;
        foreach (var id in Enumerable.Range(100 + abortsBefore, MaxRemembered - abortsBefore).Select(IdOf))
        {
            Send(new TxMessage.PhaseTwo(new CommitMessage.Decide(id, Decision.Abort)));
        }

        var empty = new Tablet(new RangeMap(Map.Of(("a", "g1"))), new RangeDisk(), new TxCoordinator(default).EmptyDisk, null);
        Assert.NotEmpty(state.Disk.Prepared);
        Assert.Null(KvLimits.Refusal(TabletPages.Change(empty, empty with { Range = state.Disk })));

        TransactionId IdOf(int number) => new(group, 1, number);

        void Send(TxMessage message) => state = (RangeState)range.Take(
            state, new Input.Deliver(coordinator, message), new TurnContext(KeyRange.Kind.At("g1"), null!, () => default)).State;
    }
}
