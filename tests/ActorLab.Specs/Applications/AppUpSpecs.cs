using System.Net;
using System.Text.RegularExpressions;
using ActorLab.Controller;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab up --app</c>, with programs that know nothing of the lab.</summary>
[Trait("Tier", "CI")]
public sealed class AppUpSpecs
{
    [Fact]
    public async Task A_hosted_application_keeps_its_data_through_a_split_and_a_kill_at_a_write()
    {
        await using var lab = await LabProcess.Start("--app", Apps.Shop, "--env", "MAIL_PASSWORD=plumTree77");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        Uri Url(int node, string path) => new($"http://127.0.0.1:{lab.Run.Nodes[node - 1].ClientPort}/baskets/{path}");
        async Task<bool> Adds(string path) => (await http.PostAsync(Url(2, path), null)).IsSuccessStatusCode;
        await lab.Until(() => Adds("ann/7"), Apps.Limit, "an item is added");

        // Adds that timed out count towards the basket's passivation, so a read wakes it. Its node may also miss the console's time limit.
        await lab.Until(
            async () => (await http.GetAsync(Url(2, "ann"))).IsSuccessStatusCode
                && Regex.IsMatch((await lab.Pbm("cluster-sharding show-entities baskets")).Output, @"ann +\d +n\d\n"),
            Apps.Limit, "the basket is listed");
        await lab.Shows("actor singletons", @"/user/orders +n1\n");
        Assert.Matches(@"/user/quotes +Quotes", await lab.Succeeds("actor hierarchy"));
        Assert.Equal(HttpStatusCode.Unauthorized, (await http.GetAsync(lab.NodeUri("n1", "status"))).StatusCode);
        using var foreign = lab.Http(Apps.Limit);
        foreign.DefaultRequestHeaders.Host = "other.example";
        Assert.Equal(HttpStatusCode.Forbidden, (await foreign.GetAsync(lab.NodeUri("n1", "status"))).StatusCode);
        Assert.Equal(0, (await LabProcess.RunToEnd(lab.Folder, "pbm", "cluster", "show")).Exit); // which names the lab with --data

        await lab.Succeeds("journal fail");
        Assert.False(await Adds("bob/1"));
        await lab.Succeeds("journal heal");

        await lab.Succeeds("partition isolate n1");
        await lab.Shows("node list", "n1 was ended by the split-brain resolver: n1 cannot reach all members; its own side gives way");
        await lab.Shows("actor singletons", @"/user/orders +n[23]\n");
        await lab.Until(async () => (await http.GetAsync(Url(2, "ann"))).IsSuccessStatusCode, Apps.Limit, "the basket is back");
        Assert.Contains("7", await http.GetStringAsync(Url(3, "ann")), StringComparison.Ordinal);
        Assert.Contains("SBR took decision", await lab.Succeeds("log peek --lines 200"), StringComparison.Ordinal);
        Assert.Matches("One Instance +holds", await lab.Succeeds("live verdict"));
        Assert.Contains("""{"exit":0,"verdict":"holds"}""", await lab.Succeeds("live verdict --json"), StringComparison.Ordinal);

        var spec = await lab.Succeeds("live spec --print");
        Assert.Matches(@"(?s)""do"":""journal"".*""do"":""cut"".*SimulateApp.*""--app"", Beside\(""[^""]*Shop\.dll""\)", spec);
        Assert.Contains("""GetEnvironmentVariable("MAIL_PASSWORD")""", spec, StringComparison.Ordinal);
        Assert.DoesNotContain("plumTree77", spec, StringComparison.Ordinal);

        await lab.Succeeds("journal kill n2,n3");
        _ = http.PostAsync(Url(2, "ann/8"), null);
        await lab.Shows("node list", @"n[23] +ended .* killed");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Programs_without_a_host_get_roles_delays_and_an_upgrade_and_die_with_the_lab()
    {
        await using var lab = await LabProcess.Start("--app", $"{Apps.Plain}:2:front", "--app", $"{Apps.Plain}:1:back,db");
        await lab.Shows("cluster show", @"(?s)\[front\] +Up.*\[front\] +Up.*\[(back, db|db, back)\] +Up");

        await lab.Succeeds("link delay 50ms --from n1");
        await lab.Shows("link show", @"l1 .* [1-9]\d*\n");
        await lab.Succeeds("link clear");
        Assert.DoesNotContain("duplicate", await lab.Succeeds("help all"), StringComparison.Ordinal);

        await lab.Succeeds("partition one-way n3>n1");
        await lab.Shows("partition show", @"n3 +cut +ok +-");
        await lab.Succeeds("partition heal");

        await lab.Succeeds("node kill n2");
        await lab.Shows("cluster show --node n1", @"n2 .* unreachable .*\nn3 .* reachable");
        await lab.Succeeds("cluster down-unreachable --node n1");
        await lab.Shows("cluster show --node n1", "Count: 2");
        Assert.Matches(@"n1 +[1-9]", await lab.Succeeds("remote stats"));

        Assert.Equal(2, (await lab.Pbm("node restart n2 --app nowhere")).Exit);
        var upgrade = Path.Combine(lab.Folder, "v2", "PlainApp.dll");
        Directory.CreateSymbolicLink(Path.GetDirectoryName(upgrade)!, Path.GetDirectoryName(Apps.Plain)!);
        await lab.Succeeds($"node restart n2 --app {upgrade}");
        Assert.Matches(@"(?s)n2 [^\n]*\[front\] +Up.*Count: 3", await lab.Succeeds("cluster show --node n2"));
        Assert.Contains(upgrade, await File.ReadAllTextAsync($"/proc/{(await lab.NodePids())[1]}/cmdline"), StringComparison.Ordinal);

        await lab.Succeeds("node pause n3");
        await lab.KillController();
        await lab.UntilNoNodeIsLeft();
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_node_without_a_cluster_joins_by_address_and_its_children_end_with_it()
    {
        await using var lab = await LabProcess.Start("--app", Apps.Plain, "--without=n3", "--seed-nodes=as-configured", "--arg=forks");
        await lab.Succeeds("cluster leave n1"); // the only seed
        await lab.Succeeds("node start n3");
        var address = $"akka.tcp://plain@127.0.0.1:{lab.Run.Nodes[1].RemotingPort}";
        Assert.Matches("joined the cluster of .*n2, n3", await lab.Succeeds($"cluster join n3 --address {address}"));
        await lab.Shows("cluster show --node n3", "n3 .* Up");
        Assert.Contains("in a cluster already", (await lab.Pbm($"cluster join n3 --address {address}")).Output, StringComparison.Ordinal);
        Assert.Equal(2, (await lab.Pbm("cluster down --address akka.tcp://plain@127.0.0.1:1")).Exit);

        var child = int.Parse(Regex.Match(await File.ReadAllTextAsync($"{lab.Folder}/output/n2.log"), @"child (\d+)").Groups[1].Value);
        await lab.Succeeds($"cluster leave --address {address}");
        await lab.Until(() => !LabProcess.IsAlive(child), Apps.Limit, "the node's child is gone");

        var other = int.Parse(Regex.Match(await File.ReadAllTextAsync($"{lab.Folder}/output/n3.log"), @"child (\d+)").Groups[1].Value);
        Assert.True(LabProcess.IsAlive(other));
        await lab.KillController();
        await lab.Until(() => !LabProcess.IsAlive(other), Apps.Limit, "a child does not outlive a lab that is killed");
    }

    [Theory]
    [InlineData("exited with code 0 after printing \"usage: plain CONFIG\"", "exits")]
    [InlineData("no clustered actor system within 30 s: call WithClustering", "hocon", "akka.actor.provider=remote")]
    [InlineData(
        "provider that the lab cannot configure", "hocon", "akka.actor.provider=\"Akka.Cluster.ClusterActorRefProvider,Akka.Cluster\"")]
    [InlineData("min-nr-of-members is 4: start that many", "hocon", "akka.cluster.min-nr-of-members=4")]
    [InlineData("binds a fixed port of its own", "binds", null)]
    [Trait("Tier", "Weekly")]
    public async Task A_program_that_cannot_be_a_node_gets_one_sentence(string sentence, params string?[] arguments)
    {
        var words = arguments.Select(argument => $"--arg={argument ?? $"{Ports.Free(1)[0]}"}");
        await Refused(sentence, ["--app", Apps.Plain, "--nodes=2", .. words]);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task So_does_one_that_is_missing_is_a_library_has_no_Akka_or_does_not_build()
    {
        await Refused("There is no nowhere", "--app", "nowhere");
        await Refused("is not a .NET program", "--app", Path.Combine(AppContext.BaseDirectory, "Akka.dll"));
        await Refused("does not use Akka.NET", "--app", Path.Combine(AppContext.BaseDirectory, "pbm.dll"), "--nodes=1");
        await Refused("--run does not apply", "--app", Apps.Plain, "--run=raft");
        var folder = LabProcess.NewFolder();
        await File.WriteAllTextAsync($"{folder}/broken.cs", "return Missing();");
        await Refused("does not build: .*error CS0103", "--app", $"{folder}/broken.cs");
        await File.WriteAllTextAsync($"{folder}/start.sh", "");
        await Refused("start.sh is not a .NET program: --app needs", "--app", $"{folder}/start.sh");
        File.CreateSymbolicLink($"{folder}/link", "gone");
        await Refused("link is a link to gone: --app needs", "--app", $"{folder}/link");
        File.CreateSymbolicLink($"{folder}/link.dll", "gone");
        await Refused("link.dll is a link to gone: --app needs", "--app", $"{folder}/link.dll");
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_named_through_a_symbolic_link_is_built_with_the_settings_above_its_real_folder()
    {
        using var folder = new TempFolder();
        var real = Directory.CreateDirectory($"{folder.Path}/repository/app").FullName;
        await File.WriteAllTextAsync(
            $"{folder.Path}/repository/Directory.Build.props",
            "<Project><PropertyGroup><DefineConstants>ABOVE</DefineConstants></PropertyGroup></Project>");
        await File.WriteAllTextAsync($"{real}/app.cs", "#if ABOVE\n#error settings were found\n#endif\nreturn 0;");
        Directory.CreateSymbolicLink($"{folder.Path}/link", real);

        await Refused("does not build: .*settings were found", "--app", $"{folder.Path}/link/app.cs");
    }

    private static async Task Refused(string pattern, params string[] switches)
    {
        var folder = LabProcess.NewFolder();
        var (exit, _, error) = await LabProcess.RunToEnd(folder, ["up", "--port=0", .. switches]);
        Directory.Delete(folder, recursive: true);
        Assert.Matches($"^[^\n]*{pattern}[^\n]*\n$", error);
        Assert.Equal(2, exit);
    }
}
