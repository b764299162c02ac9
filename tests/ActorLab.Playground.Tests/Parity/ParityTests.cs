namespace ActorLab.Tests.Playground.Parity;

/// <summary>A program prints in the tab what it prints on real threads, also if it is wrong, or the tab stops at its line.</summary>
[Trait("Tier", "CI")]
public sealed class ParityTests(PageProcess page) : IClassFixture<PageProcess>
{
    private const int Seconds = 120;

    public static TheoryData<string> Names => [.. ParityProgram.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_tab_prints_what_the_program_says(string name)
    {
        var program = ParityProgram.All[name];

        var outcome = await page.Play(TabRun.Of(program.Files, Seconds));

        var stops = program.Comments("stops").ToList();
        var expected = stops.Count == 0 ? program.Prints : program.Prints.Take(outcome.Printed.Length);
        Assert.True(expected.SequenceEqual(outcome.Printed), outcome.Shown);
        Assert.All(stops.Concat(program.Comments("shows")), text => Assert.True(outcome.Shown.Contains(text), outcome.Shown));
    }

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "Weekly")]
    public async Task Real_threads_print_what_the_program_says(string name) =>
        Assert.Equal(ParityProgram.All[name].Prints, await RealRun.Of(ParityProgram.All[name].Files));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task The_simulated_machine_prints_what_each_program_says()
    {
        var differences = await SimulatedRun.DifferencesOf([.. ParityProgram.All.Values]);

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    [Theory]
    [InlineData(1)]
    public async Task Generated_actors_print_the_same_in_the_tab_and_on_real_threads(int seed)
    {
        var files = ParityProgram.FilesOf(new ActorGenerator(seed).Program(actors: 40));

        var outcome = await page.Play(TabRun.Of(files, Seconds));

        Assert.Equal(await RealRun.Of(files), outcome.Printed);
        Assert.Equal("done", outcome.Printed[^1]);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [Trait("Tier", "Weekly")]
    public Task More_generated_actors_print_the_same(int seed) => Generated_actors_print_the_same_in_the_tab_and_on_real_threads(seed);

    [Fact]
    public async Task A_busy_program_takes_a_typed_line_and_its_link_gives_the_line_at_the_same_message()
    {
        var files = ParityProgram.FilesOf("""
            var a = Start().ActorOf<A>();
            await Task.Delay(TimeSpan.FromSeconds(0.95) - (DateTime.UtcNow - DateTime.UnixEpoch));
            a.Tell(0);
            await Hear(a, Console.ReadLine());
            class A : ReceiveActor
            {
                int count;
                public A() { Receive<int>(m => Self.Tell(count = m + 1)); Receive<string>(_ => Sender.Tell(count)); }
            }
            """);
        var run = TabRun.Of(files, 2, new TypedLine(1, "program input now"));

        var first = await page.Play(run);

        Assert.InRange(int.Parse(Assert.Single(first.Printed), System.Globalization.CultureInfo.InvariantCulture), 50_000, 200_000);
        Assert.Equal(first.Printed, (await page.Play(run with { IsFromLink = true })).Printed);
    }

    [Fact]
    public async Task A_process_cannot_read_a_class_that_only_its_peer_has()
    {
        var files = TwoProcesses(shared: "", clientOnly: "public record Hello(string Name);");

        var outcome = await page.Play(TabRun.Of(files, 20));

        Assert.Equal(["no answer"], outcome.Printed);
        Assert.Contains("the assembly Client, which this process lacks", outcome.Shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_process_reads_a_class_of_a_project_that_it_refers_to_and_never_uses()
    {
        var files = TwoProcesses(shared: "public record Hello(string Name);", clientOnly: "");

        Assert.Equal(["got Hello"], (await page.Play(TabRun.Of(files, 20))).Printed);
    }

    [Fact]
    public async Task Nodes_without_seed_nodes_form_no_cluster_until_the_reader_joins_them()
    {
        var files = ParityProgram.FilesOf("""
            var system = Start("akka.actor.provider = cluster");
            Akka.Cluster.Cluster.Get(system).RegisterOnMemberUp(() => Say("up"));
            await system.WhenTerminated;
            """);

        var alone = await page.Play(TabRun.Of(files, 30));
        var joined = await page.Play(TabRun.Of(files, 30, new TypedLine(10, "program join")));

        Assert.Empty(alone.Printed);
        Assert.Contains("names no seed nodes", alone.Shown, StringComparison.Ordinal);
        Assert.Equal(["up", "up", "up"], joined.Printed);
        Assert.DoesNotContain("names no seed nodes", joined.Shown, StringComparison.Ordinal);
    }

    private static Dictionary<string, string> TwoProcesses(string shared, string clientOnly)
    {
        const string Program = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><OutputType>Exe</OutputType><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><ProjectReference Include="../Shared/Shared.csproj" /></ItemGroup>
            </Project>
            """;
        const string Remoting = "akka.actor.provider = remote, akka.remote.dot-netty.tcp { hostname = localhost, port = ";
        return new()
        {
            ["Shared/Shared.csproj"] = """<Project Sdk="Microsoft.NET.Sdk" />""",
            ["Shared/Messages.cs"] = shared,
            ["Server/Server.csproj"] = Program,
            ["Server/Program.cs"] = $$"""
                using Akka.Actor;
                var system = ActorSystem.Create("server", "{{Remoting}}8081 }");
                system.ActorOf<Desk>("desk");
                await system.WhenTerminated;
                class Desk : ReceiveActor { public Desk() => ReceiveAny(message => Sender.Tell($"got {message.GetType().Name}")); }
                """,
            ["Client/Client.csproj"] = Program,
            ["Client/Program.cs"] = $$"""
                using Akka.Actor;
                var system = ActorSystem.Create("client", "{{Remoting}}0 }");
                var desk = system.ActorSelection("akka.tcp://server@localhost:8081/user/desk");
                try { Console.WriteLine(await desk.Ask(new Hello("Ada"), TimeSpan.FromSeconds(8))); }
                catch (AskTimeoutException) { Console.WriteLine("no answer"); }
                {{clientOnly}}
                """,
        };
    }
}
