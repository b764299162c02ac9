using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.King;
using ActorLab.Algorithms.Meetings;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.King;

public sealed class KingTests
{
    [Theory]
    [InlineData("first=1", 302_482)]
    [InlineData("first=2 ones=2", 9_675)]
    [InlineData("first=4 ones=2", 7_352)]
    [Trait("Tier", "Weekly")]
    public void Four_nodes_survive_every_lie_of_one_traitor(string values, long worlds)
    {
        var result = ModelChecker.Check(KingScenario.Family.With(ScenarioArguments.Read(values)));

        Assert.Null(result.Counterexample);
        Assert.Equal(worlds, result.Distinct);
    }

    [Theory]
    [InlineData("n=3")]
    [InlineData("n=3 first=3")]
    [InlineData("traitors=2 ones=1")]
    [Trait("Tier", "CI")]
    public void A_third_of_traitors_divides_the_loyal_nodes(string values) => Assert.Contains(
        ModelChecker.Check(KingScenario.Family.With(ScenarioArguments.Read(values))).Verdicts,
        verdict => verdict is { Kind: VerdictKind.Violated, Property.Name: "Agreement" });

    [Theory]
    [InlineData("inputs=0,1,0,1,0,1,0 traitors=n1:two-faced,n2:two-faced", true)]
    [InlineData("inputs=0,1,0,1,0,1,0 traitors=n1:random,n3:silent", true)]
    [InlineData("inputs=0,1,0,1,0,1 tolerate=2 traitors=n1:two-faced,n2:two-faced", false)]
    public void Two_traitors_need_seven_nodes(string arguments, bool agree)
    {
        var minutes = (Minutes)Assert.Single(Run(arguments, FaultOptions.None, isJudged: false).History.Operations).Reply!;

        Assert.True(minutes.WasSynchronous);
        Assert.Equal(agree, minutes.Tally.HasAgreement);
    }

    [Fact]
    public void A_run_that_lost_messages_is_not_judged_although_its_nodes_disagree()
    {
        var lossy = Enumerable.Range(1, 50).Select(seed => Run("inputs=0,1,1,0", new FaultOptions { Loss = 0.3 }, seed))
            .First(run => run.History.Operations[0].Reply is Minutes { IsComplete: true, Tally.HasAgreement: false });
        Assert.Equal([VerdictKind.NotJudged, VerdictKind.NotJudged], lossy.Verdicts.Select(verdict => verdict.Kind));
        Assert.Null(AgreementIn(lossy));

        var calm = Run("inputs=0,1,1,0", FaultOptions.None);
        Assert.Equal([VerdictKind.Holds, VerdictKind.Holds], calm.Verdicts.Select(verdict => verdict.Kind));
        Assert.True(AgreementIn(calm));

        static bool? AgreementIn(SimulationResult run) =>
            (bool?)KingOnCluster.Form.Answer!(run.History.Operations[0].Reply!).Body!["agreement"];
    }

    [Theory]
    [InlineData("inputs=0,2")]
    [InlineData("inputs=0,1,1 tolerate=2")]
    [InlineData("inputs=0,1 traitors=n3:silent")]
    [InlineData("inputs=0,1 traitors=n1:shy")]
    [InlineData("inputs=0,1 traitors=n1:silent,n2:silent")]
    public void Bad_arguments_are_refused(string arguments) => Assert.Throws<FormatException>(() => Parse(arguments));

    [Theory]
    [InlineData("n=2 f=2")]
    [InlineData("traitors=4")]
    [InlineData("first=4 traitors=2")]
    [InlineData("ones=5")]
    public void Numbers_that_do_not_go_together_are_refused(string values) =>
        Assert.Throws<FormatException>(() => KingScenario.Family.With(ScenarioArguments.Read(values)));

    private static Decide Parse(string arguments) => (Decide)KingOnCluster.Operation.Build(
        arguments.Split(' ').Select(pair => pair.Split('=')).ToMap(pair => pair[0], pair => pair[1]));

    private static SimulationResult Run(string arguments, FaultOptions faults, int seed = 1, bool isJudged = true)
    {
        var plan = Parse(arguments);
        var scenario = KingOnCluster.ScenarioOf(plan.Nodes, TimeSpan.FromSeconds(0.2));
        var family = new ScenarioFamily("meeting", "", [], _ => scenario with
        {
            Workload = [new PlannedOperation(MeetingForm.ConvenerAddress, new Invoke(1, plan))],
            Properties = isJudged ? scenario.Properties : [],
        });
        var (built, options) = MutantMatrix.RunsOf(family, new("", faults, time: 40, quiet: 10));
        return Simulator.Run(built, options with { Seed = seed });
    }
}
