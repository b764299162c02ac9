using System.CommandLine;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A run does not replay as it was recorded. The message is half a sentence that says where it differs.</summary>
internal sealed class TakesOtherSteps(string where) : Exception(where)
{
    /// <param name="name">What the file is a run of.</param>
    /// <param name="isOfThisBuild">Whether this build made the file: then no change of the code explains it.</param>
    public CommandFailed AsFailure(string name, bool isOfThisBuild) => new(
        $"The file does not replay with this build: {Message}."
        + (isOfThisBuild ? $" This build made it, so either the file was changed, or a role is not deterministic: lab check {name} names such a role." : ""));
}

/// <summary>Shows the story kept with a run that this version can no longer replay.</summary>
internal static class ToldStory
{
    /// <param name="story">The story.</param>
    /// <param name="why">What this version can no longer do with it, and why.</param>
    /// <param name="paths">What was to be replayed.</param>
    /// <param name="parsed">The command line.</param>
    /// <param name="renderer">Where it is shown.</param>
    /// <param name="steps">The texts of the steps, for a counterexample.</param>
    /// <returns>The exit code of the command that found it.</returns>
    /// <exception cref="BadInput">The story is damaged.</exception>
    public static int Show(
        RecordedStory story, string why, IReadOnlyList<string> paths, ParseResult parsed, IRenderer renderer, IReadOnlyList<string>? steps = null)
    {
        var picture = KeptStory.PictureOf(story, SafeText.Shorten(paths[0], 200)) with
        {
            Command = $"lab replay {string.Join(' ', paths.Select(DiagramOutputs.Quoted))}",
        };
        renderer.Show(new Output.Line([Cell.Warn($"{why.TrimEnd('.')}. This is what was recorded:")]));
        renderer.ShowLines(story.Words);
        if (DiagramOutputs.AnyWanted(parsed))
        {
            DiagramOutputs.Show(parsed, picture, renderer);
            return story.Exit;
        }

        foreach (var (text, tone) in Lines(picture, steps))
        {
            renderer.Show(new Output.Line([new Cell(text, tone)]));
        }

        return story.Exit;
    }

    /// <summary>Each event, followed by what it changed and sent.</summary>
    internal static IEnumerable<(string Text, Tone Tone)> Lines(Picture picture, IReadOnlyList<string>? steps = null)
    {
        var step = 0L;
        foreach (var one in picture.Events)
        {
            var trace = one.Trace;
            if (trace.Kind is TraceKind.Send or TraceKind.Note or TraceKind.Report && trace.Cause >= 0)
            {
                yield return ($"      {EventText.Line(trace)}", Tone.Dim);
                continue;
            }

            var isStep = steps is not null && trace.At != step && trace.At > 0 && trace.At <= steps.Count;
            step = trace.At;
            yield return (isStep ? $"{trace.At,3} {steps![(int)trace.At - 1]}" : $"{Time(picture.Source, trace.At)} {Place(trace)}{EventText.Line(trace)}", ToneOf(trace.Kind));
            if (one.Highlight is { } highlight)
            {
                yield return ($"      * {highlight.Text}", Tone.Good);
            }

            foreach (var change in trace.Kind == TraceKind.Boot ? [] : one.Changes)
            {
                yield return ($"      {change}", Tone.Plain);
            }
        }

        if (picture.Violation is { } violation)
        {
            yield return ($"{violation.Property}: {violation.Claim} {violation.Reason}".TrimEnd(), Tone.Bad);
        }

        foreach (var remark in picture.Remarks)
        {
            yield return (remark, Tone.Dim);
        }
    }

    private static string Time(PictureSource source, long at) => source == PictureSource.Checker
        ? at.ToString(CultureInfo.InvariantCulture).PadLeft(3)
        : $"{EventText.Time(source, at),11} s";

    private static string Place(TraceEvent one) =>
        one.Where == Address.Outside || one.Kind == TraceKind.Step ? ""
        : string.IsNullOrEmpty(one.Where.Role) ? $"{one.Where.Node} "
        : $"{one.Where} ";

    private static Tone ToneOf(TraceKind kind) => kind switch
    {
        TraceKind.Violation => Tone.Bad,
        TraceKind.Crash or TraceKind.Fault or TraceKind.Drop or TraceKind.Restart or TraceKind.Pause or TraceKind.Resume => Tone.Warn,
        _ => Tone.Plain,
    };
}
