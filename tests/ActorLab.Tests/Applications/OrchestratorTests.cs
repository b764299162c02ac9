using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Tests.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

/// <summary>In virtual time. A start is written <c>+n1</c>, and a stop <c>-n1</c>. Then come the hosts that serve n1, n2 and n3.</summary>
[Collection(nameof(PatchedRuntime))]
public sealed class OrchestratorTests(PatchedRuntime runtime)
{
    [Theory]
    [InlineData("", "Roll", "+n2b -n2 +n1b -n1 +n3b -n3 n1b,n2b,n3b")]
    [InlineData("", "ScaleUp", "+n2b n1,n2,n3")]
    [InlineData("", "ScaleUp ScaleUp ScaleDown", "+n2b -n2b +n2b -n2b n1,n2,n3")]
    [InlineData("", "Leave Lose Roll", "-n2 +n1b -n1 +n3b -n3 n1b,n1b,n3b")]
    [InlineData("stable", "ScaleUp Leave Roll", "-n2 +n2 -n1 +n1 -n3 +n3 n1,n2,n3")]
    [InlineData("needs three", "Leave Lose", "n1,n2,n3")]
    [InlineData("never up", "Roll Leave", "+n2b n1,n2,n3")]
    public async Task It_changes_one_node_at_a_time_and_only_as_the_program_allows(string kind, string steps, string expected)
    {
        var result = await runtime.Run(
            static async world =>
            {
                var arguments = world.Driver.Environment.Arguments;
                var hosts = new Hosts(world, arguments[0]);
                var orchestrator = new Orchestrator(hosts, TimeSpan.FromMinutes(1));
                foreach (var step in arguments[1].Split(' '))
                {
                    await orchestrator.Take(new(Enum.Parse<DeployStep>(step), new NodeId("n2")), CancellationToken.None);
                }

                world.Driver.Print!(string.Join(',', hosts.Ids.Select(orchestrator.ServerOf)));
            },
            seed: 1, kind, steps);
        Assert.Equal(expected, result.Printed);
    }

    private sealed class Hosts(World world, string kind) : IAppHosts
    {
        public Application Application { get; } = new(
            "shop", new AppRequest(["shop"]),
            [.. Enumerable.Repeat(new ProgramManifest("shop.dll", 3, [], [], []) { HasStableIdentity = kind == "stable" }, 3)]);

        public int MinSize => kind == "needs three" ? 3 : 1;

        public Set<NodeId> Ids => NodeId.Range(3).ToSet();

        public AgentReports Reports => throw new NotSupportedException();

        public IEnumerable<string> ServersOutside => [];

        public Task Launch(NodeId host, bool isOlder) => Task.Run(() => world.Driver.Print!($"+{host}"));

        public Task Retire(NodeId host, TimeSpan grace) => Task.Run(() => world.Driver.Print!($"-{host}"));

        public Task<bool?> IsReady(NodeId node, CancellationToken stopped) => Task.FromResult<bool?>(kind != "never up");

        public NodeAnswer AskNow(NodeId host, NodeRequest request) => throw new NotSupportedException();

        public void Tell(string clause) => throw new NotSupportedException();

        public Task Begin(CancellationToken stopped) => throw new NotSupportedException();

        public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped) => throw new NotSupportedException();

        public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped) => throw new NotSupportedException();

        public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => throw new NotSupportedException();

        public Task Strike(FaultAction action, CancellationToken stopped) => throw new NotSupportedException();

        public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped) => throw new NotSupportedException();
    }
}
