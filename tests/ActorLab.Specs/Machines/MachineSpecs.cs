namespace ActorLab.Specs.Machines;

[Trait("Tier", "CI")]
public sealed class MachineSpecs(ITestOutputHelper output)
{
    private const string JoinLine = @"join \S+ --code \S+";

    /// <summary>Six nodes and their agents share the processors of one machine here, so elections need slack.</summary>
    private const string Patient = "--settings actorlab.raft.heartbeat-interval=300ms actorlab.raft.election-timeout-earliest=1500ms actorlab.raft.election-timeout-latest=3s";

    [NetworkFact]
    public async Task Three_machines_keep_every_acknowledged_write_through_partitions_and_the_loss_of_one()
    {
        await using var network = new TestNetwork();
        var (desk, ada, bob) = (await network.Add("desk", "192.0.2.1"), await network.Add("ada", "192.0.2.2"), await network.Add("bob", "192.0.2.3"));
        var lab = desk.Lab($"up --listen {desk.Address} --machines 2 --nodes 6 --spread --record {Patient}");
        var lines = await lab.Prints(JoinLine, times: 2);
        ada.Lab($"{lines[0]} --name ada");
        bob.Lab($"{lines[1]} --name bob");
        await lab.Prints("ready after");
        output.WriteLine(await desk.PbmUntil("node list", @"^ada +192.0.2.2:9110 +up +n2,n5 .* ms ± .*\nbob +192.0.2.3:9110 +up +n3,n6"));
        Assert.Equal(["192.0.2.2:9110", "192.0.2.2:9112", "192.0.2.2:9115"], await ListenersBeyondLoopback(ada));

        await using SteadyWriter viaAda = new(desk, "n2"), viaBob = new(desk, "n3");
        await viaBob.MakesProgress();
        await ObeysTheConsole(desk);

        await ada.CutOff();
        output.WriteLine(await desk.PbmUntil("node list", "^ada .* unreachable"));
        await lab.Prints("ada .* is unreachable, with n2, n5");
        Assert.Contains("unreachable", await desk.Lab("pbm node kill n2").Output(exit: 1));
        await viaBob.MakesProgress();
        await ada.Unblock();
        await viaAda.MakesProgress();

        await bob.PowerOff();
        await lab.Prints("bob .* is unreachable, with n3, n6");
        await viaAda.MakesProgress();
        bob.Lab($"join {desk.Address} --name bob");
        await viaBob.MakesProgress();

        output.WriteLine($"{await viaAda.Verify()}\n{await viaBob.Verify()}");
        output.WriteLine(await desk.PbmUntil("live verdict raft"));
        Assert.Contains("was killed", await desk.Pbm("node kill n5"));
        await desk.Lab("down").Output();
        output.WriteLine(await lab.Output());
        output.WriteLine(await desk.Lab("replay .lab").Output());
        Assert.Contains("have their disks on console, ada, bob", await desk.Lab("up --nodes 6").Output(exit: 2));
    }

    [NetworkFact]
    [Trait("Tier", "Weekly")]
    public async Task A_firewall_is_named_and_once_it_is_open_the_machines_share_work()
    {
        const string simulate = "simulate raft --faults all --time 2s --runs 24 --json";
        await using var network = new TestNetwork();
        var (desk, ada) = (await network.Add("desk", "192.0.2.1"), await network.Add("ada", "192.0.2.2"));
        await ada.Block("tcp dport 9112");
        var lab = desk.Lab($"up --listen {desk.Address} --nodes 2 --spread");
        ada.Lab($"{(await lab.Prints(JoinLine))[0]} --name ada");
        Assert.Contains("Port 9112 of ada (192.0.2.2) cannot be reached from console (192.0.2.1)", await lab.Output(exit: 1));

        // The lab remembers its address and its machine, which has been waiting for it.
        await ada.Unblock();
        await desk.Lab("up --nodes 1 --spread --fresh --store memory --run none").Prints("ready after");
        await desk.PbmUntil("node list", "^ada .* up");
        var spread = desk.Lab($"{simulate} --spread");
        Assert.Matches("Spread: .* on ada, .* on console", await spread.Output());
        Assert.Equal(await desk.Lab(simulate).Prints("^{.*"), spread.Find("^{.*"));
        Assert.Matches("Spread: .* on ada", await desk.Lab("mutants mutex --any --spread").Output());
    }

    [NetworkFact]
    [Trait("Tier", "Weekly")]
    public async Task A_machine_simulates_only_the_application_that_its_own_user_named()
    {
        // On a fresh machine, the first simulation compiles a copy of .NET, which takes longer than a join may.
        using var here = new Seeded.Workplace();
        await here.Lab(0, "simulate", "--app", Applications.Apps.LocalActors, "--test=Asks", "--runs=1", "--threads=1");

        var app = $"--app {Applications.Apps.LocalActors} --test";
        await using var network = new TestNetwork();
        var (desk, ada) = (await network.Add("desk", "192.0.2.1"), await network.Add("ada", "192.0.2.2"));
        var lab = desk.Lab($"up --listen {desk.Address} --nodes 1 --store memory --run none");
        ada.Lab($"{(await lab.Prints(JoinLine))[0]} --name ada {app} Asks");
        await desk.PbmUntil("node list", "^ada .* up");
        Assert.Matches("Spread: .* on ada", await desk.Lab($"simulate {app} Asks --runs 3000 --threads 1 --spread").Output());
        Assert.Contains("It has another build", await desk.Lab($"simulate {app} Everything --runs 20 --threads 1 --spread").Output());
    }

    [NetworkFact]
    [Trait("Tier", "Weekly")]
    public async Task A_test_strikes_the_nodes_of_another_machine()
    {
        await using var network = new TestNetwork();
        var (desk, ada) = (await network.Add("desk", "192.0.2.1"), await network.Add("ada", "192.0.2.2"));
        var lab = desk.Lab($"up --listen {desk.Address} --nodes 2 --spread --run none {Patient}");
        ada.Lab($"{(await lab.Prints(JoinLine))[0]} --name ada");
        await lab.Prints("ready after");

        var report = await desk.Lab("test raft --against --faults power=1,crash=2s --time 4s --json").Output();

        Assert.Contains("killed 2 nodes", report);
        await desk.PbmUntil("node list", "^ada .* up +n2");
    }

    private static async Task ObeysTheConsole(TestHost desk)
    {
        await desk.Pbm("node pause n5");
        await desk.PbmUntil("node list", "^n5 +paused");
        await desk.Pbm("node resume n5");
        await desk.PbmUntil("partition isolate n6");
        await desk.PbmUntil("cluster show --node n2", "n6.*unreachable");
        await desk.PbmUntil("partition heal");
    }

    private static async Task<IEnumerable<string>> ListenersBeyondLoopback(TestHost host) =>
        (await host.Start("ss", "-Hltn").Output()).Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[3].Replace("[::ffff:", "").Replace("]", ""))
            .Where(endpoint => !endpoint.StartsWith("127.0.0.1:", StringComparison.Ordinal)).Order();
}
