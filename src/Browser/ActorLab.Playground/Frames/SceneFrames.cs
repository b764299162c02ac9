using System.Text.Json.Nodes;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>The scenario at the moment that is shown. A step changes little, so what the last frame had is used again.</summary>
public sealed class SceneFrames(Run run)
{
    private const int MaxSteps = 30;
    private const int MaxMomentsTold = 200;
    private const int MaxFlights = 150;
    private const int MaxText = 400;
    private const int MaxHighlight = 120;

    private readonly Subject _subject = run.Subject;
    private readonly NodePart[] _parts = [.. run.Subject.Nodes.Select(node => new NodePart(run.Subject, node, OffersCrashes(run)))];
    private readonly Cached<ScenarioTraits> _traits = run.Subject.Scenario is { } roles ? ScenarioTraits.Of(roles) : new ScenarioTraits([]);
    private readonly StageFrame? _stage = run.Subject.Scenario is { } roles ? Staging.Of(roles, null) : null;

    /// <summary>
    /// The algorithm's form is written for the roles on a cluster. If it has no rows for any of these roles, they are other ones, and get
    /// this form, which shows their fields.
    /// </summary>
    private ClusterForm PlainForm =>
        field ??= _subject.Form with { Live = new LiveForm { IsTraitor = _subject.Form.Live.IsTraitor }, Inspectors = default };

    public ScenarioFrame Now(bool drawsFigures, OutcomeFrame[]? outcomes = null)
    {
        var scene = run.Now.Scene;
        foreach (var part in _parts)
        {
            part.GoTo(run.Now);
        }

        var form = Array.Exists(_parts, part => part.HasOwnRows) ? _subject.Form : PlainForm;
        var turns = TurnsBack(run.Now).Where(scene.Keeps).Reverse();
        var soFar = new RunSoFar(scene.States.Select(role => (role.Address, role.State)), scene.Down, turns) { Cuts = scene.Cuts };
        return new ScenarioFrame(
            _subject.Palette, run.Setup.Values, "", form.Live.Legend, form.Leading is not null,
            Array.ConvertAll(_parts, part => part.FrameIn(form)),
            [.. scene.Findings.Value.Select(finding => VerdictOf(finding, scene.Time))])
        {
            Traits = _traits,
            Stage = _stage is null ? null : Staging.At(_stage, _subject.Scenario!.Illustration, soFar) with { Outcomes = outcomes },
            Figures = drawsFigures ? FiguresOf(scene, soFar) : null,
            Time = new TimeFrame(
                scene.Time, [.. scene.Flights.Take(MaxFlights).Select(flight => flight.Frame ??= FlightOf(flight))],
                [.. scene.Timers.OrderBy(timer => timer.Due).Select(TimerOf)], LastSteps()),
        };
    }

    public static ToldTurn Bounded(ToldTurn turn) => turn.Highlight is { } highlight
        ? turn with { Highlight = highlight with { Text = SafeText.Shorten(highlight.Text ?? "", MaxHighlight) } }
        : turn;

    /// <summary>What a reader calls a moment.</summary>
    public static string NameOf(Run run, Moment moment) => moment.Name ??= run.Setup.IsSteered
        ? moment.Number <= 1 ? "start" : $"step {moment.Number - 1}"
        : FormattableString.Invariant($"{moment.Scene.Time / 1000.0:0.0} ms");

    private static bool OffersCrashes(Run run) => run.Setup.IsSteered && run.Subject.Scenario?.Faults.Crashes > 0;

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

    private static VerdictFrame VerdictOf(RunFinding finding, long time) => finding.ToFrame() with
    {
        At = time,
        Sentence = SafeText.Shorten(finding.Sentence, 2 * MaxText),
        Headline = finding.Headline is { } headline ? SafeText.Shorten(headline, MaxText) : null,
    };

    private static TimerFrame TimerOf(RunningTimer timer) => new(timer.Role.ToString(), timer.Name, timer.Due, timer.Length);

    private JsonArray FiguresOf(Scene scene, RunSoFar soFar) =>
        scene.States.Count == 0 ? FigureJson.Of(scene.Figures) : _subject.Scenario!.Illustration.Draw(soFar);

    private FlightFrame FlightOf(Flight flight)
    {
        var message = new MessageFrame(
            new SenderFrame(flight.From.ToString()), flight.To.ToString(), MessageNames.Of(flight.Message),
            _subject.Scenario!.Illustration.LabelOf(flight.Message), SafeText.Shorten(Canonical.Text(flight.Message), MaxText),
            flight.IsLie);
        return new FlightFrame(flight.Id, message, flight.Left, flight.Due)
        {
            WaitsForDisk = flight.WaitsForDisk,
            Commands = [.. flight.Commands],
        };
    }

    /// <summary>The last turns, the oldest first.</summary>
    private Cached<StepFrame>[] LastSteps()
    {
        var steps = new List<Cached<StepFrame>>();
        var oldest = run.Now.Number - MaxMomentsTold;
        for (var moment = run.Now; moment is not null && moment.Number > oldest && steps.Count < MaxSteps; moment = moment.Before)
        {
            var own = moment.Steps ??= StepsOf(moment);
            for (var i = own.Length - 1; i >= 0; i--)
            {
                steps.Add(own[i]);
            }
        }

        steps.Reverse();
        return [.. steps];
    }

    private Cached<StepFrame>[] StepsOf(Moment moment) =>
        [.. moment.Scene.Told.Value.Select(turn => new StepFrame(moment.Number, moment.Scene.Time, Bounded(turn), NameOf(run, moment)))];
}
