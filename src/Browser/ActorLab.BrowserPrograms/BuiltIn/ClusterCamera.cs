using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Puts moments of a cluster on a lesson's reel, with only the parts that the lesson has introduced.</summary>
internal sealed class ClusterCamera(Reel reel, ClusterRun run, Seq<string> firstParts)
{
    private const string Source = "Akka.NET itself, running in this page";

    /// <summary>Null if all are shown.</summary>
    private string[]? _parts = firstParts.IsEmpty ? null : [.. firstParts];

    /// <summary>The step's latest command, answer or event.</summary>
    private string? _caption;

    /// <summary>Null while the step shows the members.</summary>
    private ActorFilm? _film;

    public void Introduce(LessonStep step)
    {
        _film = ActorCast.Of(step) is { } cast ? new ActorFilm(run, cast) : null;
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

    /// <summary>Clears the caption and the arrows, which tell of what has happened so far.</summary>
    public void Forget()
    {
        _caption = null;
        _film?.Forget();
    }

    /// <summary>Adds the present moment, to be left out if the step has better ones.</summary>
    public void Offer()
    {
        var now = run.Now;
        if (_film is not null)
        {
            ShootMessages(_film);
            return;
        }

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
        AkkaEventKind.Singleton => told.IsOfCoordinator ? "coordinator" : "singleton",
        AkkaEventKind.Shards => "shards",
        AkkaEventKind.Restart => "restarts",
        _ => "errors",
    };

    private bool Shows(string part) => _parts?.Contains(part) != false;

    /// <summary>Adds a picture for each message of the present moment, and then one of them all.</summary>
    private void ShootMessages(ActorFilm film)
    {
        var pictures = film.OfMessages();
        foreach (var actors in pictures)
        {
            _caption = actors.Caption;
            Add(ShotWeight.Notable, WithEvents(actors, run.Now.Before ?? run.Now)); // This moment's events may not be stored yet.
        }

        if (pictures.Count > 0 || run.Now.News.Any())
        {
            Add(ShotWeight.Essential);
        }
    }

    private void Add(ShotWeight weight) => Add(weight, _film is null ? null : WithEvents(_film.AtRest(), run.Now));

    /// <summary>Says under the stage what the journal has at a moment. It belongs to no node, and outlasts them all.</summary>
    private ActorsFrame WithEvents(ActorsFrame frame, ClusterMoment moment)
    {
        var journals = (moment.Akka.Values ?? []).Where(value => value.Part == "journal" && Shows(value.Part)).ToList();
        return journals.Count == 0
            ? frame
            : frame with { Remark = string.Join(" ", journals.Select(journal => $"In the shared {journal.Name}: {journal.Text}")) };
    }

    private void Add(ShotWeight weight, ActorsFrame? actors)
    {
        var moment = run.Now;
        var caption = actors is null ? _caption : _caption ?? "";
        var akka = moment.Akka with { Parts = _parts, Events = [], Log = [], Actors = actors, OwnLog = null, Program = null };
        var isJudged = Shows("verdict");
        reel.Add(weight, () =>
        {
            var frame = ClusterFrames.EndingAt(run, moment);
            var scenario = frame.Scenarios[0] with { Load = null, Periods = [], Verdicts = isJudged ? frame.Scenarios[0].Verdicts : [] };
            return new Shot(Source, frame with { Akka = akka, Scenarios = [scenario] }, caption);
        });
    }
}
