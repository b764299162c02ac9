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
    /// <param name="details">Further values, which the reader sees on request.</param>
    public static JsonObject Of(string fork, ComparedSide[] sides, IEnumerable<Difference> values, IEnumerable<Difference> details) => new()
    {
        ["fork"] = fork,
        ["sides"] = sides.ToJson(ToJson),
        ["differences"] = RowsOf(values),
        ["details"] = RowsOf(details),
    };

    internal static JsonObject Of(Run run, Moment one, Moment other)
    {
        var paths = new[] { one.Path(), other.Path() };
        var shared = paths[0].Zip(paths[1]).TakeWhile(pair => pair.First == pair.Second).Count();
        var sides = Array.ConvertAll(paths, path => new ComparedSide(
            RunFrames.TitleOf(run, path[^1]),
            path.Skip(shared).SelectMany(moment => moment.Scene.Told.Value)
                .Select(turn => JsonNode.Parse(FrameJson.Of(SceneFrames.Bounded(turn))))));
        var fork = SceneFrames.NameOf(run, paths[0][shared - 1]);
        return Of(fork, sides, MainValuesOf(run.Subject, one.Scene, other.Scene), DetailsOf(one.Scene, other.Scene));
    }

    private static JsonArray RowsOf(IEnumerable<Difference> values)
    {
        var rows = values.Where(value => value.Before != value.After).Select(value => new[] { value.Path, value.Before, value.After })
            .ToList();
        if (rows.Count > MaxDifferences)
        {
            rows = [.. rows.Take(MaxDifferences), [$"and {rows.Count - MaxDifferences} more", "", ""]];
        }

        return rows.ToJson(row => row.ToJson(text => SafeText.Shorten(text, MaxText)));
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

    /// <summary>The verdicts, the faults in force, and what the stage shows of each actor.</summary>
    private static IEnumerable<Difference> MainValuesOf(Subject subject, Scene one, Scene other) =>
    [
        .. one.Findings.Value.Concat(other.Findings.Value).Select(finding => finding.Name).Distinct()
            .Select(name => new Difference(name, VerdictOn(name, one), VerdictOn(name, other))),
        .. subject.Nodes.Select(node => new Difference($"{node}", LifeOf(node, one), LifeOf(node, other))),
        new("cut links", CutsOf(one), CutsOf(other)),
        .. one.Variables.Zip(other.Variables, (left, right) => new Difference(left.Name, left.Value, right.Value)),
        .. one.States.Zip(other.States, (left, right) => new Difference($"{left.Address}", CardOf(subject, left), CardOf(subject, right))),
    ];

    private static IEnumerable<Difference> DetailsOf(Scene one, Scene other) =>
    [
        new("under way", FlightsOf(one), FlightsOf(other)),
        .. from pair in one.States.Zip(other.States)
           from field in Canonical.Changes(pair.First.State, pair.Second.State)
           select field with { Path = $"{pair.First.Address} {field.Path}" },
    ];

    private static string VerdictOn(string property, Scene scene) =>
        scene.Findings.Value.FirstOrDefault(finding => finding.Name == property)?.ToFrame().Verdict ?? "none";

    private static string CardOf(Subject subject, RoleState role)
    {
        var state = ReliableLinks.RoleState(role.State);
        var actor = Staging.ActorOf(subject.Scenario!.Illustration, subject.Form.Live, role.Address.Role, state, tally: null);
        return string.Join(", ", actor.Fields.Select(field => $"{field.Name} {field.Text}".Trim()).Prepend(actor.Status).OfType<string>());
    }

    private static string LifeOf(NodeId node, Scene scene) =>
        scene.Down.Contains(node) ? "down" : scene.Paused.Contains(node) ? "paused" : "up";

    private static string CutsOf(Scene scene) => ListOf(scene.Cuts.Select(link => link.ToString()));

    private static string FlightsOf(Scene scene) =>
        ListOf(scene.Flights.Select(flight => $"{MessageNames.Of(flight.Message)} {flight.From.Node}>{flight.To.Node}"));

    private static string ListOf(IEnumerable<string> items) =>
        string.Join(", ", items.Order(StringComparer.Ordinal).DefaultIfEmpty("none"));
}
