using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Says why a run has failed, in at most <see cref="MaxLines"/> lines. It starts at the wrong answer, goes to the actors that gave it, and
/// looks for where they diverge from the run without faults. Each line is a fact of one of the two records.
/// </summary>
internal sealed class FailureOpening
{
    public const int MaxLines = 12;

    private const int MaxDivergences = 2, MaxLastChanges = 3, MaxLastRows = 3, MaxVerdictLetters = 400;

    private readonly CauseGraph _graph;
    private readonly TurnRows _rows;
    private readonly RunResult _result;
    private readonly List<StoryRow> _headlines = [];
    private readonly List<Clue> _clues = [];

    /// <param name="story">Of a failure, with its trace. The trace gets the steps that the opening needs.</param>
    /// <param name="result">The run.</param>
    /// <param name="comparison">Null if there is no run without faults.</param>
    public FailureOpening(RecordedStory story, RunResult result, EffectComparison? comparison)
    {
        _graph = new CauseGraph(story.Trace!, story.Until);
        _rows = new TurnRows(_graph);
        _result = result;
        if (!story.IsOfCluster && WrongOperation() is { } wrong)
        {
            GoBackFrom(wrong, story.Trace!.RootOf(wrong), comparison);
            var causes = _clues.Where(clue => clue is { Rank: ClueRank.Cause, Turn: not null });
            story.Trace.AddDecisive(causes.SelectMany(clue => _graph.ItemsOf(clue.Turn!)));
        }
    }

    /// <param name="trace">All lines of the trace.</param>
    /// <returns>Null if the trace is as short, and says as much.</returns>
    public FailureReasons? Choose(List<StoryRow> trace)
    {
        if (_headlines.Count == 0 && trace.Count < MaxLines)
        {
            return null;
        }

        var room = MaxLines - 1 - _headlines.Count; // The verdict has a line too.
        var marked = trace.Where(row => row.IsMarked).Select(row => ClueOf(ClueRank.Decisive, row))
            .Select(clue => _clues.Find(other => other.Turn is not null && other.Turn == clue.Turn) ?? clue)
            .Select(clue => new Clue(ClueRank.Decisive, clue.Row with { IsMarked = true }, clue.Turn));
        var all = marked.Concat(_clues).Concat(CluesOf(trace)).OrderBy(clue => clue.Rank)
            .DistinctBy(clue => clue.Turn ?? (object)(clue.Row.At, clue.Row.Text));
        List<Clue> chosen = [];
        foreach (var clue in all)
        {
            if (clue.Rank != ClueRank.Decisive && InOrder([.. chosen, clue]).Count > room)
            {
                break;
            }

            chosen.Add(clue);
        }

        var verdict = Secrets.Shorten(_result.Failure!.Sentence, MaxVerdictLetters);
        return new(verdict, [.. _headlines.Select(RecordedStory.Masked)], [.. InOrder(chosen).Select(RecordedStory.Masked)]);
    }

    /// <summary>Faults that follow each other share a line, so there is always room for all of them.</summary>
    private static List<StoryRow> InOrder(List<Clue> clues)
    {
        List<StoryRow> rows = [];
        var ordered = clues.Where(clue => clue.Rank == ClueRank.Decisive || !clues.Exists(clue.IsFoldedInto))
            .OrderBy(clue => clue.Row.At).ThenBy(clue => clue.Turn?.StepsSoFar).ThenBy(clue => clue.Row.IsFault);
        foreach (var row in ordered.Select(clue => clue.Row))
        {
            if (rows is [.., { IsFault: true, IsMarked: false } last] && row is { IsFault: true, IsMarked: false })
            {
                rows[^1] = last with { Text = $"{last.Text}; at {row.Time}, {row.Text}" };
            }
            else
            {
                rows.Add(row with { Text = row.Text.Trim() });
            }
        }

        return rows;
    }

    /// <summary>The check that has failed, the read whose answer is impossible, or a request that got none.</summary>
    private HistoryOperation? WrongOperation()
    {
        var failure = _result.Failure!;
        return failure is { Evidence: { Verdict.Proof: [.., var last] } evidence } ? evidence.History.Operations[last]
            : failure.Example ?? _result.History.Operations.LastOrDefault(one => one.CompletedAt is { } end && end == failure.At);
    }

