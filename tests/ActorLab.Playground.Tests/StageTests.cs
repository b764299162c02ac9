using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

public sealed class StageTests
{
    [Theory]
    [MemberData(nameof(CaptionTests.Families), MemberType = typeof(CaptionTests))]
    [Trait("Tier", "CI")]
    public void Every_actor_has_a_card_without_records_or_exceptions(string name)
    {
        var page = Page.Watch(name);
        var placed = Page.Algorithms.Family(name).With().Placements.Select(placement => $"{placement.Address}");
        for (var step = 0; step < 40; step++)
        {
            var cards = CardsOf(page.Do("step"));
            Assert.Equal(placed.Order(), cards.Keys.Order());
            Assert.All(cards.Values, card => Assert.DoesNotMatch(@"[A-Z]\w* \{| threw ", card));
        }
    }

    [Fact]
    public void The_outlined_acceptors_are_those_whose_cards_have_the_vote()
    {
        var page = Page.Watch("paxos", """{"values": {"proposers": 1}}""")
            .Until(shown => GroupsOf(shown).Any(group => group!.Text("label") == "a majority accepted v1"));

        var voters = CardsOf(page).Where(card => card.Value == "promised 1.n1; accepted v1 in 1.n1").Select(card => card.Key);
        Assert.Equal(voters, Assert.Single(GroupsOf(page))!["members"].Texts("members"));
        Assert.InRange(voters.Count(), 2, 3);
    }

    [Theory]
    [InlineData("raft", "a majority voted for n1", 2, "term 1; voted n1")]
    [InlineData("multi-paxos", "a majority promised", 2, @"promised 1\.n")]
    [InlineData("multi-paxos", "a majority accepted slot", 2, "votes [1-9]")]
    [InlineData("quorum", "last write quorum", 2, @"1\.n1")]
    [InlineData("quorum", "last read quorum", 2, "")]
    [InlineData("maekawa", "locked for", 1, "")]
    [InlineData("pbft", "3 of 4 prepared #1", 3, "view 0")]
    public void A_quorum_is_outlined_around_its_members(string name, string label, int size, string card)
    {
        var page = Page.Watch(name).Until(shown => GroupsOf(shown).Any(HasLabel));

        var members = GroupsOf(page).First(HasLabel)!["members"].Texts("members");
        Assert.Equal(size, members.Count);
        Assert.All(members, member => Assert.Matches(card, CardsOf(page)[member]));

        bool HasLabel(JsonNode? group) => group!.Text("label").StartsWith(label, StringComparison.Ordinal);
    }

    [Fact]
    public void An_event_names_its_moment_and_stays_when_the_reader_goes_back()
    {
        var page = Page.Watch("raft").Do("step").Type("node kill n2");
        var at = page.Play.Count("at");

        var crash = Assert.Single(page.Do("go", ("to", 0)).Frame.List("events"))!;

        Assert.Equal(("n2 crashes", at), (crash.Text("text"), crash.Count("at")));
    }

    [Fact]
    public void A_users_role_shows_its_first_fields_and_a_card_that_throws_says_so()
    {
        var state = new Kettle(1, 2, 3, 4);
        var faulty = new Illustration { Card = _ => throw new FormatException() };

        Assert.Equal(["litres", "degrees", "boils"], Staging.ActorOf(new(), new(), "kettle", state, null).Fields.Select(one => one.Name));
        Assert.Equal("its card threw FormatException", Assert.Single(Staging.ActorOf(faulty, new(), "kettle", state, null).Fields).Text);
    }

    [Fact]
    public void Only_Rafts_leader_is_filled_and_crowned_and_its_log_has_the_value()
    {
        var page = FirstRun("raft").Until(shown => shown.Scenario.ToJsonString().Contains("Ann\\nterm 1", StringComparison.Ordinal));

        var servers = ActorsOf(page).Where(actor => actor.Text("role") == "server").ToList();
        Assert.All(servers, server => Assert.Equal("term 1", server["face"]!.Text("text")));
        var leader = Assert.Single(servers, server => !server["face"]!.Flag("isHollow"));
        Assert.Equal("leader", leader.Text("status"));
        Assert.Same(leader, Assert.Single(servers, server => server.Flag("isLeader")));
    }

    [Fact]
    public void Paxos_ends_with_two_majorities_that_share_one_acceptor()
    {
        var page = FirstRun("paxos").Until(shown => GroupsOf(shown).Any(group => group!.Text("label") == "the first majority, for blue"));

        var members = GroupsOf(page).Select(group => string.Join(' ', group!["members"].Texts("members")));
        Assert.Equal(["n2/acceptor n3/acceptor", "n1/acceptor n2/acceptor"], members);
    }

    [Fact]
    public void The_generals_orders_stay_as_arrows_and_only_a_traitors_are_lies()
    {
        var page = FirstRun("generals").Until(shown => shown.Scenario["stage"]!["arrows"]?.AsArray().Count == 9);

        var lies = page.Scenario["stage"]!.List("arrows").Where(arrow => arrow!.Text("ink") == "bad");
        var traitor = Assert.Single(page.Scenario.List("parts"), part => part!.Flag("isTraitor"))!.Text("node");
        Assert.Equal([(traitor, "lie: retreat")], lies.Select(lie => (lie!.Text("from"), lie!.Text("label"))));
    }

