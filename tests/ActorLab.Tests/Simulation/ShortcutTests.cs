using ActorLab.Core;
using ActorLab.Simulation;
using MemoryPack;

namespace ActorLab.Tests.Simulation;

[MemoryPackable]
public sealed partial record LeakyDisk(string Stored)
{
    [MemoryPackIgnore]
    public int Forgotten { get; init; }
}

/// <summary>Work that would be tempting to skip for speed, and the mistakes that it must still find.</summary>
public sealed class ShortcutTests
{
    private static readonly Address Only = Address.Parse("n1/keeper");

    [Fact]
    public void A_restart_loses_what_the_codec_forgets()
    {
        var run = new SimulationRun(Keeping(), SimulationOptions.Default);
        var stored = new LeakyDisk("kept");
        run.Operate(Only, new Keep(stored with { Forgotten = 7 }));
        run.RunFor(TimeSpan.FromSeconds(1));
        run.Strike(new FaultAction.Crash(Only.Node));
        run.Strike(new FaultAction.Restart(Only.Node));
        Assert.Equal(new Kept(stored), run.World.StateAt(Only));
    }

    [Fact]
    public void A_batch_refuses_a_message_without_a_canonical_form()
    {
        var scenario = Keeping() with { Workload = [new(Only, new Keep("fine")), new(Only, new Keep(0.5))] };
        var error = Assert.Throws<AggregateException>(() => Simulator.RunMany(scenario, SimulationOptions.Default, [1]));
        Assert.IsType<NotSupportedException>(error.InnerException);
    }

    [Fact]
    public void A_case_declared_outside_its_union_is_checked_too()
    {
        Canonical.Require(new Parcel(new Content.Empty()));
        Assert.Throws<NotSupportedException>(() => Canonical.Require(new Parcel(new Weighed(0.5))));
    }

    [Fact]
    public void A_batch_takes_the_same_turns_without_trace_hashes()
    {
        var options = SimulationOptions.Default with { Faults = new FaultOptions { Loss = 0.1, CrashEvery = TimeSpan.FromSeconds(1) } };
        Assert.Equal(
            Simulator.RunMany(Toys.Bookkeeping(), options, [1, 2], verify: _ => null).ToString(),
            Simulator.RunMany(Toys.Bookkeeping(), options, [1, 2]).ToString());
    }

    private static Scenario Keeping() => new() { Name = "keeping", Placements = [new(Only, RoleBinding.Of(new Keeper()))] };

    private abstract record Content
    {
        public sealed record Empty : Content;
    }

    private sealed record Weighed(double Grams) : Content;

    private sealed record Parcel(Content Content);

    private sealed record Keep(object Value);

    private sealed record Kept(LeakyDisk Disk) : IOnDisk<LeakyDisk>;

    private sealed class Keeper : IRole<Kept, LeakyDisk, Keep>
    {
        public LeakyDisk EmptyDisk { get; } = new("");

        public Kept Boot(LeakyDisk disk, Turn<Keep> turn) => new(disk);

        public Kept Receive(Kept state, Address sender, Keep message, Turn<Keep> turn) => message.Value is LeakyDisk disk ? new(disk) : state;
    }
}
