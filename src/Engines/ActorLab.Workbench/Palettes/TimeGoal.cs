using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What time runs to: a step that <paramref name="IsIt"/>.</summary>
public sealed record TimeGoal(string Name, Func<SlowStep, bool> IsIt)
{
    public const string AnyHighlight = TimeSyntax.AnyHighlight;

    /// <summary>How many of the steps that lead to a goal are told.</summary>
    public const int StepsShown = 12;

    /// <summary>The step at which time paused; null if another command came first.</summary>
    public TaskCompletionSource<SlowStep?> Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static TimeGoal Of(Scenario scenario, string moment)
    {
        var kinds = Enum.GetValues<HighlightKind>().ToDictionary(kind => kind.ToString().ToLowerInvariant());
        var messages = MessageNames.Of(scenario);
        return moment == AnyHighlight ? new(moment, step => step.Turn.Highlight is not null)
            : kinds.TryGetValue(moment, out var wanted) ? new(moment, step => step.Turn.Highlight?.Kind == wanted)
            : messages.FirstOrDefault(name => name.Equals(moment, StringComparison.OrdinalIgnoreCase)) is { } message
                ? new(message, step => step.Turn.Kinds.Contains(message))
            : throw new BadInput(Suggest.Unknown("moment", moment, [.. kinds.Keys, AnyHighlight, .. messages]));
    }
}

/// <summary>One thing that happened while time was held.</summary>
/// <param name="Number">From 1.</param>
/// <param name="At">On the scenario's clock.</param>
/// <param name="Turn">In words.</param>
public sealed record SlowStep(long Number, long At, ToldTurn Turn)
{
    public static void Show(OutputWriter output, IEnumerable<SlowStep> steps)
    {
        foreach (var (_, at, turn) in steps)
        {
            output.Line(
                Cell.Dim($"{Millis(at),10}  "), turn.What,
                new Cell(turn.Why == "" ? "" : $" → {turn.Why}", turn.Highlight is null ? Tone.Plain : Tone.Good),
                Cell.Dim(turn.Sends == "" ? "" : $"; sends {turn.Sends}"));
        }
    }

    public static string Millis(long micros) => micros < 10_000_000 ? $"{Math.Max(0, micros) / 1000.0:0.0} ms" : $"{micros / 1e6:0.000} s";
}
