using System.Reflection;
using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

public sealed class StageTests
{
    /// <summary>With <c>ACTORLAB_REWRITE=1</c>, it writes the file.</summary>
    [Fact]
    public void The_pages_types_are_those_of_the_records()
    {
        Type[] records =
            [typeof(StageFrame), typeof(GroupFrame), typeof(ActorFrame), typeof(FieldFrame), typeof(LiveTally), typeof(EventFrame)];
        var types = string.Concat(records.Select(TypedefOf));
        var text = $"// Generated from the C# records of the same names: see StageTests.\n\n{types}\nexport {{}};\n";
        var path = Path.Combine(Repository.Root, "src", "Web", "run", "frames.js");
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            File.WriteAllText(path, text);
        }

        Assert.Equal(text, File.ReadAllText(path), ignoreLineEndingDifferences: true);
    }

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

    private static string TypedefOf(Type record)
    {
        var fields = from property in record.GetProperties()
                     let isOptional = new NullabilityInfoContext().Create(property).ReadState == NullabilityState.Nullable
                     select $"{FrameJson.NameOf(property.Name)}{(isOptional ? "?" : "")}: {NameOf(property.PropertyType)}";
        return "/** @typedef {{" + string.Join(", ", fields) + "}} " + record.Name + " */\n";
    }

    private static string NameOf(Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.String => "string",
        TypeCode.Boolean => "boolean",
        TypeCode.Int32 => "number",
        _ => type.IsArray ? $"{NameOf(type.GetElementType()!)}[]" : type.Name,
    };

    private sealed record Kettle(int Litres, int Degrees, int Boils, int Years);
}
