using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>A puzzle for each mutant: the setting in which the checker catches it, and a shortest way to do so.</summary>
internal static class Puzzles
{
    /// <summary>A reader must not wait for minutes. A mutant that needs more worlds becomes a puzzle without a known solution.</summary>
    private const long MaxWorlds = 150_000;

    /// <summary>Raise it when this class writes something else.</summary>
    private const int Version = 3;

    /// <summary>A JSON array, the easiest first. They are solved again only if the algorithms or the checker have changed.</summary>
    public static byte[] Solved(AlgorithmSet algorithms, Algorithm algorithm, BuildCache cache) =>
        cache.Get($"puzzles-{algorithm.Name}", $"{algorithms.CheckerBuild}-{Version}", () =>
        {
            var puzzles = algorithm.Mutants.AsParallel().AsOrdered().Select(mutant => Of(algorithms, mutant)).ToList();
            return Encoding.UTF8.GetBytes(puzzles.OrderBy(Difficulty).ToJson(puzzle => puzzle).ToJsonString());
        });

    private static int Difficulty(JsonNode puzzle) => (puzzle["solution"] as JsonArray)?.Count ?? int.MaxValue;

    private static JsonObject Of(AlgorithmSet algorithms, Mutant mutant)
    {
        var name = mutant.Family.Name;
        var watched = new Setup(name, false, mutant.Simulate.Values.ToDictionary()) { Faults = SimulatorSetup.FaultsOfMutant };
        var puzzle = new JsonObject
        {
            ["name"] = name,
            ["goal"] = $"Break {mutant.Breaks[0]}. It takes a long run with faults.",
            ["property"] = mutant.Breaks[0],
            ["watched"] = watched.ToJson(),
        };
        if (mutant.Check is not { } setting)
        {
            return puzzle;
        }

        var steered = new Setup(name, true, setting.Values.ToDictionary()) { World = setting.World };
        var checker = CheckerSetup.Of(algorithms, steered);
        var result =
            checker.Target.Check(new CheckOptions { Threads = 1, MaxStates = MaxWorlds, Symmetry = setting.Symmetry, Recheck = 0 });
        puzzle["steered"] = steered.ToJson();
        puzzle["goal"] = GoalOf(mutant, result);
        puzzle["property"] = ViolatedIn(result)?.Name ?? mutant.Breaks[0];
        puzzle["solution"] = result.Counterexample is { } story ? checker.MovesOf(story).ToJson() : null;
        puzzle["loopsTo"] = result.Counterexample?.LoopsTo;
        puzzle["rule"] = mutant.GivesUp;
        puzzle["claim"] = ViolatedIn(result)?.Claim;
        return puzzle;
    }

    private static Property? ViolatedIn(CheckResult result) =>
        result.Verdicts.FirstOrDefault(verdict => verdict.Kind == VerdictKind.Violated)?.Property;

    private static string GoalOf(Mutant mutant, CheckResult result)
    {
        if (result.Counterexample is not { } story)
        {
            return $"Break {mutant.Breaks[0]}. It takes many steps.";
        }

        var broken = ViolatedIn(result)?.Name ?? "an assertion";
        var steps = Counted.Of(story.Steps.Count(step => !ReferenceEquals(step, StoryStep.Stutter)), "step");
        return story.LoopsTo is null
            ? $"Break {broken}. It can be done in {steps}."
            : $"Break {broken}, with a fair run that never ends. {steps} show one.";
    }
}
