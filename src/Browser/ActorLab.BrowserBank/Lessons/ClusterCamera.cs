using ActorLab.Applications;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.BrowserBank;

/// <summary>Puts moments of a cluster on a lesson's reel, with only the parts that the lesson has introduced.</summary>
internal sealed class ClusterCamera(Reel reel, ClusterRun run, Seq<string> firstParts)
{
    private const string Source = "Akka.NET itself, running in this page";

    /// <summary>Null if all are shown.</summary>
    private string[]? _parts = firstParts.IsEmpty ? null : [.. firstParts];

    /// <summary>The step's latest command, answer or event.</summary>
    private string? _caption;

    public void Introduce(LessonStep step)
    {
        _parts = _parts?.Union(step.LookBefore.Concat(step.LookAfter).SelectMany(look => look.Split(' '))).ToArray();
        Shoot(null);
    }

    public void Shoot(string? caption)
    {
        _caption = caption;
        Add(ShotWeight.Essential);
    }

    /// <summary>Adds the present moment, at which it is the reader's turn.</summary>
    public void Pose() => Add(ShotWeight.Essential);

    public void ForgetCaption() => _caption = null;

    /// <summary>Adds the present moment, to be left out if the step has better ones.</summary>
    public void Offer()
    {
        var now = run.Now;
        if (now.News.LastOrDefault(told => Shows(PartOf(told))) is { } news)
        {
            Shoot($"At {ClusterMoment.NameOf(news.At)}: {news.Text}");
            return;
        }

        // While the cluster waits for something, phi rises or a countdown runs.
        var moves = now.Akka.Explanation[0].Topic != AkkaTopic.Calm || !now.Akka.Values!.SequenceEqual(now.Before!.Akka.Values!);
        Add(moves ? ShotWeight.Notable : ShotWeight.Routine);
    }

    private static string PartOf(AkkaEvent told) => told.Kind switch
    {
        AkkaEventKind.Member or AkkaEventKind.Unreachable or AkkaEventKind.Reachable => "members",
        AkkaEventKind.Leader => "leader",
        AkkaEventKind.Decision => "resolver",
        AkkaEventKind.Quarantine => "quarantine",
        AkkaEventKind.Singleton => told.Label.StartsWith("coordinator", StringComparison.Ordinal) ? "coordinator" : "singleton",
        AkkaEventKind.Shards => "shards",
        AkkaEventKind.Restart => "restarts",
        _ => "errors",
    };

    private bool Shows(string part) => _parts?.Contains(part) != false;

    private void Add(ShotWeight weight)
    {
        var moment = run.Now;
        var caption = _caption;
        var akka = moment.Akka with { Parts = _parts, Events = [], Log = [] };
        var isJudged = Shows("verdict");
        reel.Add(weight, () =>
        {
            var frame = ClusterFrames.EndingAt(run, moment);
            var scenario = frame.Scenarios[0] with { Load = null, Periods = [], Verdicts = isJudged ? frame.Scenarios[0].Verdicts : [] };
            return new Shot(Source, frame with { Akka = akka, Scenarios = [scenario] }, caption);
        });
    }
}
