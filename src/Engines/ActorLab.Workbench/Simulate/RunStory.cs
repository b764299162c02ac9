using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The story of a simulated run, which its file keeps.</summary>
internal static class RunStory
{
    /// <summary>Of a longer run without a violation only the words are kept: drawing it would take longer than the run.</summary>
    internal const long MaxTurns = 2_000;

    /// <summary>Runs it once more: a simulation records no events, which keeps thousands of runs cheap.</summary>
    /// <param name="algorithms">Those of the program.</param>
    /// <param name="file">The run, as it is kept.</param>
    public static RecordedStory Of(AlgorithmSet algorithms, SimulationFile file)
    {
        if (file.Violation is null && file.Turns > MaxTurns)
        {
            return Of(file, [], [FormattableString.Invariant($"Events are kept for runs of up to {MaxTurns:N0} turns, and for those with a violation.")]);
        }

        var run = RunReplay.Again(algorithms, file, RunSight.FullMarks);
        return KeptStory.Of(file.Exit, SimulationPicture.Of(run, null, file.Request.Name, withStates: true), renderer => ShowAll(file, renderer));
    }

    /// <summary>The story in the file; if it has none, one made of its operations and faults.</summary>
    public static RecordedStory StoryOrDecisions(SimulationFile file)
    {
        if (file.Story is not null)
        {
            return file.Story;
        }

        var events = new PictureBuilder();
        foreach (var (at, kind, where, text) in Decided(file).OrderBy(one => one.At))
        {
            events.Add(at.Ticks / TimeSpan.TicksPerMicrosecond, kind, where, text, kind == TraceKind.Operation ? Address.Outside : null);
        }

        return Of(file, events.Events(), ["The file has the operations and faults, but not what the roles did."]);
    }

    /// <summary>Shows what was run, and the result.</summary>
    public static void ShowHead(SimulationFile file, IRenderer renderer)
    {
        var request = file.Request;
        renderer.Show(new Output.Line([
            $"{request.Name}{string.Concat(request.Values.Select(pair => $" {pair.Key}={pair.Value}"))}, seed {request.Seed}, {RunReplay.FaultsOf(request)}"
            + (file.Decisions is { } decisions ? $", shrunk to {decisions}" : "")]));
        renderer.Show(new Output.Line([file.Violation is { } broken
            ? Cell.Bad(FormattableString.Invariant($"{broken.Property} broken at {broken.At.TotalSeconds:0.000000} s{(broken.Where is { } where ? $" by {where}" : "")} (event {broken.Event}): {broken.Reason}"))
            : Cell.Good("Nothing was violated.")]));
    }

    private static RecordedStory Of(SimulationFile file, Seq<PictureEvent> events, Seq<string> remarks) => KeptStory.Of(
        file.Exit,
        new Picture
        {
            Title = $"{file.Request.Name}, seed {file.Request.Seed}{(file.Violation is { } broken ? $": {broken.Property} is violated" : "")}",
            Source = PictureSource.Simulator,
            Events = events,
            Violation = file.Violation is { } violation ? new PictureViolation(violation.Property, violation.Reason, "", -1) : null,
            Remarks = remarks,
        },
        renderer => ShowAll(file, renderer));

    private static void ShowAll(SimulationFile file, IRenderer renderer)
    {
        ShowHead(file, renderer);
        renderer.Show(new Output.Line([FormattableString.Invariant($"{file.Turns:N0} turns, trace {file.TraceHash}.")]));
    }

    private static IEnumerable<(TimeSpan At, TraceKind Kind, Address Where, string Text)> Decided(SimulationFile file) =>
        (file.Decisions?.Operations ?? []).Select(one => (one.At, TraceKind.Operation, one.Target, one.Text))
        .Concat((file.Decisions?.Faults ?? file.Request.Plan?.Schedule ?? []).Select(one => (one.At, TraceKind.Fault, Address.Outside, $"{one.Action}")));
}
