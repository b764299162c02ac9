namespace ActorLab.Tests.Playground.Parity;

[Trait("Tier", "CI")]
public sealed class TestKitTests(PageProcess page) : IClassFixture<PageProcess>
{
    private const string Counter = """
        public class Counter : Akka.Actor.ReceiveActor
        {
            private int _total;
            public Counter() => Receive<int>(amount => Sender.Tell(_total += amount, Self));
        }
        """;

    [Theory]
    [InlineData("Xunit2", "using Xunit.Abstractions;")]
    [InlineData("Xunit", "")]
    public async Task Each_pasted_test_gets_its_result(string kit, string imports)
    {
        var source = $$"""
            using Akka.Actor; using Akka.TestKit.{{kit}}; {{imports}}
            public class Spec(ITestOutputHelper output) : TestKit("", output)
            {
                [Fact] public void Blocks() { Sys.ActorOf<Counter>().Tell(2); ExpectMsg(2); ExpectNoMsg(300); }
                [Fact] public async Task Awaits() { var p = CreateTestProbe(); ActorOf<Counter>().Tell(3, p); await p.ExpectMsgAsync(3); }
                [Fact] public void Wrong() { Sys.ActorOf<Counter>().Tell(2);
                    ExpectMsg(5); }
                [Fact] public async Task Silent() { Sys.ActorOf<Counter>("counter").Tell("two");
                    await ExpectMsgAsync<int>(); }
                [Fact(Skip = "Later")] public void Skipped() { }
                [Theory, InlineData(1, 1), InlineData(2, 3)] public void Rows(int sent, long total) => Assert.Equal(total, sent);
                public static TheoryData<string> Words => new() { "a" };
                [Theory, MemberData(nameof(Words))] public void Member(string word) => output.WriteLine("got {0}", word);
                [Fact] public void Filter() => EventFilter.Warning("careful").ExpectOne(() =>
                    Sys.Log.Log(Akka.Event.LogLevel.WarningLevel, null, "careful"));
                [Fact] public void AtOnce() { ActorOfAsTestActorRef<Counter>().Tell(4); Assert.True(HasMessages); }
            }
            {{Counter}}
            """;

        await Expect(new() { ["Program.cs"] = source },
            "Spec.Blocks: Holds", "Spec.Awaits: Holds", "Spec.Wrong: Violated. It has failed at line 7 of Program.cs.",
            "Spec.Silent: Violated. It has failed at line 9 of Program.cs.", "Meanwhile: String was not handled by /user/counter.",
            "Spec.Skipped: NotJudged", "Spec.Rows(1, 1): Holds", "Spec.Rows(2, 3): Violated", "got a", "Spec.Filter: Holds",
            "Spec.AtOnce: Holds", "The tests have ended: 6 passed, 3 failed, 1 did not run.");
    }

    [Theory]
    [InlineData("void Waits() { Tell(); ExpectMsg<int>(); }")]
    [InlineData("async Task Waits() { Tell(); await ExpectMsgAsync<int>(); }")]
    public Task A_failed_expectation_names_the_probe_that_got_its_message(string test) => Expect(
        new()
        {
            ["Program.cs"] = $$"""
                using Akka.Actor;
                public class Spec : Akka.TestKit.Xunit2.TestKit
                {
                    [Fact] public {{test}}
                    void Tell() => Sys.ActorOf<Counter>("counter").Tell(2, CreateTestProbe());
                }
                {{Counter}}
                """,
        },
        "Spec.Waits: Violated", "Meanwhile: counter sent “2” to the probe ");

    [Fact]
    public Task A_test_that_runs_out_of_time_fails_and_an_async_void_test_does_not_pass() => Expect(
        new()
        {
            ["Program.cs"] = """
                public class Spec : Akka.TestKit.Xunit2.TestKit
                {
                    [Fact] public void Waits() => AwaitCondition(() => false);
                    [Fact] public void Filters() => EventFilter.Error("never").ExpectOne(() => { });
                    [Fact] public async void Forgets() { await Task.Delay(10); Assert.True(false); }
                    [Fact(Timeout = 100)] public Task Dawdles() => Task.Delay(500);
                }
                """,
        },
        "Spec.Waits: Violated", "Spec.Filters: Violated", "Spec.Forgets: NotJudged", "Spec.Dawdles: Violated");

