using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>A run of a scenario, with all that its algorithm says of how it is judged.</summary>
/// <param name="Plan">The run.</param>
/// <param name="Scenario">Its roles and properties.</param>
/// <param name="Form">How it runs on nodes.</param>
/// <param name="Judge">The judge of its clients' history; null if it has none.</param>
public sealed record WatchedRun(ScenarioPlan Plan, Scenario Scenario, ClusterForm Form, HistoryJudge? Judge);

/// <summary>One run of a scenario as the lab follows it: its verdicts, and its last turns. One thread at a time advances it.</summary>
public sealed class RunWatch : IDisposable
{
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SearchTime = TimeSpan.FromSeconds(1);

    private readonly TurnSource _source;
    private readonly FeedReader _reader;
    private readonly FollowedRun _run;
    private readonly List<HistoryWatch> _histories;
    private readonly ConcurrentDictionary<string, IReadOnlyList<FollowedTurn>> _scenes = new(StringComparer.Ordinal);
    private volatile IReadOnlyList<RunFinding> _verdicts;
    private long _through;
    private long _lastEnd;
    private TimeSpan _clockBound;

    public RunWatch(WatchedRun watched, TurnSource source)
    {
        Plan = watched.Plan;
        Scenario = watched.Scenario;
        Steps = new TurnSteps(watched.Form);
        _source = source;
        _reader = new FeedReader(source.Feeds, Plan);
        _histories = [.. Scenario.Properties.OfType<Property.OfHistory>().Select(property => new HistoryWatch(property, _ => null))];
        if (watched.Judge is { } judge && !judge.IsCoveredBy(Scenario.Properties))
        {
            _histories.Add(judge.Follow(SearchTime));
        }

        _run = new FollowedRun(Scenario, watched.Form.Live)
        {
            MeasureHistories = () => _histories.Sum(history => history.MeasureBytes()),
            FaultsUntil = at => source.Supervisor?.Record.Between(FirstTurnAt ?? at, at, _clockBound) ?? new FaultsSoFar(),
        };
        _run.Ran += NoteTimes;
        _run.Ran += Recent.Add;
        _run.Ran += turn => Steps.See(turn.At, turn.Happening);
        _run.Kept += Recent.Keep;
        _run.Reported += Report;
        _verdicts = Judged();
    }

    public ScenarioPlan Plan { get; }

    public Scenario Scenario { get; }

    public RecentTurns Recent { get; } = new();

    /// <summary>The operations and elections so far, for a saved spec.</summary>
    public TurnSteps Steps { get; }

    public long? FirstTurnAt { get; private set; }

    public bool HasGap => _run.Gap is not null;

    private bool CanBeJudged => Scenario.Timing != Timing.SynchronousRounds;

    /// <summary>See <see cref="RunFinding.AsOf"/>.</summary>
    public IReadOnlyList<RunFinding> Verdicts(long now, string? gap) =>
        [.. _verdicts.Select(verdict => verdict.AsOf(now, gap, _source.Machines?.Holdup))];

    /// <summary>The turns that led to a property's breach; null if it is not broken.</summary>
    public IReadOnlyList<FollowedTurn>? SceneOf(string property) => _scenes.GetValueOrDefault(property);

    /// <summary>Works for a slice of time.</summary>
    /// <returns>The time up to which everything is read.</returns>
    public long Advance(bool isUrgent)
    {
        var now = _source.Horizon;
        List<RunFinding> verdicts;
        try
        {
            Read(now);
            _histories.ForEach(history => history.Judge(isUrgent));
            verdicts = Judged();
        }
        catch (Exception error)
        {
            // A damaged file or a property that throws costs the verdict, never the lab.
            _run.Take(_through, new FeedEntry.Gap($"The checker failed ({error.Message})."));
            _through = now;
            verdicts = Judged();
        }

        foreach (var broken in verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated))
        {
            _scenes.GetOrAdd(broken.Name, _ => Recent.Around(broken.At!.Value));
        }

        _verdicts = verdicts;
        return _through;
    }

    public void Dispose() => _reader.Dispose();

    private void Read(long now)
    {
        var (began, first) = (Stopwatch.GetTimestamp(), Recent.Added);
        var ends = new Queue<TraceLine>(_source.Lives().Where(line => line.At > _lastEnd && line.Kind is "crash" or "stop"));
        foreach (var (at, entry) in _reader.Read(now, _run.IsEarly))
        {
            EndProcesses(ends, at);
            _run.Take(at, entry);
            _through = at;
            if (Stopwatch.GetElapsedTime(began) > Slice || Recent.Added - first > RecentTurns.MaxTurns / 2)
            {
                return; // before the turns that lead to a breach are forgotten
            }
        }

        EndProcesses(ends, now);
        _through = now;
    }

    /// <summary>A killed process cannot write that it ended, but its supervisor knows.</summary>
    private void EndProcesses(Queue<TraceLine> ends, long before)
    {
        while (ends.TryPeek(out var end) && end.At < before)
        {
            _lastEnd = ends.Dequeue().At;
            foreach (var (role, _) in Scenario.Placements.Index().Where(one => one.Item.Address.Node.Name == end.Where))
            {
                _run.Take(end.At, new FeedEntry.Down(role, end.Text));
            }
        }
    }

    private void NoteTimes(FollowedTurn turn)
    {
        FirstTurnAt ??= turn.At;
        if (turn.Entry.Clock is [var earliest, var latest, ..])
        {
            _clockBound = TimeSpan.FromMicroseconds((latest - earliest) / 2);
        }
    }

    private void Report(long at, Address client, HistoryEvent report)
    {
        if (_run.OldDisks is null)
        {
            _histories.ForEach(history => history.Add(at, client, report));
        }
    }

    private List<RunFinding> Judged() =>
    [
        .. Scenario.Properties.OfType<Property.Always>().Select(property =>
            Of(property, _run.BreachOf(property), _run.DoubtOf(property)) ?? Unbroken(property, _through, _run.EvidenceFor(property))),
        .. _histories.Select(history =>
            Of(history.Property, history.Breach, _run.OldDisks ?? history.Doubt ?? _run.Gap)
            ?? Unbroken(history.Property, history.PendingSince ?? _through, EvidenceOf(history))),
        .. Scenario.Properties.Where(property => property is Property.Temporal or Property.OfRuns)
            .Select(property => Idle(property, "One finite run cannot decide it: use lab check or lab simulate.")),
    ];

    private RunFinding? Of(Property property, Since? breach, Since? doubt) =>
        breach is not null ? RunFinding.Of(property, VerdictKind.Violated, breach.Sentence) with { At = breach.At }
        : doubt is not null ? RunFinding.Of(property, VerdictKind.Undecided, doubt.Sentence) with
        {
            At = doubt.At,
            NeedsFreshStart = doubt.At > 0 && CanBeJudged,
        }
        : null;

    private static (long Count, string Sentence) EvidenceOf(HistoryWatch history) => (
        history.Judged,
        (history.Judged == 0 ? "No operation that it is about has succeeded yet." : $"Checked on {Counted.Of(history.Judged, "successful operation")}.")
        + (history.LeftOut == 0 ? "" : $" It promises nothing for {Counted.Of(history.LeftOut, "other")}."));

    private static RunFinding Unbroken(Property property, long through, (long Count, string Sentence) evidence) => evidence.Count == 0
        ? Idle(property, evidence.Sentence)
        : RunFinding.Of(property, VerdictKind.Holds, evidence.Sentence) with { At = through };

    private static RunFinding Idle(Property property, string sentence) => RunFinding.Of(property, VerdictKind.NotJudged, sentence);
}
