using ActorLab.Agent;
using ActorLab.Specs.Applications;
using Akka.Actor;
using Akka.Pattern;
using Akka.Remote;

namespace ActorLab.Specs.Seeded;

/// <summary>Deployments, the judges that need no code, and what else a description can say.</summary>
[Trait("Tier", "Weekly")]
public sealed class BugSearchSpecs : IDisposable
{
    private readonly Workplace _here = new();

    [Fact]
    public async Task The_plain_search_finds_three_real_bugs() => Assert.Matches(
        @"(?s)(seed \d+, .*){3}",
        await _here.Lab(
            0, "bench", "bugs", "--list", Apps.Source("Bugs/yardstick.json"), "--threads=1", "--for=1m", "--fixed-runs=0",
            "empty-map-delta", "false-singleton-timeout", "set-deltas-out-of-order"));

    [Fact]
    public async Task A_rollback_that_cannot_read_an_event_names_its_type_and_both_builds() => Assert.Matches(
        "Ledger/Old to .*ledger.cs#Storms.*old build.*Ledger.Audited",
        await _here.Lab(
            1, "simulate", "--app", Apps.Example("ledger.cs#Storms"), "--upgrade-from", Apps.Example("Ledger/Old"), "--nodes=1",
            "--env", "AUDIT=true", "--shrink-time=0"));

    [Fact]
    public async Task Cluster_Bootstrap_forms_one_cluster_and_admits_new_nodes()
    {
        var output = await _here.Lab(0, "simulate", "--app", Apps.Source("BootstrapApp"), "--faults=roll");
        Assert.Matches("(?s)Whole Cluster.*A Fresh Node Joins held.*overrides .*Cluster Bootstrap", output);
        Assert.DoesNotContain("seed nodes", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_judge_of_the_agent_finds_its_mistake()
    {
        var run = Workplace.RunsIn(await Simulate<Mistakes>(1, "--faults=none", "--json")).Single();
        Assert.Equal(
            [AgentJudges.AkkasActors, AgentJudges.Serialization, AgentJudges.RestartLoops, "Always asked", "Always told"],
            run["judges"]!.AsArray().Where(judge => (string?)judge!["verdict"] == "broken").Select(judge => (string)judge!["name"]!));
    }

    [Fact]
    public async Task A_scenario_fails_at_the_step_that_is_not_as_expected() =>
        Assert.Contains("Step 5 expects \"still cut\" on n1. It was false.", await Simulate<CutAndHeal>(1), StringComparison.Ordinal);

    [Fact]
    public async Task A_step_on_a_node_that_is_still_starting_is_undecided() => Assert.Matches(
        "Step 3 expects \"it answers\" on n2. .* The step never ran",
        await Simulate<AskedTooEarly>(3));

    [Fact]
    public async Task A_step_on_a_node_that_has_joined_again_can_fail() =>
        Assert.Contains("Step 3 expects \"false\" on n2. It was false.", await Simulate<WrongAfterRestart>(1), StringComparison.Ordinal);

    [Fact]
    public async Task On_processes_the_nodes_are_replaced_and_a_fresh_one_joins()
    {
        await File.WriteAllTextAsync(Path.Combine(_here.Folder, "plan.json"), """
            { "schedule": [{ "at": "00:00:01", "action": { "do": "deploy", "step": "roll", "node": "n2" } }] }
            """);
        Assert.Matches(
            @"(?s)A Fresh Node Joins held.*deployment +[\d,]+ of [\d,]+ requests lost",
            await _here.Lab(0, "test", "--app", Apps.Example("shop.cs"), "--plan=plan.json", "--time=3s"));
    }

    public void Dispose() => _here.Dispose();

    private static Akka.Cluster.ClusterEvent.CurrentClusterState StateOf(AppNode node) => Akka.Cluster.Cluster.Get(node.System).State;

    private Task<string> Simulate<T>(int exit, params string[] more) =>
        _here.Lab(exit, ["simulate", "--app", $"{typeof(T).Assembly.Location}#{typeof(T).Name}", "--shrink-time=0", .. more]);

    private sealed class CutAndHeal : ClusterApp
    {
        public CutAndHeal()
        {
            Nodes<PlainApp.Program>(2);
            Scenario()
                .Cut("n2")
                .Expect("n1", "cut", node => Task.FromResult(!StateOf(node).Unreachable.IsEmpty), within: TimeSpan.FromSeconds(10))
                .Heal()
                .Wait(TimeSpan.FromSeconds(10))
                .Expect("n1", "still cut", node => Task.FromResult(!StateOf(node).Unreachable.IsEmpty));
        }
    }

    private sealed class AskedTooEarly : ClusterApp
    {
        public AskedTooEarly()
        {
            Nodes<PlainApp.Program>(2);
            Scenario().Kill("n2").Start("n2").Expect("n2", "it answers", _ => Task.FromResult(true));
        }
    }

    private sealed class WrongAfterRestart : ClusterApp
    {
        public WrongAfterRestart()
        {
            Nodes<PlainApp.Program>(2);
            Scenario().Kill("n2").Start("n2").Expect("n2", "false", _ => Task.FromResult(false), within: TimeSpan.FromMinutes(1));
        }
    }

    private sealed class Mistakes : ClusterApp
    {
        public Mistakes()
        {
            Nodes<PlainApp.Program>(2);
            Always("asked", node => Task.FromResult(node.Name == "n1"));
            SetUp(node =>
            {
                var system = node.System;
                var backoff = TimeSpan.FromSeconds(3);
                system.ActorOf(BackoffSupervisor.Props(Backoff.OnStop(Props.Create<Stillborn>(), "child", backoff, backoff, 0, -1)));
                system.ActorSelection("/system/remote-watcher").Tell(new RemoteWatcher.WatchRemote(null, null));
                system.ActorSelection($"{StateOf(node).Members[^1].Address}/user").Tell(new Unwritable("no"));
                system.EventStream.Publish(("always", "told", false));
                return Task.Delay(TimeSpan.FromSeconds(25));
            });
        }
    }

    private sealed class Stillborn : ReceiveActor
    {
        protected override void PreStart() => throw new InvalidOperationException("It has no settings.");
    }

    private sealed class Unwritable(string why)
    {
        public int Size => throw new InvalidOperationException(why);
    }
}
