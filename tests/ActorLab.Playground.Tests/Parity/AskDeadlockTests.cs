namespace ActorLab.Tests.Playground.Parity;

[Trait("Tier", "CI")]
public sealed class AskDeadlockTests(PageProcess page) : IClassFixture<PageProcess>
{
    private const string Blocks = "Receive<IActorRef>(other => _ = other.Ask(1).Result); Receive<int>(n => Sender.Tell(n));";

    [Theory]
    [InlineData(Blocks, "ann.Tell(bob); bob.Tell(ann);", "ann waits for bob to answer “1”; bob waits for ann to answer “1”.")]
    [InlineData(Blocks, "ann.Tell(ann);", "ann waits for ann to answer “1”.")]
    [InlineData(
        "ReceiveAsync<IActorRef>(other => other.Ask(Tuple.Create(Self))); ReceiveAsync<Tuple<IActorRef>>(from => from.Item1.Ask(1));",
        "ann.Tell(bob);",
        "; bob waits for ann to answer “1”.")]
    public async Task Actors_that_wait_for_each_others_answers_are_named(string handlers, string start, string circle)
    {
        var shown = await Play(handlers, start);

        Assert.Matches("No Deadlock: Undecided. This is a deadlock, unless .*: ann waits for ", shown);
        Assert.Contains(circle, shown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ReceiveAsync<IActorRef>(other => other.Ask(1)); ReceiveAsync<int>(_ => Task.Delay(60_000));", "ann.Tell(bob);")]
    [InlineData("Receive<IActorRef>(other => other.Ask(1).PipeTo(Self)); Receive<int>(_ => { });", "ann.Tell(bob); bob.Tell(ann);")]
    public async Task A_slow_answer_and_piped_questions_are_no_deadlock(string handlers, string start) =>
        Assert.DoesNotContain("No Deadlock", await Play(handlers, start), StringComparison.Ordinal);

    /// <summary>The delay is in virtual time. Ann answers after it, so the circle is none.</summary>
    [Fact]
    public async Task A_piped_question_beside_a_long_await_is_not_broken()
    {
        var shown = await Play(
            "ReceiveAsync<IActorRef>(other => { other.Ask(Tuple.Create(Self)).PipeTo(Self); return Task.Delay(20_000); });"
            + "ReceiveAsync<Tuple<IActorRef>>(from => from.Item1.Ask(1)); Receive<int>(n => Sender.Tell(n));",
            "ann.Tell(bob);");

        Assert.DoesNotContain("Violated", shown, StringComparison.Ordinal);
    }

    private async Task<string> Play(string handlers, string start)
    {
        var source = $$"""
            using Akka.Actor;
            var system = ActorSystem.Create("test");
            IActorRef ann = system.ActorOf<Peer>("ann"), bob = system.ActorOf<Peer>("bob");
            {{start}}
            await system.WhenTerminated;
            class Peer : ReceiveActor { public Peer() { {{handlers}} } }
            """;
        return (await page.Play(TabRun.Of(new() { ["Program.cs"] = source }, 15))).Shown;
    }
}
