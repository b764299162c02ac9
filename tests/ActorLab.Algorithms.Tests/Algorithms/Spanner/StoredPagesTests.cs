using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Spanner;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Tests.Spanner;

/// <summary>Pages lie in Raft's store as text, where no form guards them. Never change these bytes: data folders hold them.</summary>
public sealed class StoredPagesTests
{
    private const string Head =
        "BAECAAAA/v///wEAAABh/v///wEAAABuAgAAAP3///8CAAAAZzH9////AgAAAGcyCAAAAAAAAAAAAQAAAPz///8DAAAAYm9iAQAAAAMDAf3///8CAAAAZzEC"
        + "AAAAAwAAAAEAAAD+////AQAAADIAAAAAAAAAACcAAAAAAAAABQAAAAAAAAABAAAAAwH9////AgAAAGcxAgAAAAMAAAABAAAAAgQDAf3///8CAAAAZzECAAAA"
        + "AwAAAAEAAAD8////AwAAAGJvYgEAAAD+////AQAAADIBAAAAAvr///8FAAAAYWxpY2X5////BgAAAGFsaWNlIAMoAAAAAAAAAB4AAAAAAAAA/////////38B"
        + "AAAAAf3///8CAAAAZzEBAAAAAwH9////AgAAAGcxAgAAAAIAAAABAAAAAQAAAAEAAAAB/f///wIAAABnMQEAAAADAf3///8CAAAAZzECAAAAAwAAAAMCAgAA"
        + "AAEAAAADAf3///8CAAAAZzECAAAAAwAAAAEAAAABAAAAAf3///8CAAAAZzIBAAAAAwH9////AgAAAGcxAgAAAAMAAAABAAAAAygAAAAAAAAAHgAAAAAAAAD/"
        + "////////f2QAAAAAAAAAAv7///8BAAAAa/3///8CAAAAZzM=";

    private const string PageA = "AQEAAAD6////BQAAAGFsaWNlAQAAAAEAAAAFCgAAAAAAAAD+////AQAAADEKAAAAAAAAAAMB/f///wIAAABnMQIAAAADAAAAAAAAAA==";

    private static readonly TransactionId Id = new(new NodeId("g1"), 2, 3);
    private static readonly Stamps Stamps = new(40, 30, long.MaxValue);
    private static readonly Work Work = new(Id, Map.Of<string, string?>(("bob", "2")), [KeySpan.Of("alice")], Stamps);

    private static readonly Tablet Tablet = new(
        new RangeMap(Map.Of(("a", "g1"), ("n", "g2"))),
        new RangeDisk
        {
            Versions = Map.Of<string, Seq<KeyVersion>>(("alice", [new KeyVersion(10, "1", 10, Id)])),
            Locks = Map.Of(("bob", new WriteLock(Id, 1, "2"))),
            Latest = 39,
            Horizon = 5,
            Prepared = Map.Of((Id, new Prepared<Work>(Work, [new NodeId("g1")]))),
            Decided = Map.Of((Id with { Number = 2 }, Decision.Abort)),
            Oldest = Map.Of((Id.Coordinator, Id)),
        },
        new TxDisk(new CoordinatorDisk(2, Map.Of<TransactionId, Set<NodeId>>((Id, [new NodeId("g2")]))), Map.Of((Id, Stamps)))
        {
            Ceiling = 100,
        },
        new OpenSplit("k", "g3"));

    [Fact]
    public void Stored_pages_are_read()
    {
        var store = new KvState(Map.Of(("head", Head), ("a", PageA)));
        Assert.Equal(Tablet, TabletPages.WithVersions(TabletPages.HeadIn(store)!, store, RangeMap.AllKeys));
    }

    [Fact]
    public void A_page_of_a_later_format_is_refused_by_its_number()
    {
        var refusal = Assert.Throws<InvalidOperationException>(() => TabletPages.HeadIn(new KvState(Map.Of(("head", $"2:{Head}")))));
        Assert.Contains("stored in format 2", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_same_pages_are_written()
    {
        var change = TabletPages.Change(Tablet with { Range = new RangeDisk() }, Tablet);
        var stored = KvStore.Instance.Apply(KvState.Empty, change).State.Values;
        Assert.True(stored == Map.Of(("head", Head), ("a", PageA)), $"The pages are now {stored}");
    }
}
