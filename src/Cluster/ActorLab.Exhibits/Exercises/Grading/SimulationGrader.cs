using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>Grades a part with the simulator.</summary>
internal static class SimulationGrader
{
    /// <summary>Only a solution whose messages multiply takes this many turns.</summary>
    private const int MaxTurns = 100_000;

    /// <summary>The story of a liveness failure is cut short, because the rest of its run is only timers.</summary>
    private const int MaxStepsOfWaiting = 25;

    private const int MaxSteps = 300;

    private static readonly TimeSpan ShrinkTime = TimeSpan.FromSeconds(5);

    public static PartGrade Grade(
        AlgorithmSet algorithms, Submission submission, Part.Simulated part, PartGrade blank, bool shrinks, CancellationToken late)
    {
        var name = submission.NameOf(part);
        var (scenario, options) =
            new SimulationRequest(name, new Dictionary<string, int>(), 1, part.Time, part.Quiet, part.Faults, null).Build(algorithms);
        var again = $"simulate {name} --faults {part.Faults} --time {part.Time.TotalSeconds}s --quiet {part.Quiet.TotalSeconds}s";
        var goals = scenario.Properties.OfType<Property.Sometimes>().Select(goal => goal.Name).ToList();
        var answered = 0;
        for (var seed = 1; seed <= part.Runs; seed++)
        {
            options = options with { Seed = seed, MaxTurns = MaxTurns };
            blank = blank with { Again = $"{again} --seed {seed}" };
            switch (Simulator.Run(scenario, options, late))
            {
                case null:
                    return blank.As(VerdictKind.Undecided, Grader.OutOfTime);
                case { Violation: not null } failed:
                    return Shortened(submission, scenario, options, failed, blank, shrinks, late);
                case { Ending: Ending.TurnsAreUp } flood:
                    return blank.As(VerdictKind.Violated, $"The nodes took {MaxTurns:N0} turns in {flood.VirtualTime.TotalSeconds:0.0} s: "
                        + "look for messages or timers that cause each other without end.");
                case var result when result.Verdicts.FirstOrDefault(verdict => verdict.Doubt is not null) is { } open:
                    return blank.As(VerdictKind.Undecided, $"{open.Property} was not checked: {open.Doubt}");
                case var result:
                    goals.RemoveAll(goal => result.FindingOf(goal) == VerdictKind.Reached);
                    answered += result.History.Operations.Count(operation => operation.Outcome == Outcome.Ok);
                    break;
            }
        }

        blank = blank with { Again = $"{again} --runs {part.Runs}" };
        return goals is [var missed, ..]
            ? blank.As(VerdictKind.Violated, $"None of {part.Runs} runs is one in which {missed}.")
            : blank.As(VerdictKind.Holds, $"No violation in {part.Runs:N0} runs with {Counted.Of(answered, "operation")}.");
    }

    private static PartGrade Shortened(
        Submission submission, Scenario scenario, SimulationOptions options, SimulationResult failed, PartGrade blank,
        bool shrinks, CancellationToken late)
    {
        var shrunk = failed.Violation!.Property == SimulationRun.Determinism || !shrinks ? null
            : Shrinker.Shrink(scenario, options, new ShrinkOptions { Limit = ShrinkTime, Cancellation = late });
        var turns = new List<TurnSeen>();
        var result = shrunk is null ? failed
            : Simulator.Run(scenario, shrunk.Options with { Record = true, RecordStates = false, Watch = turns.Add });
        var violation = result.Violation ?? failed.Violation;
        var property = (options.Properties ?? []).FirstOrDefault(known => known.Name == violation.Property);
        var clause = property is Property.Always always ? always.Explain?.Invoke(result.World)
            : property?.Name == Referee.Termination ? submission.Referee.Unanswered(result.World)
            : null;
        var sentence = property is null
            ? $"{violation.Where?.ToString() ?? "The solution"} failed: {violation.Reason}"
            : clause is null ? $"{property.Name} is violated. {violation.Reason}"
            : $"{property.Name} is violated: {clause}.";
        blank = blank.As(VerdictKind.Violated, sentence) with { Property = property?.Name };
        if (shrunk is null)
        {
            return blank;
        }

        var story = StoryOf(turns, result, violation);
        var shown = story with { Steps = story.Steps.Take(property is Property.Temporal ? MaxStepsOfWaiting : MaxSteps) };
        var lines = $"{shown}".Split('\n', StringSplitOptions.RemoveEmptyEntries).ToList();
        if (story.Steps.Count - shown.Steps.Count is > 0 and var more)
        {
            lines.Add($"    and {Counted.Of(more, "more step")}");
        }

        if (result.Counts.Dropped > 0)
        {
            lines.Add("    Messages that no step receives were lost.");
        }

        return blank with { Steps = story.Steps.Count, Story = lines };
    }

    /// <summary>The turns and crashes of a run, in the checker's form.</summary>
    private static Story StoryOf(List<TurnSeen> turns, SimulationResult result, Violation violation)
    {
        var boots = turns.Where(turn => turn.Input is Input.Boot).DistinctBy(turn => turn.Where).ToList();
        var crashes = result.Trace.Where(one => one.Kind == TraceKind.Crash)
            .Select(one => (one.Index, Step: new StoryStep(StepKind.Crash, one.Where, null, null, null, [])));
        var thrown = result.Trace
            .Where(one => violation.Error is not null && one.Kind is TraceKind.Deliver or TraceKind.Operation or TraceKind.Expire)
            .TakeLast(1).Where(one => turns.TrueForAll(turn => turn.Index != one.Index))
            .Select(one => (one.Index, Step: StoryStep.Of($"{one.Where} {EventText.Line(one)}", [], violation.Reason)));
        return new Story(
            [.. boots.Select(StepOf)],
            [.. turns.Except(boots).Select(turn => (turn.Index, Step: StepOf(turn))).Concat(crashes).Concat(thrown)
                .OrderBy(one => one.Index).Select(one => one.Step)]);
    }

    private static StoryStep StepOf(TurnSeen turn) => new(
        turn.Input switch
        {
            Input.Deliver deliver => deliver.Sender == Address.Outside ? StepKind.Operation : StepKind.Deliver,
            Input.Expire => StepKind.Expire,
            _ => StepKind.Boot,
        },
        turn.Where, turn.Input, turn.Before, turn.After, [.. turn.Effects]);
}
