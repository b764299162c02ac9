using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Spanner;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Tests.Spanner;

public sealed class PropertyTests
{
    [Theory]
    [InlineData("case=1", "Money Is Conserved, External Consistency, Votes Are Replicated")]
    [InlineData("case=1 ranges=1 spares=1", "Money Is Conserved, External Consistency")]
    [InlineData("case=2", "External Consistency")]
    [InlineData("case=3 ticks=6", "External Consistency, Votes Are Replicated")]
    [InlineData("case=4 spares=1", "External Consistency")]
    public void The_checker_judges_only_what_its_case_can_break_and_the_simulator_judges_the_rest(string values, string judged)
    {
        var arguments = new ScenarioArguments(SpannerScenario.Name, SpannerScenario.Family.Parameters, ScenarioArguments.Read(values));
        var own = SpannerScenario.Family.Build(arguments).Properties;
        Assert.Equal(judged, string.Join(", ", own.OfType<Property.Always>().Select(property => property.Name)));

        var all = own.AddRange(SpannerScenario.Family.Promises(arguments));
        Assert.Equal(SpannerProperties.All.Count, all.OfType<Property.Always>().Count());
        Assert.Distinct(all.Select(property => property.Name));
    }

    [Theory]
    [InlineData(3, "add ticks=6.")]
    [InlineData(4, "add spares=1.")]
    public void A_case_that_could_not_take_place_is_refused(int number, string advice) => Assert.EndsWith(
        advice, Assert.Throws<FormatException>(() => SpannerScenario.Family.With(("case", number))).Message, StringComparison.Ordinal);

    [Fact]
    public void An_early_vote_is_found_although_a_replicated_one_follows_it_in_the_same_turn()
    {
        var (db, replica) = (new Database(), Address.Parse("n2/g2"));
        db.Begin("n5", "run", "add alice -10; add zoe 10");
        db.Until($"{replica}", tablet => !tablet.Range.Prepared.IsEmpty);
        var state = (ReplicaState)db.Simulation.World.StateAt(replica);
        var stored = state.Leader!.Tablet!.Replicated.Range.Prepared.Keys.Single();
        var early = stored with { Number = stored.Number + 1 };

        Assert.Equal(new SpannerProperties.Votes(1), After(stored));
        var votes = After(early, stored);
        Assert.Equal((2, $"n2 voted Yes to {early} for g2 before that was committed in its log"), (votes.Count, votes.Early));

        SpannerProperties.Votes After(params TransactionId[] voted)
        {
            var coordinator = Address.Parse("n1/g1");
            var mails = voted.Select(id => new SpannerMessage.Mail(replica, coordinator, new TxMessage.Voted(id, 0, default!), default!));
            return new SpannerProperties.Votes().After(new Happening(
                replica, new Input.Boot(state.Disk), state, state, [.. mails.Select(mail => new Effect.Send(coordinator, mail))]));
        }
    }
}
