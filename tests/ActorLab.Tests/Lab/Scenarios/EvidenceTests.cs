using ActorLab.Algorithms.ByzantineGenerals;
using ActorLab.Algorithms.Transactions;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Live;

/// <summary>An invariant on a cluster says what it was judged on, and is not green without any of it.</summary>
public sealed class EvidenceTests
{
    [Theory]
    [InlineData("web", "Answers Are Right", "answer", @"\d+ answers?")]
    [InlineData("tickets", "No Stale Answer", "question after a ticket", "at least one question after a ticket")]
    public void A_claim_about_answers_needs_one(string family, string name, string noun, string judged)
    {
        var (scenario, options) = MutantMatrix.RunsOf(AlgorithmIndex.Family(family), new("", time: 2, quiet: 1));
        var property = scenario.Properties.OfType<Property.Always>().Single(one => one.Name == name);

        Assert.Equal((0, $"No {noun} has been checked yet."), new FollowedRun(scenario, new LiveForm()).EvidenceFor(property));
        Assert.Equal(VerdictKind.NotJudged, new SimulationRun(scenario, options).Result().FindingOf(name));
        Assert.Equal(VerdictKind.Holds, Simulator.Run(scenario, options).FindingOf(name));
        Assert.Matches($@"^Checked on {judged}\.$", Follow(scenario, options, new LiveForm()).EvidenceFor(property).Sentence);
    }

    /// <summary>These elect or mine unasked, so most of their invariants have something to judge from the start.</summary>
    [Fact]
    public void Every_invariant_on_a_cluster_declares_its_evidence_and_its_premises()
    {
        var settings = new HoconSettings(LabHocon.Load(new Dictionary<string, string>()));
        var lacking = from form in AlgorithmIndex.Forms
                      where !form.Name.Contains(':', StringComparison.Ordinal)
                      let scenario = form.Build(new ScenarioRequest([.. NodeId.Range(5)], Map<string, int>.Empty, settings))
                      where scenario.Properties.OfType<Property.Always>().Any(always => always.Covers is null || always.Assumes.IsEmpty)
                      select form.Name;
        Assert.Empty(lacking);
    }

    [Fact]
    public void No_status_prints_the_record_of_a_state()
    {
        var settings = new HoconSettings(LabHocon.Load(new Dictionary<string, string>()));
        var raw = from form in AlgorithmIndex.Forms
                  where form.Status is null
                  from placed in form.Build(new ScenarioRequest([.. NodeId.Range(5)], Map<string, int>.Empty, settings)).Placements
                  where !form.Inspectors.ContainsKey(placed.Address.Role)
                  select $"{form.Name}: {placed.Address.Role}";
        Assert.Empty(raw.Distinct());
    }

    [Fact]
    public void Recorded_Total_needs_a_snapshot()
    {
        var (scenario, options) = MutantMatrix.RunsOf(AlgorithmIndex.Family("snapshot"), new("", time: 4, quiet: 2));
        var atStart = new SimulationRun(scenario, options).Result().Verdicts.Single(verdict => verdict.Property == "Recorded Total");

        Assert.True(atStart is { Kind: VerdictKind.NotJudged, IsVacuous: true });
        Assert.Equal(VerdictKind.Holds, Simulator.Run(scenario, options).FindingOf("Recorded Total"));
    }

    [Fact]
    public void Generals_within_the_bound_are_judged_on_their_battles()
    {
        var scenario = CampProperties.Counting(CampScenario.Family.With(("nodes", 4), ("orders", 3)));
        var watch = Follow(scenario, new SimulationOptions { VirtualTime = TimeSpan.FromSeconds(30), Quiet = TimeSpan.FromSeconds(10) }, GeneralsLive.Form);

        Assert.Equal((3, "Checked on 3 complete battles."), watch.EvidenceFor((Property.Always)scenario.Properties[0]));
    }

    [Fact]
    public void One_traitor_among_three_breaks_IC2_beyond_the_bound()
    {
        var scenario = CampProperties.Counting(CampScenario.Family.With(("nodes", 3), ("orders", 14)));
        var watch = Follow(scenario, new SimulationOptions { VirtualTime = TimeSpan.FromSeconds(60) }, GeneralsLive.Form);

        Assert.Contains("beyond the bound. The paper promises nothing", watch.BreachOf((Property.Always)scenario.Properties[1])?.Sentence,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_recorded_run_says_what_it_was_judged_on()
    {
        var (scenario, options) = MutantMatrix.RunsOf(TxScenario.Family, new("level=1", time: 1, quiet: 0));
        var world = new RecordedWorld(scenario = TxProperties.JudgingAll(scenario));
        var judge = new RunJudge(scenario, world);
        Simulator.Run(scenario, options with { Properties = [], Watch = turn => world.Happens(turn.AsHappening()) });
        judge.Look(null);

        var isolation = judge.Verdicts.Single(verdict => verdict.Property.Name == Mutant.Isolation);
        Assert.Equal(VerdictKind.Undecided, isolation.Kind);
        Assert.Matches(@"Not checked: \d+ transactions below read-committed", isolation.Evidence);
    }

    private static FollowedRun Follow(Scenario scenario, SimulationOptions options, LiveForm form)
    {
        var watch = new FollowedRun(scenario, form);
        Simulator.Run(scenario,
            options with { Properties = [], Watch = turn => watch.Count(new FollowedTurn(1, null!, turn.AsHappening(), 0), isUp: true) });
        return watch;
    }
}
