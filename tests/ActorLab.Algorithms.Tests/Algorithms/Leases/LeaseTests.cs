using ActorLab.Algorithms.Leases;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using static ActorLab.Algorithms.Leases.LeaseMessage;

namespace ActorLab.Tests.Leases;

public sealed class LeaseTests
{
    private static readonly LockRecord Granted = new(1, 1, new NodeId("n2"), 1);

    [Fact]
    public void With_fencing_no_world_has_a_late_write()
    {
        var result = ModelChecker.Check(LeaseScenario.Family.With());
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(66_717, result.Distinct);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void On_Raft_it_survives_every_fault()
    {
        var outlastingLeases = FaultOptions.All with { PauseEvery = TimeSpan.FromSeconds(1), PauseFor = Wait.Millis(20, 4_000) };
        var (scenario, options) = MutantMatrix.RunsOf(LeaseScenario.Family, new SimulatorSetting("raft=1", outlastingLeases, time: 14, quiet: 8));
        Simulator.RunMany(scenario, options, Seeds.Of(100)).RequireHolds(Seeds.Reproduce(nameof(LeaseTests)));
    }

    [Fact]
    public void Without_pauses_there_is_one_holder_at_a_time()
    {
        var (scenario, options) = MutantMatrix.RunsOf(LeaseScenario.Family, new SimulatorSetting("clients=3", FaultOptions.Storm, time: 12, quiet: 4));
        var alone = new Property.Always("One Holder", "Leases do not overlap.", world => !LeaseProperties.TwoHolders.Reached(world));
        Simulator.RunMany(scenario, options with { Properties = options.Properties!.Value.Add(alone) }, Seeds.Of(20))
            .RequireHolds(Seeds.Reproduce(nameof(LeaseTests)), LeaseProperties.TwoHolders.Name);
    }

    [Fact]
    public void A_lease_shorter_than_a_heartbeat_is_refused() => Assert.Contains(
        "make lease longer than heartbeat", Assert.Throws<FormatException>(() => LeaseScenario.Family.With(("lease", 50))).Message, StringComparison.Ordinal);

    [Fact]
    public void A_renewal_keeps_the_token_and_a_lapse_ends_the_hold()
    {
        var client = Asking().Hear("n1/store", new Current(Granted)).Forget().Expire("heartbeat");
        var renewed = Assert.Single(client.Sent<Swap>("n1/store")).Desired;
        Assert.Equal(Granted with { Version = 2 }, renewed);
        Assert.True(client.Hear("n1/store", new Current(renewed)).State.IsHolding);
        client.Expire("lease-2").Ask(2, new LeaseCommand.Save("x", TimeSpan.Zero));
        Assert.Empty(client.Sent<Write>("n1/files"));
    }

    [Fact]
    public void A_grant_that_arrives_after_its_lease_is_not_used() =>
        Assert.Equal(LockPhase.Waiting, Asking().Expire("lease-1").Hear("n1/store", new Current(Granted)).State.Phase);

    [Fact]
    public void A_restarted_client_waits_out_its_old_lease()
    {
        var client = Asking().Restart().Ask(2, new LeaseCommand.Acquire()).Hear("n1/store", new Current(Granted));
        Assert.Equal(LockPhase.Waiting, client.State.Phase);
        Assert.Equal(2, client.Expire("lease-1").State.Proposed!.Token);
    }

    [Fact]
    public void A_lock_granted_after_the_user_gave_up_is_freed() =>
        Assert.Null(Asking().Ask(2, new LeaseCommand.Release()).Hear("n1/store", new Current(Granted)).State.Proposed!.Holder);

    [Fact]
    public void A_repeated_write_gets_its_first_answer_and_changes_nothing()
    {
        var files = new OneRole<FileState, FileDisk, LeaseMessage>("n1/files", new FileServer(fences: true))
            .Hear("n2/locker", new Write(1, 1, "old")).Hear("n3/locker", new Write(2, 1, "new"))
            .Hear("n2/locker", new Write(1, 1, "old")).Hear("n2/locker", new Write(1, 2, "late"));
        Assert.Equal([true, true, false], files.Sent<Written>("n2/locker").Select(answer => answer.IsAccepted));
        Assert.Equal("new", files.State.Disk.Content!.Write.Text);
    }

    private static OneRole<LockClientState, ClientDisk, LeaseMessage> Asking()
    {
        var options = new LockOptions(Address.Parse("n1/store"), Address.Parse("n1/files"), TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(1));
        return new OneRole<LockClientState, ClientDisk, LeaseMessage>("n2/locker", new LockClient(options)).Ask(1, new LeaseCommand.Acquire());
    }
}
