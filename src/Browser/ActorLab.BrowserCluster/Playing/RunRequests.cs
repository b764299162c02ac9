using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;

namespace ActorLab.BrowserCluster;

/// <summary>How a run has gone up to the moment that is shown. Its events come oldest first.</summary>
internal sealed record RunReport(string TraceHash, RequestTotals Requests, AkkaEvent[] Events);

/// <summary>What a search of the run has found, the newest first.</summary>
internal sealed record SearchReport(RecordLine[] Lines);

/// <summary>Answers the page's requests about an open run.</summary>
public sealed class RunRequests(PlayedRun run)
{
    private const int MaxMomentsAtOnce = 20;

    public object Answer(EngineRequest request) => request switch
    {
        PageRequest.Command command => Execute(command),
        FrameRequest move => Move(move),
        PageRequest.Reply reply => run.Now.ReplyTo(reply.Id),
        PageRequest.Compare(var one, var other) => RunComparison.Of(TipOf(one), TipOf(other)),
        ClusterPageRequest.Search search => new SearchReport(run.Cursor.Search(search.Words, search.Show)),
        ClusterPageRequest.Report =>
            new RunReport($"{run.Now.TraceHash:x16}", run.Now.Requests, [.. run.Now.Path().SelectMany(moment => moment.News)]),
        _ => throw Requests.Unknown(request),
    };

    private ClusterMoment TipOf(int branch) => run.Tips[Math.Clamp(branch, 0, run.Tips.Count - 1)];

    private Frame Execute(PageRequest.Command command)
    {
        var reply = run.Obey(command.Line);
        var answer = reply == run.Now.Reply ? run.Now.ReplyTo(reply.Id) : Replies.Of(reply);
        return ClusterFrames.Of(run, command.Actors) with { Reply = answer };
    }

    private Frame Move(FrameRequest move)
    {
        var look = move.Actors ?? new();
        switch (move)
        {
            case ClusterPageRequest.NextMessage:
                run.Cursor.Next(look);
                break;
            case ClusterPageRequest.PreviousMessage:
                run.Cursor.Previous(look);
                break;
            case ClusterPageRequest.GoToStep(var moment, var step):
                run.Cursor.GoTo(moment, step);
                break;
            case ClusterPageRequest.GoInTrail(var step):
                run.Cursor.GoToStepOfTrail(look, step);
                break;
            case PageRequest.Stay:
                break;
            default:
                run.Cursor.Clear();
                MoveByMoments(move);
                break;
        }

        return ClusterFrames.Of(run, move.Actors);
    }

    private void MoveByMoments(FrameRequest move)
    {
        switch (move)
        {
            case PageRequest.Next next:
                Advance(Math.Min(next.Count, MaxMomentsAtOnce));
                break;
            case PageRequest.Step:
                Advance(1);
                break;
            case PageRequest.Back:
                run.GoTo(run.Now.Number - 1);
                break;
            case PageRequest.Go { Time: { } time }:
                run.GoToTime(time);
                break;
            case PageRequest.Go go:
                run.GoTo(go.To);
                break;
            case PageRequest.Branch branch:
                run.Choose(branch.Number);
                break;
            case ClusterPageRequest.Restore branch:
                run.GoTo(0);
                run.Restore(branch.Moves);
                break;
            case PageRequest.Take:
                run.Take(PlayedRun.TimePasses);
                break;
            default:
                throw Requests.Unknown(move);
        }
    }

    /// <summary>A page in a hurry asks for several moments at once, but still sees each one that has an event.</summary>
    private void Advance(int moments)
    {
        do
        {
            run.Next();
        }
        while (--moments > 0 && run.Now is { News: [], Progress: null });
    }
}