    /// <param name="wrong">The operation with the wrong answer.</param>
    /// <param name="root">Its first act; null if the record of a long run has ended before it.</param>
    /// <param name="comparison">Null if there is no run without faults.</param>
    private void GoBackFrom(HistoryOperation wrong, Act? root, EffectComparison? comparison)
    {
        var asked = _graph.Items.Where(item => root is not null && _graph.OperationOf(item) == root && TraceRows.HasRow(item))
            .Select(_graph.TurnOf).Distinct().ToList();
        var answering = asked.FindAll(turn => turn.Taken is not null);
        var effects = new RunEffects(_graph);
        var blamed = effects.Origins.FirstOrDefault(origin => origin.Operation is not null && origin.Origin.Text == _result.Failure!.Key);
        var divergences = FindDivergences(answering, effects, blamed, comparison);
        foreach (var divergence in divergences)
        {
            _headlines.Add(divergence.Headline);
            _clues.AddRange(divergence.FindClues());
            if (divergence.Origin?.Operation is { } operation && HistoryOf(operation) is { } sent)
            {
                _clues.Add(new Clue(ClueRank.Context, RecordedStory.RowOf(sent)));
            }
        }

        var trail = new WorkTrail(_graph, effects);
        if (blamed is not null && !divergences.Exists(divergence => divergence.Origin == blamed))
        {
            _clues.AddRange(trail.CluesOf(blamed));
        }

        _clues.AddRange(trail.LastingEnds());
        var owners = divergences.ConvertAll(divergence => divergence.Owner);
        _clues.AddRange(asked.Where(_rows.HasMishap).Take(1).Select(turn => _rows.ClueOf(ClueRank.Cause, turn)));
        _clues.AddRange(answering.Where(turn => owners.Count == 0 || owners.Contains(turn.Step!.Actor.Type))
            .DistinctBy(turn => turn.Step!.Actor.Type).Select(turn => _rows.ClueOf(ClueRank.Context, turn)));
        if (divergences.Count == 0 && blamed is null)
        {
            var actors = answering.Select(turn => turn.Actor).ToHashSet();
            var changes = _graph.Items.Where(item => actors.Contains(item.Actor) && effects.IsLasting(item)).Select(_graph.TurnOf);
            _clues.AddRange(changes.Distinct().TakeLast(MaxLastChanges).Select(turn => _rows.ClueOf(ClueRank.Cause, turn)));
        }

        // The verdict of a description's own check has its answer.
        if (_result.Failure is { UserMessage: null } failure && (failure.Evidence is not null || wrong.Outcome != Outcome.Ok))
        {
            _clues.Add(new Clue(ClueRank.Background, RecordedStory.RowOf(wrong)));
        }
    }

    /// <summary>Those of the actors that have answered come first, and among them those that the verdict names.</summary>
    /// <param name="answering">The turns that have given the wrong answer.</param>
    /// <param name="effects">Of the run.</param>
    /// <param name="blamed">The call that the verdict names, if any. What other calls have led to is then beside the point.</param>
    /// <param name="comparison">Null if there is no run without faults.</param>
    private List<Divergence> FindDivergences(
        List<TraceItem> answering, RunEffects effects, OriginItems? blamed, EffectComparison? comparison)
    {
        var lost = new LostFields(_graph);
        var actors = answering.Select(turn => turn.Actor).ToHashSet();
        List<Divergence> all =
        [
            .. lost.Find(actors),
            .. new ExtraEffects(_graph, effects, comparison).Find(),
            .. comparison is null || !_graph.Trace.Record.IsWhole
                ? []
                : new MissingEffects(_graph, effects, comparison, IsAcknowledged).Find(),
        ];
        var owners = answering.Select(turn => turn.Step!.Actor.Type).ToHashSet();
        all.RemoveAll(divergence => blamed is not null && divergence.Origin != blamed
            && divergence.Origin is { } origin && (origin.Operation is not null || !Meets(origin)));

        // Nodes that no longer serve have no wrong data to explain, and each of their requests lacks its effects.
        all.RemoveAll(divergence => _result.Failure!.Basis == Basis.Nodes && divergence.Origin is { } origin && !Meets(origin));
        var read = all.FindAll(divergence => owners.Contains(divergence.Owner));
        var found = (read.Count > 0 ? read : all).OrderByDescending(IsNamed)
            .ThenByDescending(divergence => divergence.Origin is null || Meets(divergence.Origin))
            .ThenBy(divergence => divergence.Kind).ThenBy(divergence => divergence.Headline.At)
            .DistinctBy(divergence => (divergence.Owner, divergence.Origin is null))
            .DistinctBy(divergence => divergence.Origin ?? (object)divergence).Take(MaxDivergences).ToList();

        // Work may be missing because the actor that was doing it has forgotten it.
        var workers = found.SelectMany(divergence => divergence.Origin?.Items ?? []).Select(item => item.Actor).Distinct();
        return [.. found.Concat(lost.Find(workers)).DistinctBy(divergence => divergence.Headline.Text).Take(MaxDivergences)];

        bool Meets(OriginItems origin) => origin.Items.Exists(item => actors.Contains(item.Actor));
    }

