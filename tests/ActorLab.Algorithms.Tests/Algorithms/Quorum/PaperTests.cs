using ActorLab.Algorithms.Quorum;
using ActorLab.Core;

namespace ActorLab.Tests.Quorum;

public sealed class PaperTests
{
    private static readonly QuorumLevel Majority = new(2, 2);

    [Theory]
    [InlineData(false, "old")]
    [InlineData(true, "new")]
    public void Only_write_back_keeps_a_later_read_from_going_back(bool writeBack, string later)
    {
        var run = new QuorumRun(3);
        Assert.Equal("unknown", run.Put("new", Majority, run.All, stored: [0]));
        Assert.Equal("new", run.Get(Majority with { WriteBack = writeBack }, 0, 1));
        Assert.Equal(later, run.Get(Majority, 1, 2));
    }

    [Theory]
    [InlineData(false, "old new old")]
    [InlineData(true, "new new new")]
    public void Dynamo_5_read_repair_also_uses_replies_that_come_after_the_answer(bool repairs, string values)
    {
        var run = new QuorumRun(3, repairs: repairs);
        run.Put("new", new(1, 1), [1]);
        Assert.Equal("old", run.Get(new(1, 1), run.All));
        Assert.Equal(values, run.Values);
    }

    [Fact]
    public void Dynamo_4_6_a_stand_in_keeps_a_copy_through_a_crash_until_the_home_has_it()
    {
        var run = new QuorumRun(2, standIns: 1);
        Assert.Equal("answered", run.Put("new", Majority with { Sloppy = true }, [0, 2]));
        Assert.IsType<Effect.StartTimer>(Assert.Single(run.Replicas[2].Forget().Restart().Effects));
        Assert.Equal("new old new", run.Values);
        run.HandOff(2);
        Assert.Equal("new new -", run.Values);
        Assert.Empty(run.Replicas[2].Forget().Expire("handoff").Effects);
    }

    [Theory]
    [InlineData(3, "new new old new -")]
    [InlineData(4, "new new old - new")] // The first stand-in is silent too.
    public void Dynamo_4_6_a_silent_home_gets_a_stand_in_although_the_others_are_a_quorum(int standIn, string values)
    {
        var run = new QuorumRun(3, standIns: 2);
        Assert.Equal("answered", run.Put("new", Majority with { Sloppy = true }, [0, 1, standIn]));
        Assert.Equal(values, run.Values);
        run.HandOff(standIn);
        Assert.Equal("new new new - -", run.Values);
    }

    [Fact]
    public void A_delta_over_several_changes_includes_deletions()
    {
        var row = new ReplicaRow(new Copy(VersionTag.Zero with { Number = 1 }, "v"), []);
        var earlier = new Replica().EmptyDisk.With("a", row).With("b", row);
        var later = earlier.With("a", ReplicaRow.None).With("c", row);
        Assert.Equal(["a", "c"], later.DeltaSince(earlier).Rows.Keys);
        Assert.Equal(later, earlier.Apply(later.DeltaSince(earlier)));
    }

    [Theory]
    [InlineData("read=4", "A read quorum of 4 is impossible with 3 replicas of each key: choose 1 to 3.")]
    [InlineData("replicas=2 write=3", "A write quorum of 3 is impossible with 2 replicas of each key: choose 1 to 2.")]
    [InlineData("replicas=4", "4 replicas do not fit on 3 nodes: choose fewer replicas or more nodes.")]
    public void An_impossible_setting_gets_one_sentence(string values, string sentence) =>
        Assert.Equal(sentence, Assert.Throws<FormatException>(() => QuorumScenario.Family.With(ScenarioArguments.Read(values))).Message);

    [Theory]
    [InlineData("read", "4", "A read quorum of 4")]
    [InlineData("read", "0", "A read quorum of 0")]
    [InlineData("read", "two", "read is a number")]
    [InlineData("sloppy", "yes", "sloppy is true or false")]
    [InlineData("key", "", "The key is empty")]
    public void So_does_an_impossible_operation(string name, string value, string start)
    {
        var get = QuorumScenario.Family.With().Operations.Single(kind => kind.Name == "get");
        Assert.StartsWith(start, Assert.Throws<FormatException>(() => get.Build(Map.Of(("key", "k")).Set(name, value))).Message, StringComparison.Ordinal);
    }
}
