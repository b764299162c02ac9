using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>What <c>lab simulate --tests</c> shows in the terminal.</summary>
internal sealed class SuiteView(IRenderer renderer, bool isTerminal)
{
    /// <summary>More stable or skipped tests than this share one row, if they are alike.</summary>
    private const int MaxAlikeRows = 20;

    private readonly TestView _tests = new(renderer, isTerminal);
    private readonly OutputWriter _output = new(renderer.Show);

    public static string WordOf(TestStatus status) => status switch
    {
        TestStatus.Stable => "stable",
        TestStatus.Skipped => "skipped",
        TestStatus.NotSimulated => "not simulated",
        TestStatus.Flaky => "flaky",
        _ => "always failing",
    };

    public static IEnumerable<string> DetailsOf(TestVerdict test) => test.Details.Select(Secrets.Hide)
        .Concat(test.Replay is null ? [] : [$"lab replay {ShellWord.Of(TestWords.Shown(test.Replay))}"]);

    public void Remark(string text) => renderer.Show(new Output.Progress(Secrets.Hide(text)));

    public void Progress(TestVerdict test, int done, int all, TimeSpan took)
    {
        Action<string> show = done == 1 || test.Status >= TestStatus.NotSimulated ? Remark : _tests.Progress;
        show($"{done:N0} of {Counted.Of(all, "test")} in {took.TotalSeconds:0} s; {Secrets.Hide(test.Name)} is {WordOf(test.Status)}");
    }

    /// <summary>The reasons come first, so that the table and the sum are what stays on the screen.</summary>
    public void Show(string project, IReadOnlyList<TestVerdict> tests, int all, SuiteRequest request, TimeSpan took)
    {
        if (tests.Count == 0)
        {
            return;
        }

        var ordered = tests.OrderBy(test => test.Status).ThenByDescending(test => test.SurvivesSeconds).ToList();
        foreach (var test in ordered.Where(test => test.Status >= TestStatus.NotSimulated || test.Details.Count > 0))
        {
            _output.Line(Cell.Strong(Secrets.Hide(test.Name)), ": ", StatusOf(test));
            _output.Line($"  {Secrets.Hide(test.Sentence)}");
            foreach (var line in DetailsOf(test))
            {
                _output.Line($"  {line}", Tone.Dim);
            }

            _output.Line("");
        }

        _output.Table(
            ["test", "result", Column.Right("failed"), "cause", Column.Right("survives")],
            ordered.GroupBy(test => (test.Status, test.SurvivesSeconds)).SelectMany(alike => RowsOf([.. alike])));
        var counts = ordered.CountBy(test => test.Status).Select(same => $"{same.Value:N0} {WordOf(same.Key)}");
        var known = tests.Count(test => test.IsKnown);
        _output.Line(
            $"{project}, {(tests.Count < all ? $"{tests.Count:N0} of " : "")}{Counted.Of(all, "test")}: ",
            new Cell(string.Join(", ", counts), tests.Select(test => test.Counts).Worst().ToTone()),
            known == 0 ? "" : $"; {known:N0} of them known");
        _tests.Row("simulated", $"{Counted.Of(tests.Sum(test => (long)test.Schedules), "schedule")} in {took.TotalSeconds:0.0} s, "
            + $"with stalls of up to {request.Schedules.MaxStall.TotalMilliseconds:N0} ms");
        if (tests.Any(test => test.SurvivesSeconds is not null))
        {
            _tests.Row("survives", "the longest stall that a test passed at a sample of its steps, first of all at its time limits");
        }

        foreach (var mended in tests.Where(test => test.Status == TestStatus.Stable && request.Known.Has(test.Name)))
        {
            _tests.Row("stable now", $"{Secrets.Hide(mended.Name)}, which is listed as known");
        }
    }

    public void ShowList(string path) =>
        _tests.Row("list", $"{TestWords.Shown(path)}; keep a copy for --known-flaky, and only new ones fail");

    private static IEnumerable<Cell[]> RowsOf(List<TestVerdict> alike) =>
        alike[0].Status <= TestStatus.Skipped && alike.Count > MaxAlikeRows
            ? [RowOf(alike[0], Counted.Of(alike.Count, "test"))]
            : alike.Select(test => RowOf(test, Secrets.Hide(test.Name)));

    private static Cell[] RowOf(TestVerdict test, string name) =>
    [
        name, StatusOf(test),
        test.Status is TestStatus.Skipped or TestStatus.NotSimulated ? "" : $"{test.Failures:N0} of {test.Schedules:N0}",
        Secrets.Hide(test.Cause ?? ""), test.SurvivesSeconds is { } seconds ? $"{seconds:0.###} s" : "",
    ];

    private static Cell StatusOf(TestVerdict test) => new(
        WordOf(test.Status) + (test.IsKnown ? ", known" : ""), test.IsKnown ? Tone.Dim : test.Verdict?.ToTone() ?? Tone.Dim);
}
