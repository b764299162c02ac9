using System.CommandLine;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary><c>lab replay</c> of what nodes recorded.</summary>
public sealed class RecordingReplay(IRecordedScenarios scenarios)
{
    /// <summary>The exit code where a replay neither shows what its file says nor the opposite.</summary>
    public const int NotShown = ExitCode.Undecided;

    /// <exception cref="BadInput">There is no recording, or one cannot be used.</exception>
    public int Run(IReadOnlyList<string> paths, ParseResult parsed, IRenderer renderer)
    {
        if (paths.FirstOrDefault(path => Directory.Exists(path) && scenarios.IsInUse(path)) is { } held)
        {
            throw new BadInput($"A lab is still recording in {SafeText.Shorten(held, 200)}: stop it with lab down, and then replay.");
        }

        var recordings = RecordingFiles.Load(paths);
        var start = recordings[0].Start;
        renderer.Show(new Output.Line([
            $"{start.Scenario}, recorded by {string.Join(", ", recordings.Select(recording => recording.Start.Node))}."]));
        var draws = DiagramOutputs.AnyWanted(parsed);
        var kept = IsOfAnotherBuild(recordings) ? KeptIn(recordings) : null;
        if (kept is not null && WhyNot(start) is { } missing)
        {
            return ToldStory.Show(kept, $"This version can no longer replay the recording: {missing}", paths, parsed, renderer);
        }

        var result = Replay(recordings, draws);
        if (result.Difference is { } difference && IsOfAnotherBuild(recordings))
        {
            var why = $"This version can no longer replay the whole recording: {difference}";
            if (kept is not null)
            {
                return ToldStory.Show(kept, why, paths, parsed, renderer);
            }

            renderer.Show(new Output.Line([Cell.Warn(
                $"{why}. Of the {CountOf(recordings, _ => true)} turns and {CountOf(recordings, turn => turn.Input == TurnInput.Operation)} operations that were recorded, only those before it can be checked.")]));
        }

        Show(result, renderer);
        if (draws)
        {
            DiagramOutputs.Show(parsed, PictureOf(result, start, recordings.Count, $"lab replay {string.Join(' ', paths.Select(DiagramOutputs.Quoted))}"), renderer);
        }

        var exit = Judge(start, result, renderer);
        return result.Difference is not null && IsOfAnotherBuild(recordings) && result.Violation is null ? NotShown : exit;
    }

    /// <summary>Shows what is known about the answers to clients.</summary>
    /// <returns>The exit code.</returns>
    private int Judge(RecordedLine.Start start, ConformanceResult result, IRenderer renderer)
    {
        Explain(start, result, renderer);
        var judge = HistoryJudge.OnCluster(scenarios.Algorithms.All, start.Scenario, start.Parameters);
        if (judge is null || judge.IsCoveredBy(result.Verdicts.Select(verdict => verdict.Property)))
        {
            var leavesAllOut = result.History.Operations.Any(one => one.Outcome == Outcome.Ok)
                && result.Verdicts.Any(verdict => verdict.Kind == VerdictKind.Undecided && verdict.Property.Name == judge?.Property.Name);
            return !result.Passed ? ExitCode.Failed : leavesAllOut ? NotShown : ExitCode.Success;
        }

        var judged = result.IsPartial ? judge.JudgePartial(result.History) : judge.Judge(result.History);
        if (judged.Fault is { } fault)
        {
            renderer.Show(new Output.Line([Cell.Bad($"{judge.Property.Name} is violated: {fault.Reason}")]));
        }
        else if (judged.Doubt is { } doubt)
        {
            renderer.Show(new Output.Line([Cell.Warn($"{judge.Property.Name} is not checked: {doubt}")]));
        }
        else if (judged.Judged == 0)
        {
            renderer.Show(new Output.Line([$"{judge.Property.Name} is not checked: no operation that it is about succeeded."]));
        }
        else if (judged.Judged is { } count)
        {
            renderer.Show(new Output.Line([Cell.Good(judge.Property.Claim), $" Checked on {Counted.Of(count, "successful operation")}."]));
        }

        return !result.Passed || judged.Fault is not null ? ExitCode.Failed : judged.Doubt is null ? ExitCode.Success : NotShown;
    }

    /// <summary>The algorithm's own words for what users broke, as the live verdict has them.</summary>
    private void Explain(RecordedLine.Start start, ConformanceResult result, IRenderer renderer)
    {
        foreach (var broken in result.Verdicts.Where(verdict => verdict is { Kind: VerdictKind.Violated, Property: Property.Always { Covers: not null } }))
        {
            if (BreachWords.OwnWords(scenarios.FormOf(start.Scenario).Live, broken.Property, result.World!) is { } why)
            {
                renderer.Show(new Output.Line([Cell.Bad($"{broken.Property.Name}: {why}.")]));
            }
        }
    }

    /// <summary>The story of a run: what <c>lab replay</c> shows of it.</summary>
    /// <param name="recordings">Of all its nodes.</param>
    /// <param name="stopped">Ends it. If there are verdicts by then, they are kept without the events.</param>
    /// <exception cref="BadInput">They do not belong together.</exception>
    /// <exception cref="OperationCanceledException">It was stopped before there was a verdict.</exception>
    /// <returns>Null if another version recorded it and this one takes other turns.</returns>
    public RecordedStory? StoryFrom(IReadOnlyList<RecordingFile> recordings, CancellationToken stopped)
    {
        var result = Replay(recordings, draws: false, stopped);
        if (result.Difference is not null && IsOfAnotherBuild(recordings))
        {
            return null;
        }

        try
        {
            result = Replay(recordings, draws: true, stopped);
        }
        catch (OperationCanceledException)
        {
            result = result with { Remarks = result.Remarks.Add("Only this summary is kept: there was no time to draw the events.") };
        }

        var exit = Judge(recordings[0].Start, result, new PlainRenderer(TextWriter.Null, TextWriter.Null));
        return KeptStory.Of(
            exit, PictureOf(result, recordings[0].Start, recordings.Count, null), renderer =>
            {
                Show(result, renderer);
                Judge(recordings[0].Start, result, renderer);
            });
    }

