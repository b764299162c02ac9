using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Tells how far the work for one request has come, and what then became of the actors that were doing it.</summary>
internal sealed class WorkTrail(CauseGraph graph, RunEffects effects)
{
    private const int MaxLifeEvents = 3, MaxMishaps = 2;
    private const long IdleMicros = 60_000_000, StopMicros = 1_000_000;

    private readonly TurnRows _rows = new(graph);

    public IEnumerable<Clue> CluesOf(OriginItems origin)
    {
        var working = WorkingTurnsOf(origin);
        var ends = LastTurnsOf(origin).Select(turn => _rows.FoldedClueOf(ClueRank.Cause, turn, origin.Items));
        var lives = working.Select(turn => turn.Actor).Reverse().Distinct()
            .Where(actor => actor == working[^1].Actor || !HasOnlyRested(actor, working[^1].At))
            .SelectMany(actor => LaterLifeOf(actor, working[^1].At));
        var others = Enumerable.Reverse(working).Select(turn => _rows.FoldedClueOf(ClueRank.Background, turn, origin.Items));
        return ends.Concat(lives).Concat(others);
    }

    /// <summary>The time at which its work ends; null if no actor has done any.</summary>
    public long? EndOf(OriginItems origin) => WorkingTurnsOf(origin).Count == 0 ? null : LastTurnsOf(origin).Max(turn => turn.At);

    /// <summary>The end of an actor that is not there when the run fails, with the failure that came just before.</summary>
    public IEnumerable<Clue> EndOf(string actor, long since = 0)
    {
        if (graph.Lives.Of(actor) is not [.., { End: { } end } life] || end.At < since)
        {
            yield break;
        }

        if (graph.Items.LastOrDefault(item => item.Actor == actor && IsFailureBefore(item, end.At)) is { } failure)
        {
            yield return _rows.ClueOf(ClueRank.Cause, failure);
        }

        var sources = life.Start.Source is var (file, line) ? [new SourceLine(file, line)] : Array.Empty<SourceLine>();
        var doubt = graph.Trace.Record.IsWhole ? "" : " before the record is full";
        var text = $"{actor} has ended on {life.Start.Actor.Node}, and nothing starts it again{doubt}{StoryRow.TextOf(sources)}";
        yield return new Clue(ClueRank.Cause, new StoryRow(end.At + 1, text) { Sources = sources });
    }

    /// <summary>The last stream or service, and the last actor, that has failed and so works for no request any more.</summary>
    public IEnumerable<Clue> LastingEnds()
    {
        var streams = graph.Items.Where(item => item.Act?.Kind == ActKind.End && item.Sources.Count > 0);
        var actors = graph.Items.Where(item => item.Step is { Actor.Parent: not { Kind: PlaceKind.Shard } } && TraceRows.HasFailed(item))
            .Where(item => graph.Lives.Of(item.Actor) is [.., { End: { } end }] && IsFailureBefore(item, end.At));
        return streams.TakeLast(1).Select(item => _rows.ClueOf(ClueRank.Cause, item))
            .Concat(actors.TakeLast(1).SelectMany(item => EndOf(item.Actor)));
    }

    private static bool IsFailureBefore(TraceItem item, long end) => end - item.At is >= 0 and < StopMicros && TraceRows.HasFailed(item);

    private IEnumerable<TraceItem> TurnsOf(OriginItems origin) => origin.Items.Where(TraceRows.HasRow).Select(graph.TurnOf).Distinct();

    /// <summary>A client that polls goes on asking after the work has ended.</summary>
    private List<TraceItem> WorkingTurnsOf(OriginItems origin) => [.. TurnsOf(origin).Where(turn => graph.ItemsOf(turn).Any(IsWork))];

    /// <summary>The first that have gone wrong, and the last that has done any work.</summary>
    private IEnumerable<TraceItem> LastTurnsOf(OriginItems origin) =>
        TurnsOf(origin).Where(_rows.HasMishap).Take(MaxMishaps).Concat(WorkingTurnsOf(origin).TakeLast(1));

    private bool IsWork(TraceItem item) => effects.IsLastingInActor(item)
        || (item.Actor.Length > 0 && RunEffects.KeyOf(item)?.Kind is EffectKind.Event or EffectKind.Message);

    /// <summary>An entity that has done its part is passivated when it is idle, which says nothing about the work.</summary>
    private bool HasOnlyRested(string actor, long since) =>
        graph.Lives.Of(actor) is [.., { Start: var start, End: { } end }] && start.At <= since
        && start.Actor.Parent?.Kind == PlaceKind.Shard && end.At - since > IdleMicros;

    /// <summary>An actor that ends takes its timers and its unanswered messages with it.</summary>
    private IEnumerable<Clue> LaterLifeOf(string actor, long since)
    {
        var events = graph.Items.Where(item => item.Actor == actor && item.At >= since)
            .Where(item => item.Step is { } step && TraceItem.IsOfLife(step));
        return EndOf(actor, since).Concat(events.Take(MaxLifeEvents).Select(item => _rows.ClueOf(ClueRank.Context, item)));
    }
}
