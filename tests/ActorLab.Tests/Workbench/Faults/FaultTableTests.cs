using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

public sealed class FaultTableTests
{
    private static readonly Set<NodeId> Nodes = NodeId.Range(5).ToSet();
    private static readonly TimeSpan Time = TimeSpan.FromMinutes(10);
    private static readonly HostLabel[] Hosts = [.. HostLabel.Of(FaultHosts.Everywhere)];

    public static TheoryData<string> Names => [.. FaultTable.All.Select(fault => fault.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Each_host_draws_a_fault_or_refuses_it_by_name(string name)
    {
        var fault = Assert.Single(FaultTable.All, one => one.Name == name);
        foreach (var (host, command, _) in Hosts)
        {
            if (!fault.Hosts.HasFlag(host))
            {
                Assert.StartsWith($"The lab cannot strike {name} in ", Assert.Throws<BadInput>(() => FaultList.Parse(name, host)).Message);
            }
            else if (host == FaultHosts.SimulatedRoles)
            {
                Assert.NotEqual(FaultOptions.None, FaultList.Parse(name, host).OptionsAt(FaultPace.OfSimulator));
            }
            else
            {
                var storm = Draw(name, host);
                Assert.True(storm.CountFaults() > 0, $"{command} draws no {name}.");
                Check(storm.Plan, host);
            }
        }
    }

    [Fact]
    public void The_end_of_every_episode_is_known_as_its_repair()
    {
        foreach (var fault in FaultTable.All.Where(fault => fault is { Episode: not null, IsDeployment: false }))
        {
            var (begin, end, _) = fault.Episode!(Nodes[0], RandomStream.Named(1, fault.Name), FaultOptions.All);
            Assert.True(
                !FaultSpans.IsRepair(begin) && FaultSpans.IsRepair(end!) && FaultSpans.Ends(begin, end!),
                $"FaultSpans does not pair the two actions of {fault.Name}, so shrinking would lose the second.");
        }
    }

    [Fact]
    public void All_has_the_same_faults_of_an_application_on_processes_and_from_a_seed()
    {
        static HashSet<string> KindsOn(FaultHosts host) =>
            [.. Enumerable.Range(1, 20).SelectMany(seed => Draw("all", host, seed).Plan.Schedule).Select(one => one.Action.GetType().Name)];

        var simulated = KindsOn(FaultHosts.SimulatedApplication);
        var real = KindsOn(FaultHosts.ApplicationProcesses);
        Assert.Contains("Stop", real);
        Assert.Equal(["Clock"], simulated.Except(real));
        Assert.Equal(["PowerCut"], real.Except(simulated));
    }

    [Fact]
    public void Adding_a_fault_leaves_the_episodes_of_another_where_they_were()
    {
        var alone = Draw("crash.write", FaultHosts.ApplicationProcesses).Plan.Schedule;
        var both = Draw("journal,crash.write", FaultHosts.ApplicationProcesses).Plan.Schedule;
        Assert.Equal(alone, both.Where(fault => fault.Action is not FaultAction.Journal));
        Assert.Equal(2, alone.Select(fault => fault.Action).OfType<FaultAction.CrashAtWrite>().DistinctBy(kill => kill.IsStored).Count());
    }

    [Theory]
    [InlineData("drop=0.5,all", 0.01)]
    [InlineData("all,drop=0.5", 0.5)]
    [InlineData(" all , drop = 0.5 ", 0.5)]
    public void All_replaces_what_stands_before_it(string list, double drop) =>
        Assert.Equal(drop, FaultList.Parse(list, FaultHosts.SimulatedRoles).OptionsAt(FaultPace.OfSimulator).Messages.Drop);

    [Theory]
    [InlineData("crash,crash=2s", "names crash twice")]
    [InlineData("stop,stop=2s", "names stop twice")]
    [InlineData("none,stop", "cannot be combined")]
    public void A_list_that_contradicts_itself_is_refused(string list, string sentence) =>
        Assert.All(
            [FaultHosts.ApplicationProcesses, FaultHosts.SimulatedApplication],
            host => Assert.Matches(sentence, Assert.Throws<BadInput>(() => FaultList.Parse(list, host)).Message));

    [Fact]
    public void Faults_of_a_journal_come_at_the_rate_that_was_asked_for() =>
        Assert.InRange(Draw("journal.fail=200ms", FaultHosts.ApplicationProcesses).CountFaults(), 2_800, 3_200);

    [Fact]
    public void A_plan_is_refused_where_its_fault_is()
    {
        var plan = FaultPlan.None with { Schedule = [new(TimeSpan.Zero, new FaultAction.Stop(Nodes[0]))] };
        var refusal = Assert.Throws<BadInput>(() => Check(plan, FaultHosts.ProgramProcesses));
        Assert.Contains("schedule[0]: The lab cannot strike stop in the processes of a program", refusal.Message);

        var raft = AlgorithmIndex.Family("raft").With([]);
        var unknown = Assert.Throws<ArgumentException>(() => Simulator.Run(raft, new SimulationOptions { Script = plan.Schedule }));
        Assert.Contains("cannot strike Stop", unknown.Message);
    }

    [Fact]
    public void The_help_has_every_fault_and_names_those_that_all_leaves_out()
    {
        var help = FaultHelp.For(FaultHosts.Everywhere);
        Assert.All(FaultTable.All, fault => Assert.Contains(fault.Help, help, StringComparison.Ordinal));
        Assert.EndsWith("\nall leaves out delay.uniform, disk.lying.", FaultHelp.For(FaultHosts.SimulatedRoles), StringComparison.Ordinal);
        Assert.DoesNotContain("wide", help.Split('\n')[^1], StringComparison.Ordinal);
    }

    private static void Check(FaultPlan plan, FaultHosts host) =>
        new FaultPlanCheck(Nodes, "the lab", null!, () => []) { Host = host }.Require(plan);

    private static Storm Draw(string names, FaultHosts host, long seed = 1)
    {
        var faults = FaultList.Parse(names, host);
        var patience = TimeSpan.FromSeconds(10);
        var hasDatabase = names.StartsWith("database", StringComparison.Ordinal);
        if (host == FaultHosts.SimulatedApplication)
        {
            var program = new ProgramManifest("shop.dll", Nodes.Count, [], [], []);
            var request = new AppRequest(["shop"]) { UsesPostgres = hasDatabase };
            var application = new Application("shop", request, [.. Nodes.Select(_ => program)])
            {
                Services = names.StartsWith("service", StringComparison.Ordinal) ? ["payments.example"] : [],
                RedisUse = names.StartsWith("redis", StringComparison.Ordinal) ? RedisUse.Replicated : RedisUse.None,
            };
            return new StormOptions(names) { Time = Time }.StormOf(seed, application, patience);
        }

        var pace = host == FaultHosts.ApplicationProcesses ? AppFaults.PaceFor(Time, patience) : ProcessPace.For(new TestForm(), Time);
        pace = pace with { HasDatabase = hasDatabase };
        return new Storm(seed, Time, FaultPlanner.Draw(faults, pace, Nodes, seed, Time, clockError: FaultList.UsualClockError), [], []);
    }
}
