using ActorLab.Algorithms.PingPong;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Core;

/// <summary>What a user's algorithm is told whose names are taken.</summary>
public sealed class AlgorithmNamesTests
{
    private const string Theirs = "ActorLab.Algorithms.PingPong.PingPongScenario";
    private const string Mine = "ActorLab.Tests.Core.AlgorithmNamesTests";

    private static readonly ScenarioFamily Family = new("tennis", "Another game.", [], _ => PingPongScenario.Of(5, new Network()));

    [Fact]
    public void Those_that_ship_have_names_of_their_own() => Assert.Null(AlgorithmNames.WhyNot(Classics.All, AlgorithmIndex.Reserved));

    [Fact]
    public void Two_algorithms_with_one_name_are_refused_with_both_types() => Assert.Equal(
        $"Two algorithms are called \"ping-pong\": {Theirs} has one, and {Mine} another. Rename one of them.",
        AlgorithmNames.WhyNot([PingPongAlgorithm.Value, new Algorithm("ping-pong", "") { Families = [Family] }]));

    [Theory]
    [InlineData("ping-pong", Theirs)]
    [InlineData("peterson", "ActorLab.Models.Peterson")]
    public void So_are_two_scenarios(string name, string theirs)
    {
        var sentence = AlgorithmNames.WhyNot(
            [PingPongAlgorithm.Value, new Algorithm("tennis", "") { Families = [Family with { Name = name }] }], AlgorithmIndex.Reserved)!;
        Assert.StartsWith($"Two scenarios are called \"{name}\": ", sentence, StringComparison.Ordinal);
        Assert.Contains(theirs, sentence, StringComparison.Ordinal);
        Assert.Contains(Mine, sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void And_two_mutants() => Assert.Contains(
        "Two mutants are called \"tennis:cheats\": ActorLab.Tests.Core.AlgorithmNamesTests+Cheats has one",
        AlgorithmNames.WhyNot([new Algorithm("tennis", "") { Families = [Family], Mutants = [Mutant(), Mutant()] }]), StringComparison.Ordinal);

    private static Mutant Mutant() => ActorLab.Core.Mutant.Of<Cheats>(Family, "", [], Family.Build);

    private sealed class Cheats;
}
