using ActorLab.Algorithms.Quorum;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary><c>live verdict</c> on a lesson's simulated nodes ends as it does on real ones.</summary>
public sealed class LessonVerdictTests
{
    private static readonly Property Fine = new Property.Always("Fine", "All is well.", _ => true);

    [Fact]
    public async Task It_succeeds_if_all_holds() =>
        Assert.Equal(new Output.Exit(ExitCode.Success), (await Run(HostOf(scenario => scenario), "live verdict quorum"))[^1]);

    [Fact]
    public async Task It_fails_if_a_property_is_broken()
    {
        var host = HostOf(scenario => scenario with { Properties = [Fine, new Property.Always("All Up", "Nobody dies.", AreAllUp)] });
        await Run(host, "node kill n2");

        AssertFails("All Up is broken since 1050 ms of simulated time.", await Run(host, "live verdict quorum"));
    }

    [Fact]
    public async Task Nothing_holds_once_the_assumption_is_false_but_the_nodes_go_on()
    {
        var host = HostOf(scenario => scenario with { Assumption = new Assumption("Nobody dies.", AreAllUp) });
        await Run(host, "node kill n2");

        AssertFails("Fine is not checked.", await Run(host, "live verdict quorum"));
        Assert.Equal(new Output.Exit(ExitCode.Success), (await Run(host, "quorum put colour blue --node n1"))[^1]);
    }

    private static bool AreAllUp(IWorld world) => world.Addresses.All(world.IsUp);

    private static void AssertFails(string sentence, IReadOnlyList<Output> outputs) =>
        Assert.Equal([new Output.Error(sentence), new Output.Exit(ExitCode.Failed)], outputs.TakeLast(2));

    private static Task<IReadOnlyList<Output>> Run(SimulatedLessonHost host, string line) => host.Run(line, CancellationToken.None);

    private static SimulatedLessonHost HostOf(Func<Scenario, Scenario> change)
    {
        var quorum = QuorumAlgorithm.Value.Forms.First();
        var form = quorum with { Build = request => change(quorum.Build(request) with { Properties = [Fine] }) };
        var algorithms = new AlgorithmSet(() => [QuorumAlgorithm.Value with { OnCluster = [form] }]);
        var setup = new Setup(quorum.Test.Family!.Name, false, []) { Cluster = new ClusterLayout(form.Name, 5, IsJudged: true, []) };
        return new SimulatedLessonHost(Page.With("{}", ("setup", setup.ToJson())), _ => algorithms, _ => { });
    }
}