    [Fact]
    public Task A_test_moves_the_time_of_its_own_scheduler() => Expect(
        new()
        {
            ["Program.cs"] = """
                using Akka.Actor; using Akka.TestKit; using Akka.TestKit.Configs;
                public class Spec() : Akka.TestKit.Xunit2.TestKit(TestConfigs.TestSchedulerConfig)
                {
                    [Fact]
                    public void Advances()
                    {
                        Sys.Scheduler.ScheduleTellOnce(TimeSpan.FromSeconds(1), TestActor, "now", TestActor);
                        ExpectNoMsg(2000);
                        ((TestScheduler)Sys.Scheduler).Advance(TimeSpan.FromSeconds(1));
                        ExpectMsg("now");
                    }
                }
                """,
        },
        "1 passed.");

    [Fact]
    public Task The_kits_of_Hosting_Streams_and_Persistence_work() => Expect(
        new()
        {
            ["Program.cs"] = $$"""
                using Akka.Actor; using Akka.Hosting; using Akka.Persistence; using Akka.Persistence.TestKit;
                using Akka.Streams; using Akka.Streams.Dsl; using Akka.Streams.TestKit;
                public class Hosted : Akka.Hosting.TestKit.TestKit
                {
                    protected override void ConfigureAkka(AkkaConfigurationBuilder akka, IServiceProvider services) =>
                        akka.WithActors((system, registry) => registry.Register<Counter>(system.ActorOf<Counter>()));
                    [Fact] public void Counts() { ActorRegistry.Get<Counter>().Tell(2); ExpectMsg(2); }
                }
                public class Streamed : Akka.TestKit.Xunit.TestKit
                {
                    [Fact] public void Ends() =>
                        Source.Single(1).RunWith(this.SinkProbe<int>(), Sys.Materializer()).Request(1).ExpectNext(1).ExpectComplete();
                }
                public class Stored : Akka.Hosting.TestKit.PersistenceTestKit
                {
                    [Fact] public Task Stops() => WithJournalWrite(write => write.Fail(), () =>
                    {
                        var actor = Watch(Sys.ActorOf<Writer>());
                        actor.Tell(1);
                        ExpectTerminated(actor);
                    });
                }
                public class Writer : ReceivePersistentActor
                {
                    public override string PersistenceId => "writer";
                    public Writer() => CommandAny(message => Persist(message, _ => { }));
                }
                {{Counter}}
                """,
        },
        "3 passed.");

    [Fact]
    public async Task A_chosen_test_project_runs_without_the_program_that_it_tests()
    {
        var files = new Dictionary<string, string>
        {
            ["App/App.csproj"] = """
                <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><OutputType>Exe</OutputType></PropertyGroup></Project>
                """,
            ["App/Program.cs"] = $"""System.Console.WriteLine("the program"); {Counter}""",
            ["Tests/Tests.csproj"] = """
                <Project Sdk="Microsoft.NET.Sdk"><ItemGroup>
                  <PackageReference Include="xunit" Version="2.9.3" /><ProjectReference Include="../App/App.csproj" />
                </ItemGroup></Project>
                """,
            ["Tests/Spec.cs"] = """
                public class Shared : System.IDisposable { public int Uses; public void Dispose() => System.Console.WriteLine(Uses); }
                public class Spec(Shared shared) : Xunit.IClassFixture<Shared>
                {
                    [Xunit.Fact] public void First() => shared.Uses++;
                    [Xunit.Fact] public void Second() => shared.Uses += typeof(Counter).Name.Length;
                }
                """,
        };

        var usual = await page.Play(TabRun.Of(files, 10));
        files["Playground.slnLaunch"] = """[{ "Projects": [{ "Path": "Tests/Tests.csproj" }] }]""";
        var chosen = await page.Play(TabRun.Of(files, 10));

        Assert.Equal(["the program"], usual.Printed);
        Assert.Equal(["8"], chosen.Printed);
    }

    private async Task Expect(Dictionary<string, string> files, params string[] texts)
    {
        var outcome = await page.Play(TabRun.Of(files, 60));
        Assert.All(texts, text => Assert.True(outcome.Shown.Contains(text, StringComparison.Ordinal), $"{text}\n{outcome.Shown}"));
    }
}
