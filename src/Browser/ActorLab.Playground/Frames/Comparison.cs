using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>What differs between two branches: their steps after they part, and the values in which they end.</summary>
internal static class Comparison
{
    private const int MaxSteps = 40;
    private const int MaxDifferences = 100;
    private const int MaxText = 200;

    public static JsonObject Of(Run run, Moment one, Moment other)
    {
        var paths = new[] { one.Path(), other.Path() };
        var shared = paths[0].Zip(paths[1]).TakeWhile(pair => pair.First == pair.Second).Count();
        var differences = DifferencesOf(run.Subject, one.Scene, other.Scene).ToList();
        return new JsonObject
        {
            ["fork"] = SceneFrames.NameOf(run, paths[0][shared - 1]),
            ["sides"] = paths.ToJson(path => SideOf(run, path, shared)),
            ["differences"] = differences.Take(MaxDifferences).ToJson(difference =>
                new[] { difference.Path, difference.Before, difference.After }.ToJson(text => SafeText.Shorten(text, MaxText))),
            ["moreDifferences"] = Math.Max(0, differences.Count - MaxDifferences),
        };
    }

    private static JsonObject SideOf(Run run, List<Moment> path, int shared)
    {
        var turns = path.Skip(shared).SelectMany(moment => moment.Scene.Told.Value).Take(MaxSteps + 1).ToList();
        return new JsonObject
        {
            ["title"] = RunFrames.TitleOf(run, path[^1]),
            ["turns"] = turns.Take(MaxSteps).ToJson(turn => JsonNode.Parse(FrameJson.Of(SceneFrames.Bounded(turn)))),
            ["hasMore"] = turns.Count > MaxSteps,
        };
    }

    private static IEnumerable<Difference> DifferencesOf(Subject subject, Scene one, Scene other)
    {
        var lives = subject.Nodes.Select(node => new Difference($"{node}", LifeOf(node, one), LifeOf(node, other)));
        var variables = one.Variables.Zip(other.Variables, (left, right) => new Difference(left.Name, left.Value, right.Value));
        var fields = from pair in one.States.Zip(other.States)
                     from field in Canonical.Changes(pair.First.State, pair.Second.State)
                     select field with { Path = $"{pair.First.Address} {field.Path}" };
        Difference[] network = [new("cut links", CutsOf(one), CutsOf(other)), new("under way", FlightsOf(one), FlightsOf(other))];
        return lives.Concat(variables).Concat(fields).Concat(network).Where(difference => difference.Before != difference.After);
    }

    private static string LifeOf(NodeId node, Scene scene) =>
        scene.Down.Contains(node) ? "down" : scene.Paused.Contains(node) ? "paused" : "up";

    private static string CutsOf(Scene scene) => ListOf(scene.Cuts.Select(link => link.ToString()));

    private static string FlightsOf(Scene scene) =>
        ListOf(scene.Flights.Select(flight => $"{MessageNames.Of(flight.Message)} {flight.From.Node}>{flight.To.Node}"));

    private static string ListOf(IEnumerable<string> items) =>
        string.Join(", ", items.Order(StringComparer.Ordinal).DefaultIfEmpty("none"));
}
