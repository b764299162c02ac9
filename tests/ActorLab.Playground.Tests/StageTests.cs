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

    private static JsonArray GroupsOf(Page page) => page.Scenario["stage"]!.List("groups");

    private static Dictionary<string, string> CardsOf(Page page) => (
        from part in page.Scenario.List("parts")
        from actor in part!.List("actors")
        let fields = actor!.List("fields").Select(field => $"{field!["name"]} {field["text"]}")
        select ($"{part!["node"]}/{actor!["role"]}", string.Join("; ", fields))).ToDictionary();

    private sealed record Kettle(int Litres, int Degrees, int Boils, int Years);
}
