using System.Text.Json.Nodes;
using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>Makes the frames of one run: what a lab would send, and also its branches and what can happen next.</summary>
/// <param name="run">The run.</param>
/// <param name="outcomes">Null in a lesson, where they would answer its questions.</param>
internal sealed class RunFrames(Run run, Outcomes? outcomes = null)
{
    private const int MaxOffers = 300;
    private const int MaxLinesBack = 20;

    private readonly SceneFrames _scenes = new(run);
    private readonly RunEvents _events = new(run.Subject);
    private readonly Cached<JsonObject> _setup = run.Setup.ToJson();

    public Run Run => run;

    public Frame Now(bool drawsFigures)
    {
        var scene = run.Now.Scene;
        return new Frame(
            scene.Time, [.. run.Subject.Nodes.Select(node => new NodeFrame(node.Name, LifeOf(node, scene)))],
            scene.Cuts.IsEmpty ? [] : [.. scene.Cuts.Select(link => link.ToString())],
            scene.Rules.IsEmpty ? [] : [.. scene.Rules.Select(RuleFrame.Of)])
        {
            Scenarios = [_scenes.Now(drawsFigures, outcomes?.Now())],
            Events = _events.UpTo(run.Branch[^1]),
            Play = PlayAt(run.Now),
        };
    }

    public static string TitleOf(Run run, Moment tip) =>
        tip.Scene.Findings.Value.FirstOrDefault(finding => finding.IsBroken) is { } broken
            ? $"{SceneFrames.NameOf(run, tip)}: {broken.Name} is broken"
            : SceneFrames.NameOf(run, tip);

    private static NodeState LifeOf(NodeId node, Scene scene) =>
        scene.Down.Contains(node) ? NodeState.Down : scene.Paused.Contains(node) ? NodeState.Paused : NodeState.Running;

    private PlayFrame PlayAt(Moment now)
    {
        var ahead = run.Branch.ElementAtOrDefault(now.Number + 1);
        string[] titles = [.. run.Tips.Select(tip => TitleOf(run, tip))];
        var saved = SavedRun.Of(run).ToFrame(_setup);
        return new PlayFrame(now.Number, run.Branch.Count - 1, SceneFrames.NameOf(run, now), run.BranchNumber, titles, saved)
        {
            Ending = now.Scene.Ending,
            NextDue = ahead?.Scene.Time ?? (now.Scene.Ending is null ? now.Scene.NextChange : null),
            NextCommand = run is WatchedRun && ahead is not null ? WatchedRun.CommandOf(ahead.Move) : null,
            Waiting = now.Scene.Ending is null ? [.. now.Scene.Waiting.Select(reply => reply.Id)] : [],
            Variables = [.. now.Scene.Variables],
            Lines = [.. LinesAt(now)],
            Offers = run is SteeredRun steered ? [.. OffersOf(steered)] : null,
            MoreOffers = Math.Max(0, ((run as SteeredRun)?.Offers.Count ?? 0) - MaxOffers),
        };
    }

    /// <summary>Those of the last turn: a disk that ends its write runs no role.</summary>
    private static IEnumerable<SourceLine> LinesAt(Moment now)
    {
        var moment = now;
        while (moment is { Scene.Told.Value.Count: 0, Before: { } before } && now.Number - moment.Number < MaxLinesBack)
        {
            moment = before;
        }

        return moment.Scene.Lines.Value.Distinct();
    }

    private static IEnumerable<OfferFrame> OffersOf(SteeredRun run)
    {
        var offers = run.Offers.Take(MaxOffers).ToList();
        if (run.Now.Number == 0 && offers.Count > 0)
        {
            return offers.Zip(
                StartWords.SentencesOf(run.Subject, offers.ConvertAll(offer => offer.Step.Value)),
                (offer, words) => new OfferFrame(offer.Move, "start", "start", new ToldTurn("", "The run starts", words, "", null))
                {
                    Prompt = "Choose how it starts",
                });
        }

        return offers.Select(offer => OfferOf(run, offer.Move, offer.Step.Value));
    }

    private static OfferFrame OfferOf(SteeredRun run, string move, StoryStep step)
    {
        var kind = step.Kind switch
        {
            _ when step.Torn is not null || step.Boots.Any(boot => boot.Torn is not null) => "torn",
            StepKind.Drop => "drop",
            StepKind.Duplicate => "duplicate",
            StepKind.Crash => "crash",
            _ => "step",
        };
        var about = step.Input is Input.Deliver letter ? $"{letter.Sender} {step.Where} {Canonical.Text(letter.Message)}" : step.Text;
        var turn = SceneFrames.Bounded(StepWords.Of(run.Subject, step));
        var prompt = step.Input is Input.Expire expire ? $"Fire “{expire.Timer.Name}”" : turn.Request;
        var flight = run.Now.Scene.Flights.FirstOrDefault(one => WorldScenes.CommandOn(one.From, one.To, one.Message, step) is not null);
        return new OfferFrame(move, kind, about, turn) { Prompt = prompt, Flight = flight?.Id };
    }
}
