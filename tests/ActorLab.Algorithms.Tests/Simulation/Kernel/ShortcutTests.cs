using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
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
        Func<Content?, object>[] wrappers =
        [
            content => new Parcel(content),
            content => Seq.Of(null, new Parcel(content)),
            content => Map.Of((1, content)),
            content => Map.Of((new Ranked(content), 1)),
            content => Set.Of(new Ranked(content)),
            content => (1, (Ranked?)null, (Ranked?)new Ranked(content)),
            content => new Keep((1, new Ranked(content))),
            content => new Parcel(new Unsealed(content)),
        ];
        foreach (var wrap in wrappers)
        {
            Canonical.Require(wrap(null));
            Canonical.Require(wrap(new Content.Empty()));
            Assert.Throws<NotSupportedException>(() => Canonical.Require(wrap(new Weighed(0.5))));
        }
    }

    [Fact]
    public void Rafts_observers_would_ignore_every_turn_that_they_skip()
    {
        var scenario = RaftScenario.Family.With(("servers", 3), ("compact", 20));
        var options = SimulationOptions.Default with
        {
            VirtualTime = TimeSpan.FromSeconds(8),
            Clients = KvLoad.Of(scenario, RaftServer.ClientRoleName),
            Faults = new FaultOptions { Loss = 0.05, CrashEvery = TimeSpan.FromSeconds(1) },
        };
        Assert.All(scenario.Observers, observer => Assert.NotNull(observer.Concerns));
        var skipping = new SimulationRun(scenario, options);
        var thorough = new SimulationRun(scenario with { Observers = [.. scenario.Observers.Select(one => one with { Concerns = null })] }, options);
        while (skipping.Step() && thorough.Step())
        {
            Assert.Equal(SizesIn(thorough.World), SizesIn(skipping.World));
        }

        Assert.All(scenario.Observers, observer => Assert.Equal(thorough.World.Observed(observer), skipping.World.Observed(observer)));
        Assert.NotEmpty(skipping.World.Observed(RaftProperties.SnapshotsTaken).ByIndex);

        static (int, int, int, int) SizesIn(IWorld world) => (
            world.Observed(RaftProperties.LeadersByTerm).ByTerm.Count, world.Observed(RaftProperties.EntriesWritten).ByIndex.Count,
            world.Observed(RaftProperties.EntriesCommitted).ByIndex.Count, world.Observed(RaftProperties.EntriesApplied).ByIndex.Count);
    }

    [Fact]
    public void An_observer_with_another_fold_does_not_inherit_the_shortcut() =>
        Assert.Null((RaftProperties.LeadersByTerm with { Fold = (value, _) => value }).Concerns);

    [Fact]
    public void The_timeline_keeps_its_order_when_it_overflows()
    {
        var (timeline, random) = (new Timeline(), RandomStream.Named(1, "timeline"));
        var expected = new SortedSet<(long Time, bool IsDelivery, int Number)>();
        for (var number = 0; number < 2_000 || expected.Count > 0; number++)
        {
            if (number < 2_000 && (expected.Count == 0 || random.Chance(0.7)))
            {
                var (time, isDelivery) = (timeline.Now + random.Next(50), random.Chance(0.5));
                expected.Add((time, isDelivery, number));
                timeline.At(time, new Occurrence(isDelivery ? Due.Delivery : Due.Fault, number));
                continue;
            }

            Assert.False(timeline.TryNext(expected.Min.Time - 1, out _));
            Assert.True(timeline.TryNext(expected.Min.Time, out var due));
            Assert.Equal(expected.Min, (timeline.Now, due.What == Due.Delivery, due.Index));
            expected.Remove(expected.Min);
        }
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

    private sealed record Parcel(Content? Content);

    private record Unsealed(Content? Inner) : Content;

    private readonly record struct Ranked(Content? Content) : IComparable<Ranked>
    {
        public int CompareTo(Ranked other) => 0;
    }

    private sealed record Keep(object Value);

    private sealed record Kept(LeakyDisk Disk) : IOnDisk<LeakyDisk>;

    private sealed class Keeper : IRole<Kept, LeakyDisk, Keep>
    {
        public LeakyDisk EmptyDisk { get; } = new("");

        public Kept Boot(LeakyDisk disk, Turn<Keep> turn) => new(disk);

        public Kept Receive(Kept state, Address sender, Keep message, Turn<Keep> turn) => message.Value is LeakyDisk disk ? new(disk) : state;
    }
}
