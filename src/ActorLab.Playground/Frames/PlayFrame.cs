using System.Text.Json.Nodes;
using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>What the playground shows beside the live page's frame: where the run is, its branches, and what can happen next.</summary>
internal static class PlayFrame
{
    private const int MaxOffers = 300;
    private const int MaxLinesBack = 20;

    public static JsonObject Of(Run run)
    {
        var now = run.Now;
        var ahead = run.Branch.ElementAtOrDefault(now.Number + 1);
        var frame = SceneFrame.Of(run);
        frame["play"] = new JsonObject
        {
            ["at"] = now.Number,
            ["length"] = run.Branch.Count - 1,
            ["name"] = SceneFrame.NameOf(run, now),
            ["ending"] = now.Scene.Ending,
            ["nextDue"] = ahead?.Scene.Time ?? (now.Scene.Ending is null ? now.Scene.NextDue : null),
            ["nextCommand"] = run is WatchedRun && ahead is { Move: not WatchedRun.TimePasses } ? WatchedRun.LineOf(ahead.Move) : null,
            ["waiting"] = now.Scene.Ending is null ? now.Scene.Waiting.ToJson(reply => reply.Id) : [],
            ["branch"] = run.BranchNumber,
            ["branches"] = run.Tips.ToJson(tip => TitleOf(run, tip)),
            ["variables"] = now.Scene.Variables.ToJson(variable =>
                new JsonObject { ["name"] = variable.Name, ["value"] = variable.Value, ["hasChanged"] = variable.HasChanged }),
            ["lines"] = LinesAt(now).ToJson(line => new JsonObject { ["file"] = line.File, ["number"] = line.Number }),
            ["offers"] = run is SteeredRun steered ? OffersOf(steered) : null,
            ["moreOffers"] = Math.Max(0, ((run as SteeredRun)?.Offers.Count ?? 0) - MaxOffers),
            ["saved"] = SavedRun.Of(run).ToJson(),
        };
        return frame;
    }

    public static string TitleOf(Run run, Moment tip) =>
        tip.Scene.Standings.Value.FirstOrDefault(standing => standing.Holds == false) is { } broken
            ? $"{SceneFrame.NameOf(run, tip)}: {broken.Name} is broken"
            : SceneFrame.NameOf(run, tip);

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

    private static JsonArray OffersOf(SteeredRun run)
    {
        var offers = run.Offers.Take(MaxOffers).ToList();
        if (run.Now.Number == 0 && offers.Count > 0)
        {
            return offers.Zip(StepWords.OfStarts(offers.Select(offer => offer.Step.Value))).ToJson(start => new JsonObject
            {
                ["move"] = start.First.Move,
                ["kind"] = "start",
                ["about"] = start.First.Move,
                ["turn"] = SceneFrame.TurnOf(new ToldTurn("", "Start", start.Second, "", null)),
            });
        }

        return offers.ToJson(offer => OfferOf(run.Subject, offer.Move, offer.Step.Value));
    }

    /// <summary>The page shows offers that are <c>about</c> the same message, timer or node together.</summary>
    private static JsonObject OfferOf(Subject subject, string move, StoryStep step) => new()
    {
        ["move"] = move,
        ["kind"] = step.Kind switch
        {
            _ when step.Torn is not null || step.Boots.Any(boot => boot.Torn is not null) => "torn",
            StepKind.Drop => "drop",
            StepKind.Duplicate => "duplicate",
            StepKind.Crash => "crash",
            _ => "step",
        },
        ["about"] = step.Input is Input.Deliver letter ? $"{letter.Sender} {step.Where} {Canonical.Text(letter.Message)}" : step.Text,
        ["turn"] = SceneFrame.TurnOf(StepWords.Of(subject, step)),
    };
}
