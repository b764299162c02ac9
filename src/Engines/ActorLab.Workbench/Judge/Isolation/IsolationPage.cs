using ActorLab.Checking;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Workbench;

/// <summary>A verdict on isolation: the levels, and the cycles of each anomaly.</summary>
internal static class IsolationPage
{
    private static readonly ReportPart Legend = new("""
        <p class="Dim">An arrow points to the transaction that must come later. <b class="ww">ww</b>: it wrote a later version.
        <b class="wr">wr</b>: it read the other's write. <b class="rw">rw</b>: it wrote a later version than the other read.
        <b class="process">process</b>, <b class="realtime">realtime</b>: it began after the other had finished. Dashed: inferred by the search.</p>
        """);

    public static ReportPage Of(IsolationReport report, string fileName) => new(
        $"Isolation: {fileName}",
        [
            Section("", Table(IsolationView.LevelsOf(report))),
            .. report.Relevant.Select(anomaly => Section(IsolationReport.TitleOf(anomaly), Cycles(report, anomaly))),
        ])
    {
        Banner = new Banner(report.Verdict, report.Headline, [$"{report.Totals}.", .. report.Remarks]),
    };

    /// <summary>What happened, each cycle as a picture and in words, and the transactions.</summary>
    public static ReportPart Cycles(IsolationReport report, Anomaly anomaly) => Join(
    [
        Paragraph(anomaly.Summary),
        .. anomaly.Cycles.Select((cycle, i) => Join(
            IsolationReport.CaseOf(anomaly, i) is { } heading ? Subheading(heading) : Empty,
            new ReportPart($"<div class=\"scroll cycle\">{CycleDrawing.Render(report, cycle)}</div>"),
            Steps(IsolationReport.StepsOf(cycle)))),
        Notes(report.Describe(anomaly)),
        anomaly.Cycles.IsEmpty ? Empty : Legend,
    ]);
}
