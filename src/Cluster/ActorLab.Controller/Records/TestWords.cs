using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The parts of a run's record in words, for the terminal and for its page.</summary>
public static class TestWords
{
    public static Cell WordOf(VerdictKind verdict) =>
        verdict == VerdictKind.NotJudged ? Cell.Dim("not checked") : new Cell(verdict.ToWord(), verdict.ToTone());

    public static string OperationsOf(TestRecord record) => record.Operations switch
    {
        { Succeeded: 0, Failed: 0, Unknown: 0 } => "none",
        { Succeeded: 0 } figures => $"none succeeded, {figures.Failed:N0} failed, {UnknownOf(figures)}",
        var figures =>
            $"{figures.Succeeded:N0} succeeded ({figures.SucceededUnderFaults:N0} before the healing, {figures.PerSecond:#,0.#} a second), "
            + $"{figures.Failed:N0} failed, {UnknownOf(figures)}; "
            + $"median {figures.MedianMillis:0.#} ms, 99th percentile {figures.P99Millis:#,0.#} ms",
    };

    public static string FaultsOf(TestRecord record) => record.Faults.Count == 0 ? "none"
        : string.Join(", ", record.Faults.CountBy(fault => fault.Kind).Select(kind => kind.Key switch
        {
            "crash" => Counted.Of(kind.Value, "crash", "crashes"),
            "slow" => Counted.Of(kind.Value, "slow spell"),
            "clock" => Counted.Of(kind.Value, "clock jump"),
            "messages" => "message faults",
            _ => Counted.Of(kind.Value, kind.Key),
        })) + (record.Faults.Count(fault => !fault.DidBite) is > 0 and var idle ? $"; {idle} did nothing" : "; each had an effect");

    /// <summary>A path as it is shown: relative if it lies below the working directory.</summary>
    public static string Shown(string path)
    {
        var relative = Path.GetRelativePath(".", path);
        return relative.StartsWith("..", StringComparison.Ordinal) ? path : relative;
    }

    private static string UnknownOf(OperationFigures figures) =>
        $"{figures.Unknown:N0} unknown{(figures.Unanswered > 0 ? $" ({figures.Unanswered:N0} had no answer)" : "")}";
}