    private static RecordedStory? KeptIn(IReadOnlyList<RecordingFile> recordings) =>
        recordings.Select(recording => recording.Story).FirstOrDefault(story => story is not null);

    /// <summary>Why this program cannot build what was recorded; null where it can.</summary>
    private string? WhyNot(RecordedLine.Start start)
    {
        try
        {
            scenarios.Build(start);
            return null;
        }
        catch (BadInput reason)
        {
            return reason.Message;
        }
    }

    private bool IsOfAnotherBuild(IReadOnlyList<RecordingFile> recordings) => recordings[0].Start.Build != scenarios.Algorithms.CheckerBuild;

    private static int CountOf(IReadOnlyList<RecordingFile> recordings, Func<RecordedLine.Turn, bool> which) =>
        recordings.SelectMany(recording => recording.Lines).Count(line => line.Line is RecordedLine.Turn turn && which(turn));

    /// <summary>
    /// Replays the recordings of one run. If those of another version differ only in the form of their states, turns are
    /// compared by what they sent and kept. A staged counterexample is judged as the scenario that the checker explored.
    /// </summary>
    /// <exception cref="BadInput">They do not belong together.</exception>
    public ConformanceResult Replay(
        IReadOnlyList<RecordingFile> recordings, bool draws = false, CancellationToken stopped = default, Scenario? judgedAs = null)
    {
        var first = recordings[0];
        foreach (var other in recordings.Skip(1))
        {
            if (other.Node == first.Node || !other.Start.RunsAs(first.Start))
            {
                throw new BadInput(
                    $"{other.Path} ({other.Node}, {other.Start.Scenario}) and {first.Path} ({first.Node}, {first.Start.Scenario}) are not "
                    + "recordings of two nodes of one lab.");
            }
        }

        try
        {
            var scenario = scenarios.Build(first.Start);
            scenario = judgedAs is null ? scenario : scenario with { Observers = judgedAs.Observers, Properties = judgedAs.Properties };
            var result = Conformance.Replay(scenario, recordings, draws, stopped: stopped);
            if (result.Difference is null || !IsOfAnotherBuild(recordings))
            {
                return result;
            }

            var lenient = Conformance.Replay(scenario, recordings, draws, comparesStates: false, stopped);
            return lenient.Difference is not null ? result : lenient with
            {
                Remarks = lenient.Remarks.Add("States or sentences have another form in this version: the turns are compared by what they sent and kept."),
            };
        }
        catch (BadRecording bad)
        {
            throw new BadInput(bad.Message);
        }
    }

    private static Picture PictureOf(ConformanceResult result, RecordedLine.Start start, int nodes, string? command) => new()
    {
        Title = $"{start.Scenario}, recorded by {nodes} nodes{(result.Violated is { } broken ? $": {broken.Property} is violated" : "")}",
        Source = PictureSource.Cluster,
        Command = command,
        Events = result.Events,
        Violation = result.Violated,
        Remarks = result.Remarks,
    };

    public static void Show(ConformanceResult result, IRenderer renderer)
    {
        renderer.ShowLines(result.Remarks, Tone.Warn);
        var lost = result.Lost > 0 ? $"; {result.Lost} of them were lost when their role crashed or stopped" : "";
        var open = result.Open > 0 ? $"; the last {result.Open} are left out, because the recording does not say whether they reached the disk" : "";
        renderer.Show(new Output.Line([$"{Counted.Of(result.Turns, "turn")} came out the same, state for state{lost}{open}."]));
        if (result.Difference is { } difference)
        {
            renderer.Show(new Output.Line([Cell.Bad($"The first difference: {difference}.")]));
        }

        if (result.Failure is { } failure)
        {
            renderer.Show(new Output.Line([Cell.Bad($"A step fails: {failure}.")]));
        }

        renderer.Show(new Output.Table(["property", "verdict", "at"], [.. result.Verdicts.Select(Row)]));
        var history = result.History.Operations;
        if (history.Count > 0)
        {
            renderer.Show(new Output.Line([
                $"Clients: {Counted.Of(history.Count, "operation")}, {history.Count(one => one.Outcome == Outcome.Ok)} answered, "
                + $"{history.Count(one => one.Outcome == Outcome.Failed)} failed, {history.Count(one => one.Outcome == Outcome.Unknown)} unknown."]));
        }
    }

    private static Cell[] Row(RecordedVerdict verdict) =>
    [
        verdict.Property.Name,
        WordOf(verdict.Kind),
        $"{verdict.Evidence}{verdict.Turn}{(verdict.Error is null ? "" : $": {verdict.Error}")}",
    ];

    /// <summary>What a run that ended says of a property.</summary>
    public static Cell WordOf(VerdictKind kind) => kind switch
    {
        VerdictKind.Violated => Cell.Bad("violated"),
        VerdictKind.Holds => Cell.Good("holds"),
        VerdictKind.Reached => Cell.Good("reached"),
        VerdictKind.NeverReached => "not reached in this run",
        VerdictKind.Skipped => "not checked: the run ended",
        _ => "not checked",
    };
}
