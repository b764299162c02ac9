using System.Text.Json.Nodes;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>The moment that is shown, as the frame that a running lab sends to the live page.</summary>
internal static class SceneFrame
{
    private const int MaxSteps = 30;
    private const int MaxMomentsTold = 200;
    private const int MaxFlights = 150;
    private const int MaxText = 400;

    public static JsonObject Of(Run run)
    {
        var scene = run.Now.Scene;
        var subject = run.Subject;
        var form = NodePart.FormFor(subject, scene);
        var turnsBack = TurnsBack(run.Now).Where(scene.Keeps);
        var soFar = new RunSoFar(scene.States.Select(role => (role.Address, role.State)), scene.Down, turnsBack.Reverse())
        {
            Cuts = scene.Cuts,
        };
        return new JsonObject
        {
            ["now"] = scene.Time,
            ["nodes"] = subject.Nodes.ToJson(node => new JsonObject
            {
                ["name"] = node.Name,
                ["life"] = scene.Down.Contains(node) ? "down" : scene.Paused.Contains(node) ? "paused" : "running",
            }),
            ["cuts"] = scene.Cuts.ToJson(link => $"{link.From}>{link.To}"),
            ["events"] = FrameJson.Of(RunEvents.Of(run)),
            ["rules"] = scene.Rules.ToJson(rule => new JsonObject { ["id"] = rule.Id, ["text"] = $"{rule}" }),
            ["scenarios"] = new JsonArray(new JsonObject
            {
                ["name"] = subject.Palette,
                ["summary"] = "",
                ["legend"] = form.Live.Legend,
                ["hasLeaders"] = form.Leading is not null,
                ["parts"] = subject.Nodes.ToJson(node => NodePart.Of(subject, form, scene, node, turnsBack)),
                ["stage"] = subject.Scenario is { } scenario ? FrameJson.Of(Staging.Of(scenario, soFar)) : null,
                ["figures"] = scene.States.Count == 0 ? FigureJson.Of(scene.Figures) : subject.Scenario!.Illustration.Draw(soFar),
                ["verdicts"] = scene.Standings.Value.ToJson(standing => VerdictOf(standing, scene.Time)),
                ["time"] = new JsonObject
                {
                    ["now"] = scene.Time,
                    ["flights"] = scene.Flights.Take(MaxFlights).ToJson(flight => FlightOf(subject, flight)),
                    ["timers"] = scene.Timers.OrderBy(timer => timer.Due).ToJson(TimerOf),
                    ["steps"] = StepsTo(run),
                },
            }),
        };
    }

    public static JsonObject TurnOf(ToldTurn turn) => new()
    {
        ["what"] = turn.What,
        ["why"] = turn.Why,
        ["sends"] = turn.Sends,
        ["isAsked"] = turn.IsAsked,
        ["highlight"] = turn.Highlight is null ? null : NodePart.HighlightOf(turn.Highlight.Kind, turn.Highlight.Text),
    };

    /// <summary>What a reader calls a moment.</summary>
    public static string NameOf(Run run, Moment moment) => run.Setup.IsSteered
        ? moment.Number <= 1 ? "start" : $"step {moment.Number - 1}"
        : FormattableString.Invariant($"{moment.Scene.Time / 1000.0:0.0} ms");

    private static IEnumerable<Happening> TurnsBack(Moment now)
    {
        var count = 0;
        for (var moment = now; moment is not null && count < RunSoFar.MaxTurns; moment = moment.Before)
        {
            for (var i = moment.Scene.Turns.Count - 1; i >= 0; i--, count++)
            {
                yield return moment.Scene.Turns[i];
            }
        }
    }

    private static JsonObject VerdictOf(Standing standing, long time) => new()
    {
        ["name"] = standing.Name,
        ["claim"] = standing.Claim,
        ["standing"] = standing.Holds switch { true => "holds", false => "broken", null => "idle" },
        ["sentence"] = SafeText.Shorten(standing.Sentence, 2 * MaxText),
        ["at"] = time,
    };

    private static JsonObject FlightOf(Subject subject, Flight flight) => new()
    {
        ["id"] = flight.Id,
        ["left"] = flight.Left,
        ["due"] = flight.Due,
        ["waitsForDisk"] = flight.WaitsForDisk,
        ["commands"] = flight.Commands.ToJson(),
        ["message"] = new JsonObject
        {
            ["key"] = new JsonObject { ["from"] = $"{flight.From}" },
            ["to"] = $"{flight.To}",
            ["name"] = MessageNames.Of(flight.Message),
            ["label"] = subject.Scenario!.Illustration.LabelOf(flight.Message),
            ["text"] = SafeText.Shorten(Canonical.Text(flight.Message), MaxText),
            ["isLie"] = flight.IsLie,
        },
    };

    private static JsonObject TimerOf(RunningTimer timer) =>
        new() { ["role"] = $"{timer.Role}", ["name"] = timer.Name, ["due"] = timer.Due, ["length"] = timer.Length };

    /// <summary>The last turns, the oldest first.</summary>
    private static JsonArray StepsTo(Run run)
    {
        var steps = new List<JsonNode>();
        var oldest = run.Now.Number - MaxMomentsTold;
        for (var moment = run.Now; moment is not null && moment.Number > oldest && steps.Count < MaxSteps; moment = moment.Before)
        {
            foreach (var turn in moment.Scene.Told.Value.Reverse())
            {
                steps.Add(new JsonObject { ["label"] = NameOf(run, moment), ["turn"] = TurnOf(turn) });
            }
        }

        steps.Reverse();
        return new JsonArray([.. steps]);
    }
}
