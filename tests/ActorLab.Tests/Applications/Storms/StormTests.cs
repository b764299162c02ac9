using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

public sealed class StormTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(25), Time = StormGenerator.UsualTime(Patience);

    private static readonly Application Shop = new(
        "shop", new AppRequest(["shop"]), [.. Enumerable.Repeat(new ProgramManifest("shop.dll", 3, [], [], []), 3)])
    {
        Workloads = [new("basket", WorkloadKind.Set, 2), new("total", WorkloadKind.Counter)],
    };

    [Fact]
    public void Wide_storms_have_every_deployment_and_some_have_nothing_else()
    {
        var options = new StormOptions(FaultTable.WideName);
        var storms = Enumerable.Range(1, 70).Select(seed => options.StormOf(seed, Shop, Patience)).ToList();
        var actions = storms.SelectMany(storm => storm.Plan.Schedule, (_, fault) => fault.Action).ToList();
        Assert.All(storms, storm => Assert.Equal(storm, JsonSerializer.Deserialize<Storm>(storm.ToJson(), FaultJson.Options)));
        Assert.All(storms, storm => Assert.NotEqual(0, storm.CountFaults()));
        Assert.Equal(
            [DeployStep.Upgrade, DeployStep.RollBack],
            Enum.GetValues<DeployStep>().Except(actions.OfType<FaultAction.Deploy>().Select(one => one.Step)));
        Assert.Equal(3, actions.OfType<FaultAction.Plugin>().DistinctBy(one => one.Trouble).Count());
        Assert.Equal(10, storms.Count(storm => storm.Plan.Schedule.All(fault => DeploymentWatch.IsPlanned(fault.Action))));
    }

    [Fact]
    public void All_has_nothing_that_only_wide_has() => Assert.DoesNotContain(
        Enumerable.Range(1, 50).SelectMany(seed => Draw(seed).Plan.Schedule),
        one => one.Action is FaultAction.Deploy or FaultAction.Plugin or FaultAction.HostFault);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Wide_storms_have_every_fault_of_a_host(bool hasCluster) => Assert.Equal(
        Enum.GetValues<HostTrouble>(),
        WideActions(Shop with { HasCluster = hasCluster }).OfType<FaultAction.HostFault>().Select(one => one.Trouble).Distinct().Order());

    [Fact]
    public void Wide_storms_strike_a_Redis_only_as_its_description_allows()
    {
        static IEnumerable<RedisTrouble> TroublesOf(RedisUse use) =>
            WideActions(Shop with { RedisUse = use }).OfType<FaultAction.RedisFault>().Select(one => one.Trouble).Distinct().Order();

        Assert.Empty(TroublesOf(RedisUse.None));
        Assert.Equal(Enum.GetValues<RedisTrouble>(), TroublesOf(RedisUse.Replicated));
        Assert.Equal([RedisTrouble.Slow, RedisTrouble.Restart], TroublesOf(RedisUse.KeepsAllWrites));
    }

    [Fact]
    public void A_restart_of_Redis_ends_before_the_next_begins()
    {
        var storm = new StormOptions("redis.restart=1s").StormOf(1, Shop with { RedisUse = RedisUse.Replicated }, Patience);
        var areRepairs = storm.Plan.Schedule.Select(fault => FaultSpans.IsRepair(fault.Action)).ToList();
        Assert.True(areRepairs.Count > 20);
        Assert.All(areRepairs, (isRepair, index) => Assert.Equal(int.IsOddInteger(index), isRepair));
    }

    [Fact]
    public void A_fault_of_Redis_is_refused_without_one()
    {
        var plan = FaultPlan.None with { Schedule = [new(TimeSpan.Zero, new FaultAction.RedisFault(RedisTrouble.Failover))] };
        foreach (var options in new[] { new StormOptions("redis"), new StormOptions("none") { Plan = plan } })
        {
            Assert.Contains("add --redis", Assert.Throws<ActorLab.Console.BadInput>(() => options.StormOf(1, Shop, Patience)).Message);
        }
    }

    [Fact]
    public void A_seed_has_one_storm_which_survives_its_file()
    {
        var storms = Enumerable.Range(1, 50).Select(seed => Draw(seed)).ToList();
        Assert.All(storms, storm => Assert.Equal(storm, Draw(storm.Seed)));
        Assert.All(storms, storm => Assert.Equal(storm, JsonSerializer.Deserialize<Storm>(storm.ToJson(), FaultJson.Options)));
        Assert.InRange(storms.Average(storm => storm.CountFaults()), 4, 8);
    }

    [Fact]
    public void Fifty_seeds_have_every_kind_of_fault_and_none_has_them_all()
    {
        var kinds = Enumerable.Range(1, 50)
            .Select(seed => FaultSpans.FaultsOf(Draw(seed).Plan).Select(fault => fault.Action.GetType().Name).ToHashSet()).ToList();
        HashSet<string> all = ["Cut", "Flap", "Crash", "Stop", "Pause", "Slow", "Journal", "CrashAtWrite", "Clock"];
        Assert.Subset(kinds.SelectMany(some => some).ToHashSet(), all);
        Assert.DoesNotContain(kinds, all.IsSubsetOf);
    }

    [Fact]
    public void A_short_storm_still_has_a_fault_after_its_opening()
    {
        var crashes = FaultList.Parse("crash", FaultHosts.SimulatedApplication);
        foreach (var seed in Enumerable.Range(1, 50))
        {
            Assert.NotEqual(0, StormGenerator.Draw(crashes, Shop, seed, TimeSpan.FromSeconds(2), Patience, null).CountFaults());
        }
    }

    [Fact]
    public void Every_workload_is_written_to_before_the_first_fault()
    {
        var first = new AppWorkload(Shop) { Script = Draw(1).Operations }.First.Take(2).ToList();
        Assert.All(first, call => Assert.Equal((TimeSpan.Zero, "add"), (call.After, ((PlainCall)call.Command).F)));
        Assert.Equal(2, first.DistinctBy(call => ((PlainCall)call.Command).Key![0]).Count());
    }

    [Fact]
    public async Task Shrinking_keeps_only_what_the_failure_needs()
    {
        var storm = Draw(1, "crash=10s,partition=10s,aimed");
        var (fault, operation) = (FaultSpans.FaultsOf(storm.Plan)[2], storm.Operations[7]);
        var broken = TestRecord.NotMade("shop", 1, "", "") with
        {
            Verdict = VerdictKind.Violated,
            Failure = "Set",
        };

        // Without the operation it fails too, but in another way.
        var shrinker = new StormShrinker(storm, broken, trial => Task.FromResult(
            !trial.Plan.Schedule.Contains(fault) ? broken with { Verdict = VerdictKind.Holds }
            : trial.Operations.Contains(operation) ? broken
            : broken with { Failure = "Other" }), _ => { });
        var smallest = await shrinker.Shrink(CancellationToken.None);
        Assert.Equal([fault], FaultSpans.FaultsOf(smallest.Plan));
        Assert.Equal([operation], smallest.Operations);
        Assert.True(smallest.Aims.IsEmpty && shrinker.IsMinimal && smallest.Time < storm.Time);
    }

    [Fact]
    public async Task A_failure_that_needs_one_fault_is_shrunk_without_a_run_of_full_length()
    {
        var storm = Draw(1, "crash=10s");
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        var shrinker = new StormShrinker(storm, broken, trial =>
        {
            Assert.True(trial.Time < storm.Time * 0.75);
            return Task.FromResult(trial.CountFaults() > 0 ? broken : broken with { Verdict = VerdictKind.Holds });
        }, _ => { });
        var smallest = await shrinker.Shrink(CancellationToken.None);
        Assert.InRange(Assert.Single(FaultSpans.FaultsOf(smallest.Plan)).At.TotalSeconds, 2, 3);
    }

    [Fact]
    public async Task A_reset_that_does_harm_in_few_seeds_is_shrunk_to_one_operation()
    {
        var storm = Draw(1, "reset=10s");
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        static bool Fails(Storm trial) => trial.CountFaults() > 0 && trial.Operations.Count >= (trial.Seed % 10 == 0 ? 1 : 5);
        var shrinker = new StormShrinker(
            storm, broken, trial => Task.FromResult(Fails(trial) ? broken : broken with { Verdict = VerdictKind.Holds }), _ => { });
        Assert.Equal("1 fault and 1 operation", (await shrinker.Shrink(CancellationToken.None)).Size());
    }

    [Fact]
    public async Task A_failure_that_any_earlier_change_averts_is_cut_off_after_its_cause()
    {
        var storm = Draw(1, "crash=10s");
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        var cause = storm.Operations[storm.Operations.Count / 3].At;
        object[] Before(Storm one) =>
            [one.Seed, .. one.Plan.Schedule.Where(fault => fault.At <= cause), .. one.Operations.Where(asked => asked.At <= cause)];
        var trials = 0;
        using var over = new CancellationTokenSource();
        var shrinker = new StormShrinker(storm, broken, async trial =>
        {
            await (++trials == 7 ? over.CancelAsync() : Task.CompletedTask);
            return Before(trial).SequenceEqual(Before(storm)) ? broken : broken with { Verdict = VerdictKind.Holds };
        }, _ => { });
        var smallest = await shrinker.Shrink(over.Token);
        Assert.InRange(smallest.Time, cause, cause + TimeSpan.FromSeconds(3));
        Assert.Equal(7, trials); // none begins once the time is over
    }

    [Fact]
    public async Task Idle_time_and_nodes_that_a_failure_does_not_need_are_taken_out()
    {
        var storm = Draw(1, "none");
        var (first, last) = (storm.Operations[0], storm.Operations[^1]);
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        bool Fails(Storm trial) => trial.Nodes != 1 && trial.Operations.Count(one => one.Seed == first.Seed || one.Seed == last.Seed) == 2;
        var shrinker = new StormShrinker(
            storm, broken, trial => Task.FromResult(Fails(trial) ? broken : broken with { Verdict = VerdictKind.Holds }), _ => { })
        {
            Nodes = 3,
            MinNodes = 1,
        };
        var smallest = await shrinker.Shrink(CancellationToken.None);
        Assert.True(last.At - first.At > TimeSpan.FromSeconds(10));
        Assert.InRange((smallest.Operations[1].At - smallest.Operations[0].At).TotalSeconds, 1, 2);
        Assert.Equal(2, smallest.Nodes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_fresh_node_stays_only_if_the_failure_needs_it(bool isNeeded)
    {
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        var shrinker = new StormShrinker(
            Draw(1, "none") with { AddsFreshNode = true }, broken,
            trial => Task.FromResult(trial.AddsFreshNode || !isNeeded ? broken : broken with { Verdict = VerdictKind.Holds }), _ => { });
        Assert.Equal(isNeeded, (await shrinker.Shrink(CancellationToken.None)).AddsFreshNode);
    }

    [Fact]
    public async Task No_storm_is_tried_twice_and_the_threads_do_not_change_the_result()
    {
        var storm = Draw(1, "crash=10s,partition=10s");
        var broken = TestRecord.NotMade("shop", 1, "", "") with { Verdict = VerdictKind.Violated, Failure = "Set" };
        var results = new HashSet<string>();
        foreach (var threads in new[] { 1, 2, 5 })
        {
            var tried = new HashSet<string>();
            var shrinker = new StormShrinker(storm, broken, trial =>
            {
                Assert.True(tried.Add(trial.ToJson()));
                var fails = trial.CountFaults() >= 2 && trial.Operations.Count(one => one.Number % 3 == trial.Seed % 3) >= 3;
                return Task.FromResult(fails ? broken : broken with { Verdict = VerdictKind.Holds });
            }, _ => { })
            {
                Threads = threads,
            };
            var smallest = await shrinker.Shrink(CancellationToken.None);
            Assert.Equal("2 faults and 3 operations", smallest.Size());
            results.Add(smallest.ToJson());
        }

        Assert.Single(results);
    }

    [Fact]
    public async Task The_operations_on_keys_that_the_verdict_does_not_name_go_in_one_trial()
    {
        var storm = Draw(1, "none");
        var workload = new AppWorkload(Shop);
        var last = storm.Operations[^1];
        var key = workload.KeyOf(last);
        var broken = TestRecord.NotMade("shop", 1, "", "A write is lost.") with { Verdict = VerdictKind.Violated, FailedKey = key };
        var smaller = new List<Storm>();
        var shrinker = new StormShrinker(
            storm, broken, trial => Task.FromResult(trial.Operations.Contains(last) ? broken : broken with { Verdict = VerdictKind.Holds }),
            smaller.Add)
        {
            KeyOf = workload.KeyOf,
        };
        await shrinker.Shrink(CancellationToken.None);
        var first = smaller.First(one => one.Operations.Count < storm.Operations.Count);
        Assert.Equal(storm.Operations.Where(one => workload.KeyOf(one) == key), first.Operations);
    }

    [Theory]
    [InlineData("""{"seededRun": 2}""", "use a newer ActorLab")]
    [InlineData("""{"seededRun": 1, "app": {"apps": ["shop.cs"]}}""", "lacks its application or its fault schedule")]
    [InlineData("""{"seededRun": 1, "app": {"apps": [""", "is not a whole run")]
    public void A_damaged_file_is_refused(string json, string sentence)
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, json);
            Assert.True(StormFile.IsOne(path));
            Assert.Contains(sentence, Assert.Throws<BadInput>(() => StormFile.Load(path)).Message, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static IEnumerable<FaultAction> WideActions(Application application) =>
        from seed in Enumerable.Range(1, 100)
        from fault in new StormOptions(FaultTable.WideName).StormOf(seed, application, Patience).Plan.Schedule
        select fault.Action;

    private static Storm Draw(long seed, string faults = "all") =>
        StormGenerator.Draw(FaultList.Parse(faults, FaultHosts.SimulatedApplication), Shop, seed, Time, Patience, null);
}