    /// <summary>Whether the user's check names an id that the divergence has, such as <c>o3</c>, or the number of its operation.</summary>
    private bool IsNamed(Divergence divergence) => (_result.Failure!.UserMessage ?? "").Split(' ', '.', ',', '"', ':')
        .Where(word => word.Length > 1 && word.Any(char.IsDigit))
        .Any(word => divergence.Headline.Text.Contains($"\"{word}\"", StringComparison.Ordinal)
            || divergence.Origin?.Origin.Text.Split(' ')[^1] == word);

    private HistoryOperation? HistoryOf(Act operation) => _result.History.Operations
        .FirstOrDefault(sent => _graph.Trace.MayBeRootOf(operation, sent) && _graph.Trace.RootOf(sent) == operation);

    private bool IsAcknowledged(Act operation) => HistoryOf(operation)?.Outcome == Outcome.Ok;

    /// <summary>The faults, and whatever else the trace has if no divergence was found.</summary>
    private IEnumerable<Clue> CluesOf(List<StoryRow> trace)
    {
        var faults = trace.Where(row => row.IsFault).Select(row => new Clue(ClueRank.Decisive, row));
        var others = trace.Where(row => !row.IsFault && !IsOvercome(row)).Reverse().DistinctBy(KindOf).ToList();
        return _headlines.Count > 0 ? faults : faults
            .Concat(others.Where(row => row.IsMishap).Reverse().Take(MaxLastRows).Select(row => ClueOf(ClueRank.Cause, row)))
            .Concat(others.Take(MaxLastRows).Select(row => ClueOf(ClueRank.Context, row)))
            .Concat(others.OrderByDescending(row => row.Sources.Count > 0).Select(row => ClueOf(ClueRank.Background, row)));

        // A check sends many requests from one line, and one of them says it all.
        static object KindOf(StoryRow row) => row is { Action.Items: [{ Actor: "" } item, ..], Sources: [var line, ..] }
            ? (line, item.Act?.Kind, row.IsMishap)
            : (row.At, row.Text);
    }

    /// <summary>On its own, a failed recovery reads like the end of an actor that has in fact recovered since.</summary>
    private bool IsOvercome(StoryRow row) =>
        row.Action?.Items is [{ Taken.Journal.Outcome: Agent.JournalOutcome.RecoveryFailed } failed, ..]
        && _graph.Items.Any(item => CauseGraph.IsRecovery(item) && item.Actor == failed.Actor && item.At > failed.At);

    /// <summary>The trace's own line of a stop says whether anything starts that actor again.</summary>
    private Clue ClueOf(ClueRank rank, StoryRow row) =>
        row.Action is { Items: [var item, ..] } && item.Step?.What != Agent.HopEvent.Stopped
        && _graph.ItemsOf(_graph.TurnOf(item)).Any()
            ? _rows.ClueOf(rank, item)
            : new(rank, row);
}
