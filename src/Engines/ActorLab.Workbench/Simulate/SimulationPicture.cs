using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>A run of the simulator as a picture.</summary>
public static class SimulationPicture
{
    /// <summary>What a watched run shows.</summary>
    /// <param name="run">The run.</param>
    /// <param name="command">The command line that shows it again.</param>
    /// <param name="name">As it was asked for, such as that of a mutant; null for the scenario's own.</param>
    /// <param name="progress">Told how many of all events are drawn.</param>
    /// <param name="withStates">
    /// Whether events have the fingerprint of the state after them, and changes what was there before: only JSON lines show either.
    /// </param>
    public static Picture Of(
        RecordedRun run, string? command, string? name = null, Action<int, int>? progress = null, bool withStates = false)
    {
        var marks = run.MarksOf(withStates);
        marks.Reel.Undone = run.Undone;
        var events = new PictureBuilder();
        foreach (var one in run.Result.Trace)
        {
            progress?.Invoke(events.Count, run.Result.Trace.Count);
            var mark = marks.At(one.Index);
            var place = events.Add(one.At, one.Kind, one.Where, one.Text, one.Peer, one.Message, one.Cause, mark?.State ?? 0);
            if (mark is not null)
            {
                var isHighlighted = mark.Highlight is not null && !run.Undone.Exists(undone => undone.Include(one.Where, one.Index));
                events.Tell(place, mark.Changes, isHighlighted ? mark.Highlight : null);
            }
            else if (one.Fault is { } fault)
            {
                events.Inject(place, fault);
            }
        }

        var violation = run.Result.Violation;
        return new Picture
        {
            Title = $"{name ?? run.Result.Scenario}, seed {run.Result.Seed}"
                + (violation is null ? "" : $": {violation.Property} is violated"),
            Source = PictureSource.Simulator,
            Command = command,
            Events = events.Events(),
            Reel = marks.Reel,
            Violation = violation is null ? null : Explain(run, violation, marks),
        };
    }

    /// <summary>The run's violation in the algorithm's own terms; null if it has none.</summary>
    public static string? OwnWords(RecordedRun run, Seq<ClusterForm> forms) =>
        run.Properties.FirstOrDefault(property => property.Name == run.Result.Violation?.Property) is Property.Always broken
        && run.Broken is { } world && StoryWords.OwnWords(forms, broken, world) is { } clause
            ? $"There, {clause.TrimEnd('.')}."
            : null;

    private static PictureViolation Explain(RecordedRun run, Violation violation, TurnMarks marks)
    {
        var property = run.Properties.FirstOrDefault(property => property.Name == violation.Property);
        var claim = property?.Claim ?? "No turn fails, and no history contradicts itself.";
        var reason = violation.Reason == claim
            ? $"It does not hold from {violation.At.TotalSeconds:0.000000} s on."
            : violation.Detail ?? violation.Reason;
        return new PictureViolation(violation.Property, claim, reason, EventOf(run, violation))
        {
            Facts = property is null || run.Broken is not { } world
                ? []
                : (world with { FirstStates = marks.FirstStates }).Facts(property),
        };
    }

    /// <summary>
    /// The event after which it was violated. A history is wrong from some moment on; what never came true is false after no
    /// single event.
    /// </summary>
    public static int EventOf(RecordedRun run, Violation violation)
    {
        var trace = run.Result.Trace;
        var property = run.Properties.FirstOrDefault(property => property.Name == violation.Property);
        if (property is Property.Temporal)
        {
            return -1;
        }

        if (property is not Property.OfHistory && violation.TraceIndex >= 0)
        {
            return (int)violation.TraceIndex;
        }

        var at = violation.At.Ticks / TimeSpan.TicksPerMicrosecond;
        var last = trace.Count - 1;
        while (last >= 0 && (trace[last].At > at || trace[last].Kind == TraceKind.Violation))
        {
            last--;
        }

        return last;
    }
}