    [Fact]
    public void A_users_face_and_arrows_are_bounded_and_arrows_that_throw_are_left_out()
    {
        var run = new RunSoFar([], default, []);
        var stage = new StageFrame("Ring", [], []);
        var wordy = new Illustration
        {
            Card = _ => new() { Face = new string('x', 1000) },
            Arrows = _ => Enumerable.Repeat(new Arrow("n1", "n2", "hello"), 1000),
        };

        Assert.InRange(Staging.ActorOf(wordy, new(), "kettle", new Kettle(1, 2, 3, 4), null).Face!.Text.Length, 1, 30);
        Assert.Equal(16, Staging.At(stage, wordy, run).Arrows!.Length);
        Assert.Null(Staging.At(stage, new() { Arrows = _ => throw new FormatException() }, run).Arrows);
    }

    [Fact]
    public void Both_outcomes_are_open_until_the_arbiter_takes_a_vote_and_then_only_its_value()
    {
        var page = FirstRun("first-come");
        Assert.Equal(["0 possible", "1 possible"], OutcomesOf(page));

        page.Until(shown => !ActorsOf(shown).First()["face"]!.Flag("isHollow"));
        Assert.Equal("1", ActorsOf(page).First()["face"]!.Text("text"));
        Assert.Equal(["0 ruledOut", "1 decided"], OutcomesOf(page));
        Assert.Equal(["0 ruledOut", "1 decided"], OutcomesOf(page.Do("go", ("to", int.MaxValue))));
    }

    [Fact]
    public void No_outcome_is_called_possible_that_needs_a_lost_vote()
    {
        var page = FirstRun("first-come").Do("go", ("to", 0)).Type("partition isolate n1");

        page.Until(shown => shown.Play["nextDue"] is null);

        Assert.Equal(["0 notRuledOut", "1 notRuledOut"], OutcomesOf(page));
    }

    [Fact]
    public void The_last_outcome_is_not_called_possible_once_its_only_vote_is_lost()
    {
        var page = FirstRun("first-come").Do("go", ("to", 0)).Type("node kill n3").Type("node start n3").Type("partition isolate n2");

        page.Until(shown => shown.Play["nextDue"] is null).Type("partition heal");

        Assert.Equal(["0 notRuledOut", "1 ruledOut"], OutcomesOf(page));
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("n2")]
    [InlineData("n3")]
    public void What_is_ruled_out_while_a_node_is_down_is_not_decided_after_its_restart(string node)
    {
        var judged = 0;
        var timings = from before in Enumerable.Range(0, 6) from down in Enumerable.Range(0, 4) select (before, down);
        foreach (var (stepsBefore, stepsDown) in timings)
        {
            var page = StepsOn(Page.Watch("first-come"), stepsBefore).Type($"node kill {node}");
            var ruledOut = OutcomesOf(page).Where(outcome => outcome.EndsWith("ruledOut", StringComparison.Ordinal)).ToList();

            StepsOn(StepsOn(page, stepsDown).Type($"node start {node}"), 20);

            var decided = ActorsOf(page).Select(actor => actor["face"]!).Where(face => !face.Flag("isHollow"));
            Assert.All(decided, face => Assert.DoesNotContain($"{face.Text("text")} ruledOut", ruledOut));
            judged += ruledOut.Count;
        }

        Assert.NotEqual(0, judged);

        static Page StepsOn(Page page, int count) => Enumerable.Range(0, count).Aggregate(page, (shown, _) => shown.Do("step"));
    }

    [Fact]
    public void Spanners_transaction_spans_two_ranges_and_waits_before_it_commits()
    {
        var page = FirstRun("spanner").Until(shown => HasFace(shown, "commit wait"));

        var arrow = Assert.Single(page.Scenario["stage"]!.List("arrows"))!;
        Assert.NotEqual(arrow.Text("from").Split('/')[1], arrow.Text("to").Split('/')[1]);
        Assert.False(HasFace(page, "Commit"));
        Assert.False(HasFace(page.Until(shown => HasFace(shown, "Commit")), "commit wait"));
    }

    [Fact]
    public void A_queue_shows_its_first_items_and_its_length()
    {
        var busy = new Illustration { Card = _ => new() { Queue = [.. Enumerable.Range(1, 100).Select(number => new Box($"{number}"))] } };

        var queue = Staging.ActorOf(busy, new(), "kettle", new Kettle(1, 2, 3, 4), null).Queue!;

        Assert.Equal(["1", "2", "3"], queue.Items.Select(item => item.Text));
        Assert.Equal(100, queue.Length);
    }

    private static bool HasFace(Page page, string text) => ActorsOf(page).Any(actor => actor["face"]?.Text("text") == text);

    private static IEnumerable<string> OutcomesOf(Page page) =>
        page.Scenario["stage"]!.List("outcomes").Select(outcome => $"{outcome!.Text("value")} {outcome!.Text("standing")}");

    private static Page FirstRun(string scenario) => new Page().Do("open", ("saved", BuiltSite.FirstRunOf(scenario)));

    private static IEnumerable<JsonNode> ActorsOf(Page page) => page.Scenario.List("parts").SelectMany(part => part!.List("actors"))!;

    private static JsonArray GroupsOf(Page page) => page.Scenario["stage"]!.List("groups");

    private static Dictionary<string, string> CardsOf(Page page) => (
        from part in page.Scenario.List("parts")
        from actor in part!.List("actors")
        let fields = actor!.List("fields").Select(field => $"{field!["name"]} {field["text"]}")
        select ($"{part!["node"]}/{actor!["role"]}", string.Join("; ", fields))).ToDictionary();

    private sealed record Kettle(int Litres, int Degrees, int Boils, int Years);
}
