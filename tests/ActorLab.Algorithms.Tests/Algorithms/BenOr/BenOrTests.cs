using ActorLab.Algorithms.BenOr;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.BenOr;

public sealed class BenOrTests
{
    [Theory]
    [InlineData("inputs=1,1,1,1,1")]
    [InlineData("inputs=1,1,1,1,1,1 byzantine=true traitors=n1:contrary")]
    public void Unanimous_inputs_decide_in_the_first_round(string arguments) => Assert.All(Enumerable.Range(1, 5), seed =>
        Assert.Equal(Enumerable.Repeat(new Decision(1, 1), 5), TallyOf(arguments, seed)!.Decisions.Values));

    [Theory]
    [InlineData("inputs=0,1,1,0,1")]
    [InlineData("inputs=0,1,1,0,1,0 byzantine=true traitors=n6:two-faced")]
    public void Split_inputs_agree_although_messages_are_lost(string arguments) => Assert.All(Enumerable.Range(1, 5), seed =>
        Assert.Single(TallyOf(arguments, seed)!.Decisions.Values.DistinctBy(decision => decision.Value)));

    [Fact]
    public void Half_of_the_processes_never_decide() => Assert.Null(TallyOf("inputs=1,1,1,1 tolerate=2 traitors=n3:silent,n4:silent", 1));

    [Fact]
    public void A_restarted_node_stays_out_of_an_instance_that_it_had_joined()
    {
        var ask = new HostMessage.Resend(new Instance(new NodeId("n1"), 1, Parse("inputs=0,1,1")), new Position(1, BenOrStep.Reports));
        var host = new OneRole<HostState, HostDisk, HostMessage>("n2/process", new Host(NodeId.Range(3))).Hear("n1/process", ask);
        Assert.NotEmpty(host.Sent<HostMessage.Step>("n1/process"));
        Assert.Empty(host.Restart().Forget().Hear("n1/process", ask).Effects);
    }

    [Fact]
    public void A_message_is_shown_under_the_papers_name_and_selected_by_its_type()
    {
        var step = new HostMessage.Step(new Instance(new NodeId("n1"), 1, Parse("inputs=0,1,1")), new BenOrMessage.Proposal(2, 1));
        Assert.Equal("Proposal { Round = 2, Value = 1 } of n1#1", Canonical.Text(step));
        Assert.Equal("Proposal", EventText.TypeOf(Canonical.Text(step)));
        Assert.Equal("Proposal", BenOrOnCluster.Form.Live.MessageName(step));
        Assert.Equal("Step", MessageNames.Of(step));
    }

    [Theory]
    [InlineData("inputs=0,2")]
    [InlineData("inputs=0,1,1 tolerate=2")]
    [InlineData("inputs=0,1 traitors=n3:silent")]
    [InlineData("inputs=0,1 traitors=n1:silent,n2:silent")]
    public void Bad_arguments_are_refused(string arguments) => Assert.Throws<FormatException>(() => Parse(arguments));

    private static Decide Parse(string arguments) =>
        (Decide)HostScenario.Operation.Build(arguments.Split(' ').Select(pair => pair.Split('=')).ToMap(pair => pair[0], pair => pair[1]));

    private static Algorithms.BenOr.Tally? TallyOf(string arguments, int seed)
    {
        var plan = Parse(arguments);
        var family = new ScenarioFamily("hosts", "", [], _ => HostScenario.Of(plan.Nodes) with
        {
            Workload = [new PlannedOperation(Address.Parse("n1/process"), new Invoke(1, plan, TimeSpan.FromSeconds(20)))],
        });
        var (scenario, options) = MutantMatrix.RunsOf(family, new("", new FaultOptions { Loss = 0.2 }, time: 40, quiet: 25));
        var run = Simulator.Run(scenario, options with { Seed = seed });
        Assert.Null(run.Violation);
        return (Algorithms.BenOr.Tally?)Assert.Single(run.History.Operations).Reply;
    }
}
