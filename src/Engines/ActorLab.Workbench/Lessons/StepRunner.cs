using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Runs what is left of a step's commands, and waits for each to come true.</summary>
/// <param name="host">Runs the commands.</param>
/// <param name="write">Gets the commands and their output.</param>
/// <param name="update">Changes the lesson's state, and returns the new one.</param>
internal sealed class StepRunner(ILessonHost host, Action<Output> write, Func<Func<LessonState, LessonState>, LessonState> update)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ExplainAfter = TimeSpan.FromSeconds(1);

    public static Output Echo(string line) =>
        new Output.Line([Cell.Strong($"{(LabSubcommands.IsLabCommand(line) ? "$" : "pbm>")} {line}")]);

    /// <summary>Ends with the step seen or missed, or with the stage set for a goal that the student has yet to try.</summary>
    /// <param name="state">Of the lesson.</param>
    /// <param name="pose">Begins the student's turn; null to go on through the solution.</param>
    /// <param name="stopped">Interrupts the step.</param>
    public async Task Run(LessonState state, Func<LessonState, LessonState>? pose, CancellationToken stopped)
    {
        while (state.Command is { } command)
        {
            if (pose is not null && state.Done == state.Step.Goal?.SetUpCount)
            {
                update(pose);
                return;
            }

            var line = state.Fill(command.Line);
            if (LinePattern.NamesIn(line).FirstOrDefault() is { } name)
            {
                Miss($"This step needs {{{name}}}, which a skipped step would have found.");
                return;
            }

            Show([Echo(line)]);
            var seen = await Observe(command, line, state.Values, stopped).ConfigureAwait(false);
            Show(seen?.Shown() ?? []);
            if (seen is not { Miss: null })
            {
                var within = seen is null || command.Repeats ? $" within {Durations.Format(command.Limit)}" : "";
                Miss($"This step did not come true{within}: {line} {seen?.Miss ?? "did not end"}."
                    + (command.LineNumber > 0 && state.Number > 0 ? $" That is line {command.LineNumber} of the lesson." : ""));
                return;
            }

            state = update(before => before.With(seen));
        }

        update(before => before.Concluded());
    }

    /// <returns>The last complete run of the command; null if its first one outlasted the limit.</returns>
    private async Task<Observation?> Observe(LessonCommand command, string line, Map<string, string> values, CancellationToken stopped)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        if (host.HasRealTime)
        {
            limit.CancelAfter(command.Limit);
        }

        var began = Stopwatch.GetTimestamp();
        var hasExplained = false;
        Observation? seen = null;
        try
        {
            // In simulated time no timer ends the wait, so the pauses are counted too.
            for (var paused = TimeSpan.Zero; ; paused += Pause)
            {
                var outputs = await host.Run(line, limit.Token).ConfigureAwait(false);
                limit.Token.ThrowIfCancellationRequested();
                seen = new Observation(command, outputs, values);
                if (seen.Miss is null || !command.Repeats || paused >= command.Limit)
                {
                    return seen;
                }

                if (!hasExplained && Stopwatch.GetElapsedTime(began) > ExplainAfter)
                {
                    var note = $"waiting, and asking again: so far it {seen.Miss}";
                    update(state => state with { Note = note });
                    write(new Output.Progress(note));
                    hasExplained = true;
                }

                await host.Wait(Pause, limit.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !stopped.IsCancellationRequested)
        {
            return seen;
        }
    }

    private void Miss(string sentence) => update(state => state with { Phase = LessonPhase.Missed, Note = sentence });

    private void Show(IEnumerable<Output> outputs)
    {
        const int maxKept = 500; // A step can be tried again any number of times.
        var all = outputs.ToList();
        update(state => state with { Transcript = [.. state.Transcript.Concat(all).TakeLast(maxKept)] });
        all.ForEach(write);
    }
}
