using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Core.FaultAction;

namespace ActorLab.Tests.Workbench;

public sealed class FaultRecordTests
{
    private static readonly NodeId N1 = new("n1");
    private static readonly NodeId N2 = new("n2");
    private static readonly Cut OneCut = new([new Link(N1, N2)]);

    [Fact]
    public void What_changes_nothing_is_left_out() => Assert.Equal(
        [OneCut, new Heal()],
        RecordOf(new Restart(N1), new Heal(), OneCut, OneCut, new Resume(N1), new Heal(), new Heal()).All.Select(fault => fault.Action));

    [Fact]
    public void An_exit_ends_the_faults_of_its_process_but_not_of_its_journal_or_another_node()
    {
        var record = RecordOf(
            new Starve(N1, 0.2), new CrashAtWrite(N1), new Journal(N1, Fails: true), new Pause(N2), new Stop(N1), new Disarm(N1));

        Assert.Equal([4, 4, null, null, null], FaultRecord.Bands(record.All, since: 0).Select(band => band.To));
        Assert.Equal(["the journal of n1 fails", "n2 paused", "n1 down"], FaultRecord.Bands(record.All, 5).Select(band => band.Text));
    }

    [Fact]
    public void An_exit_that_is_reported_before_its_start_leaves_the_node_down()
    {
        var record = RecordOf(new Crash(N1));
        record.Add(20, new Crash(N1));
        record.Add(10, new Restart(N1));

        Assert.Equal([new(0, 10, "n1 down"), new(20, null, "n1 down")], FaultRecord.Bands(record.All, since: 0));
    }

    [Fact]
    public void A_plan_has_only_what_a_file_can_hold() => Assert.Equal(
        [new Crash(N1)],
        RecordOf(new Starve(N2, 0.2), new Crash(N1), new CrashAtWrite(N1), new Disarm(N1))
            .ToPlan().Schedule.Select(fault => fault.Action));

    /// <summary>One action in each microsecond.</summary>
    private static FaultRecord RecordOf(params FaultAction[] actions)
    {
        var record = new FaultRecord();
        foreach (var (at, action) in actions.Index())
        {
            record.Add(at, action);
        }

        return record;
    }
}
