using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>Makes the frames of a run: what a lab of an application would send, and also its branches.</summary>
public static class ClusterFrames
{
    public static AboutFrame About(PlayedRun run) => new(
        run.Summary,
        $"Akka.NET {typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3)}", HasRoles: false, Decides: false,
        GivesUp: null, Variants: [], Faults: null, run.Parameters, Descriptions.Of(run.Commands.Palettes));

    /// <param name="run">At the moment that is shown.</param>
    /// <param name="look">Null if the page does not show the actors.</param>
    public static Frame Of(PlayedRun run, ActorsLook? look)
    {
        var frame = Of(run, run.Now) with { Events = run.Branch[^1].Marks, Play = PlayOf(run) };
        if (look is null)
        {
            return frame;
        }

        var step = run.Cursor.Current;
        return frame with
        {
            Akka = run.Now.Akka with { Actors = run.Cursor.FrameOf(look) },
            Play = frame.Play! with
            {
                Name = step is null ? run.Now.Name : ClusterMoment.ExactNameOf(step.At),
                Lines = run.Cursor.CurrentLine is var (file, line) ? [new SourceLine(file, line)] : [],
            },
        };
    }

    /// <summary>Any moment, as the last one of a run without branches.</summary>
    public static Frame EndingAt(PlayedRun run, ClusterMoment last)
    {
        var saved = new SavedFrame(run.SetupJson, [TimedMove.UpTo(last, last.Time)], 0, null);
        return Of(run, last) with { Play = new PlayFrame(last.Number, last.Number, last.Name, 0, [last.Title], saved) };
    }

    private static Frame Of(PlayedRun run, ClusterMoment now)
    {
        var scenario = new ScenarioFrame(
            PlayedRun.Name, new Dictionary<string, int>(), run.Summary, "", HasLeaders: false, [],
            Array.ConvertAll(now.Verdicts, verdict => verdict.ToFrame()))
        {
            Load = now.Rate is { } rate ? new LoadStatus(rate, now.Requests.Summary) : null,
            Periods = now.Periods,
            Operations = now.Operations,
        };
        return new Frame(
            now.Time, Array.ConvertAll(now.Akka.Nodes, node => new NodeFrame(node.Name, node.Life)),
            [.. now.Faults.Cuts.Select(link => $"{link}")], [.. now.Faults.Links.Select(RuleFrame.Of)])
        {
            IsApplication = true,
            Bands = now.Bands,
            Scenarios = [scenario],
            Akka = now.Akka,
        };
    }

    private static PlayFrame PlayOf(PlayedRun run)
    {
        var now = run.Now;
        var ahead = run.Branch.ElementAtOrDefault(now.Number + 1);
        string[][] moves = [.. run.Tips.Select(tip => TimedMove.UpTo(tip, tip.Time))];
        var saved = new SavedFrame(run.SetupJson, moves, run.BranchNumber, ahead is null ? null : now.Number);
        return new PlayFrame(now.Number, run.Branch.Count - 1, now.Name, run.BranchNumber, [.. run.Tips.Select(tip => tip.Title)], saved)
        {
            Ending = now.Ending,
            ExitCode = now.ExitCode,
            Waiting = now.Ending is null ? Array.ConvertAll(now.Waiting, reply => reply.Id) : [],
            NextDue = now.Ending is null ? ahead?.Time ?? (now.Time + (now.Progress is null ? ClusterMoment.Micros : 1)) : null,
            Progress = now.Progress,
            NextCommand = ahead?.Command,
        };
    }
}
