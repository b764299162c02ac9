using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <param name="Title">Of a branch.</param>
/// <param name="Turns">Its steps after the fork, each with a sentence in <c>what</c>.</param>
public sealed record ComparedSide(string Title, IEnumerable<JsonNode?> Turns);

/// <summary>What differs between two branches: their steps after they part, and the values in which they end.</summary>
public static class Comparison
{
    private const int MaxSteps = 40;
    private const int MaxDifferences = 100;
    private const int MaxText = 200;

    /// <param name="fork">The name of the last moment that they share.</param>
    /// <param name="sides">The two branches.</param>
    /// <param name="values">At their ends. Those that are equal are left out.</param>
    public static JsonObject Of(string fork, ComparedSide[] sides, IEnumerable<Difference> values)
    {
        var differences = values.Where(value => value.Before != value.After).ToList();
        return new JsonObject
        {
            ["fork"] = fork,
            ["sides"] = sides.ToJson(ToJson),
            ["differences"] = differences.Take(MaxDifferences).ToJson(difference =>
                new[] { difference.Path, difference.Before, difference.After }.ToJson(text => SafeText.Shorten(text, MaxText))),
            ["moreDifferences"] = Math.Max(0, differences.Count - MaxDifferences),
        };
    }

    internal static JsonObject Of(Run run, Moment one, Moment other)
    {
        var paths = new[] { one.Path(), other.Path() };
        var shared = paths[0].Zip(paths[1]).TakeWhile(pair => pair.First == pair.Second).Count();
        var sides = Array.ConvertAll(paths, path => new ComparedSide(
            RunFrames.TitleOf(run, path[^1]),
            path.Skip(shared).SelectMany(moment => moment.Scene.Told.Value)
                .Select(turn => JsonNode.Parse(FrameJson.Of(SceneFrames.Bounded(turn))))));
        return Of(SceneFrames.NameOf(run, paths[0][shared - 1]), sides, ValuesOf(run.Subject, one.Scene, other.Scene));
    }

    private static JsonObject ToJson(ComparedSide side)
    {
        var turns = side.Turns.Take(MaxSteps + 1).ToList();
        return new JsonObject
        {
            ["title"] = side.Title,
            ["turns"] = turns.Take(MaxSteps).ToJson(turn => turn),
            ["hasMore"] = turns.Count > MaxSteps,
        };
    }

    private static IEnumerable<Difference> ValuesOf(Subject subject, Scene one, Scene other)
    {
        var lives = subject.Nodes.Select(node => new Difference($"{node}", LifeOf(node, one), LifeOf(node, other)));
        var variables = one.Variables.Zip(other.Variables, (left, right) => new Difference(left.Name, left.Value, right.Value));
        var fields = from pair in one.States.Zip(other.States)
                     from field in Canonical.Changes(pair.First.State, pair.Second.State)
                     select field with { Path = $"{pair.First.Address} {field.Path}" };
        Difference[] network = [new("cut links", CutsOf(one), CutsOf(other)), new("under way", FlightsOf(one), FlightsOf(other))];
        return lives.Concat(variables).Concat(fields).Concat(network);
    }

    private static string LifeOf(NodeId node, Scene scene) =>
        scene.Down.Contains(node) ? "down" : scene.Paused.Contains(node) ? "paused" : "up";

    private static string CutsOf(Scene scene) => ListOf(scene.Cuts.Select(link => link.ToString()));

    private static string FlightsOf(Scene scene) =>
        ListOf(scene.Flights.Select(flight => $"{MessageNames.Of(flight.Message)} {flight.From.Node}>{flight.To.Node}"));

    private static string ListOf(IEnumerable<string> items) =>
        string.Join(", ", items.Order(StringComparer.Ordinal).DefaultIfEmpty("none"));
}
