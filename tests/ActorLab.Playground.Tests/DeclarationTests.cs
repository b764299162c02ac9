using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>What properties declare as their evidence and their premises, as the checker, the simulator and the page read it.</summary>
public sealed class DeclarationTests
{
    [Fact]
    public void Every_built_in_property_declares_its_evidence_and_what_it_assumes()
    {
        var lacking = from family in CheckFamily.All(Page.Algorithms)
                      from property in PropertiesOf(family)
                      where property is Property.Always or Property.Temporal && property != ModelChecker.DeadlockFreedom
                      where property.TestedBy is null || (family.HasRoles && property.Assumes.IsEmpty)
                      select $"{family.Name}: {property.Name}";

        Assert.Empty(lacking.Distinct());
    }

    [Fact]
    public void Nothing_holds_before_the_first_step()
    {
        var held = from family in Page.Algorithms.Families
                   let run = MutantMatrix.RunsOf(family, new(""))
                   from verdict in new SimulationRun(run.Scenario, run.Options).Result().Verdicts
                   where verdict.Kind == VerdictKind.Holds
                   select $"{family.Name}: {verdict.Property}";

        Assert.Empty(held);
    }

    [Fact]
    public void A_check_without_a_learner_passes_and_does_not_judge_learning()
    {
        var target = Target("single-decree-paxos", "learners=0 proposers=1");
        var result = target.Check(new());

        Assert.Equal(VerdictKind.NotJudged, result["Truthful Learning"].Kind);
        Assert.Equal(VerdictKind.Holds, result["Consistency"].Kind);
        Assert.Equal(VerdictKind.Holds, CheckCommand.VerdictOf(result));
        Assert.Equal(VerdictKind.Undecided, CheckCommand.VerdictOf(target.Check(new() { Properties = ["Truthful Learning"] })));
    }

    [Theory]
    [InlineData("quorum", "gets=1", "Reads Never Go Back")]
    [InlineData("quorum", "gets=1", "No Lost Update")]
    [InlineData("primary-backup", "reads=0", "One Copy")]
    [InlineData("tickets", "takes=1", "No Stale Answer")]
    [InlineData("mutex", "nodes=2 entries=1", "Mutual Exclusion")]
    public void One_operation_does_not_test_a_property_that_compares_two(string name, string values, string property) =>
        Assert.Equal(VerdictKind.NotJudged, Target(name, values).Check(new())[property].Kind);

    [Theory]
    [InlineData("multi-paxos", "learners=0", 2000, "Ledgers Fill")]
    [InlineData("pbft", "traitors=3", 2000, "Agreement")]
    [InlineData("raft", "", 100, "A Leader Stays")]
    public void A_run_too_small_or_too_short_for_a_property_does_not_judge_it(string name, string values, int millis, string property)
    {
        var time = TimeSpan.FromMilliseconds(millis);
        var request = new SimulationRequest(name, ScenarioArguments.Read(values).ToDictionary(), 1, time, time / 2, "none", null);
        var (scenario, options) = request.Build(Page.Algorithms);

        Assert.Equal(VerdictKind.NotJudged, Simulator.Run(scenario, options).FindingOf(property));
    }

    [Fact]
    public void A_simulation_of_a_set_holds_and_does_not_judge_counters()
    {
        var (scenario, options) = MutantMatrix.RunsOf(Page.Algorithms.Family("crdt"), new(""));
        var result = Simulator.Run(scenario, options with { Clients = null });

        Assert.Equal(VerdictKind.NotJudged, result.FindingOf("Counters Count"));
        Assert.Equal(VerdictKind.Holds, result.FindingOf("Observed Remove"));
        Assert.Empty(Undecided.Of(scenario, result));
    }

    [Fact]
    public void The_first_leader_shows_nothing_of_snapshots_or_of_later_leaders()
    {
        var page = Page.Watch("raft").Until(shown => shown.Verdicts("holds").Count > 0);

        Assert.Equal(["Election Safety", "Leader Append-Only"], page.Verdicts("holds"));
    }

    [Fact]
    public void A_value_that_the_reader_proposes_may_be_chosen()
    {
        var page = Page.Watch("paxos", """{"users": "none"}""").Type("paxos propose blue");

        Assert.Empty(page.Until(shown => shown.Verdicts("holds").Contains("Nontriviality")).Broken);
    }

    [Fact]
    public void A_general_who_is_killed_counts_as_faulty()
    {
        var page = Page.Watch("generals").Type("node kill n2").Until(shown => shown.Broken.Count > 0);

        Assert.Contains("IC2 fails, because 2 of 4 generals are faulty, and it tolerates 1.", $"{page.Scenario}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("generals", "n=3", "OM(1) needs 4 generals, and there are 3")]
    [InlineData("commit-wait", "skew=3", "was off by more than its error bound")]
    [InlineData("three-phase", "drops=4", "a message between running nodes was lost")]
    [InlineData("snapshot", "nodes=2 fifo=0", "the links may reorder messages")]
    [InlineData("quorum", "read=1 write=1 gets=1", "it needs R + W > N, and has R = 1, W = 1 and N = 3")]
    [InlineData("termination", "fifo=0", "the links may reorder messages")]
    [InlineData("truetime", "drift=1000", "clocks drift by 1000 parts per million")]
    [InlineData("primary-backup", "arbiter=0", "there is no arbiter")]
    [InlineData("chain-replication", "confirm=0", "the master does not confirm reads")]
    [InlineData("lease", "fencing=0", "fencing is off")]
    [InlineData("single-decree-paxos:takes-its-own-value", "", null)]
    public void The_headline_of_a_counterexample_names_a_premise_only_if_it_is_false(string name, string values, string? breach)
    {
        var target = Target(name, values);
        var violated = target.Check(new()).Verdicts.First(verdict => verdict.Kind == VerdictKind.Violated);

        var headline = StoryWords.For(Page.Algorithms, name, target).Headline(violated.Story!, violated.Property);

        Assert.Equal(breach is null, headline is null);
        Assert.Contains(breach ?? "", headline ?? "", StringComparison.Ordinal);
    }

    private static CheckTarget Target(string name, string values) =>
        CheckFamily.Find(Page.Algorithms, name).With(ScenarioArguments.Read(values).ToDictionary(), new CheckWorld());

    /// <summary>With the defaults, and with each switch turned over, since switches add properties.</summary>
    private static List<Property> PropertiesOf(CheckFamily family)
    {
        var properties = new List<Property>();
        var switches = family.Parameters.Where(parameter => parameter is { Least: 0, Most: 1 });
        foreach (var values in switches.Select(parameter => $"{parameter.Name}={1 - parameter.Default}").Prepend(""))
        {
            var arguments = new ScenarioArguments(family.Name, family.Parameters, ScenarioArguments.Read(values));
            try
            {
                properties.AddRange(family.Build(arguments, new CheckWorld()).Properties);
                properties.AddRange(family.Family?.Promises(arguments) ?? []);
            }
            catch (Exception error) when (values != "" && error is FormatException or ArgumentException)
            {
                // This switch does not go with the other defaults.
            }
        }

        return properties;
    }
}
