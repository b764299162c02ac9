using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground;

/// <summary>The puzzles that the topics put forward.</summary>
public sealed class FeaturedPuzzleTests
{
    private readonly JsonNode _gallery = BuiltSite.Gallery();

    [Fact]
    public void Every_topic_with_mutants_has_up_to_three_that_can_be_steered()
    {
        var topics = _gallery.List("chapters").SelectMany(chapter => chapter!.List("topics"))
            .Where(topic => AlgorithmOf(topic!.Text("opens"))?.List("puzzles").Count > 0).Select(topic => topic!.Text("name"));
        var steered = Page.Algorithms.Mutants.Where(mutant => mutant.Check is not null).Select(mutant => mutant.Family.Name).ToList();

        Assert.Equal(topics, _gallery.Object("featured").Select(topic => topic.Key));
        Assert.All(_gallery.Object("featured"), topic =>
        {
            Assert.InRange(topic.Value!.AsObject().Count, 1, 3);
            Assert.Empty(topic.Value.AsObject().Select(puzzle => puzzle.Key).Except(steered));
        });
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void Each_is_a_level_whose_solution_is_no_shorter_than_the_one_before() => Assert.All(_gallery.Object("featured"), topic =>
    {
        var lengths = topic.Value!.AsObject().Select(puzzle => SolutionOf(puzzle.Key).Count).ToList();
        Assert.DoesNotContain(0, lengths);
        Assert.Equal(lengths.Order(), lengths);
    });

    private JsonArray SolutionOf(string mutant) => BuiltSite.Json($"levels/{AlgorithmOf(mutant.Split(':')[0])!["name"]}.json")
        .Object(mutant).Object("source").List("solution");

    private JsonNode? AlgorithmOf(string scenario) =>
        _gallery.List("algorithms").FirstOrDefault(algorithm => algorithm!["scenarios"].Texts("").Contains(scenario));
}
