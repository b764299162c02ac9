namespace ActorLab.Cluster.Tests;

public sealed class ScenarioTimeTests
{
    private const long Start = 1_000_000;

    [Fact]
    public void Held_time_moves_only_forward_and_its_first_move_is_not_lived_through()
    {
        var time = new ScenarioTime();
        time.Follow(new TimePlan(IsHeld: true, Lag: 0, Shows: Start));
        var standing = time.Elapsed;

        time.MoveTo(Start + 500_000);
        Assert.Equal((Start + 500_000, standing), (time.At(TraceRing.Now), time.Elapsed));

        time.MoveTo(Start + 507_000);
        time.MoveTo(Start);
        Assert.Equal((Start + 507_000, standing + TimeSpan.FromMilliseconds(7)), (time.At(TraceRing.Now), time.Elapsed));
    }

    [Fact]
    public void Time_that_runs_again_goes_on_from_where_it_was()
    {
        var time = new ScenarioTime();
        Assert.False(time.Follow(new TimePlan(IsHeld: true, Lag: 0, Shows: Start)));
        time.MoveTo(Start);
        time.MoveTo(Start + 3_600_000_000);

        Assert.True(time.Follow(new TimePlan(IsHeld: false, Lag: 40)));
        time.MoveTo(long.MaxValue);

        Assert.Equal(60, time.At(100));
        Assert.InRange(time.Elapsed, TimeSpan.FromHours(1), TimeSpan.FromHours(2));
    }

    [Fact]
    public async Task An_operation_runs_out_of_patience_in_the_time_of_its_scenario()
    {
        var time = new ScenarioTime();
        time.Follow(new TimePlan(IsHeld: true, Lag: 0, Shows: Start));
        time.MoveTo(Start);
        using var door = new OperationDoor("role", 10) { Time = time };
        var patient = door.SubmitAsync(_ => "patient", TimeSpan.FromMicroseconds(2), CancellationToken.None);
        var hasty = door.SubmitAsync(_ => "hasty", TimeSpan.FromMicroseconds(1), CancellationToken.None);

        time.MoveTo(Start + 1);

        Assert.Equal(Outcome.Failed, (await hasty.WaitAsync(TimeSpan.FromSeconds(30))).Outcome);
        Assert.False(patient.IsCompleted);
    }

    [Fact]
    public void A_role_without_a_live_form_is_seen_to_collect_the_set_that_grows()
    {
        var (gathering, all, at) = (new Gathering(), NodeId.Range(3), Address.Parse("n1/voter"));
        var before = new Voter(all, new Round([new NodeId("n1")]));
        var after = before with { Round = new Round(before.Round.Votes.Add(new NodeId("n2"))) };
        Assert.Null(gathering.Of(before, 3));

        gathering.See(new Happening(at, new Input.Deliver(Address.Parse("n2/voter"), "vote"), before, after, []));

        Assert.Equal(new LiveTally("Votes", 2, 3), gathering.Of(after, 3));
        Assert.Null(gathering.Of(after with { Round = new Round([]) }, 3));
    }

    private sealed record Voter(Set<NodeId> Members, Round Round);

    private sealed record Round(Set<NodeId> Votes);
}
