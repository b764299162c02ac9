using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A verdict on isolation as text and as JSON.</summary>
internal static class IsolationView
{
    public static void Show(IsolationReport report, IRenderer renderer)
    {
        Line(Toned(report.Headline, report.Passes));
        renderer.ShowLines(report.Remarks, Tone.Warn);
        foreach (var anomaly in report.Relevant)
        {
            Line(Cell.Strong(IsolationReport.TitleOf(anomaly)));
            renderer.ShowLines(Explain(report, anomaly).Select(line => $"  {line}"));
        }

        if (report.Level is null)
        {
            renderer.Show(LevelsOf(report));
        }

        Line($"{report.Totals}; read in {report.File.Reading.TotalMilliseconds:N0} ms, checked in {report.Result.Elapsed.TotalMilliseconds:N0} ms");

        void Line(Cell cell) => renderer.Show(new Output.Line([cell]));
    }

    public static Output.Table LevelsOf(IsolationReport report) => new(
        ["level", "verdict", "by"],
        [
            .. IsolationLevel.All.Select(level => new Cell[]
            {
                level.Name, Toned(IsolationReport.WordOf(report.Result.Holds[level]), report.Result.Holds[level]), report.Against(level),
            }),
        ]);

    public static string JsonOf(IsolationReport report) => JsonSerializer.Serialize(
        new
        {
            Judge = JudgeChoice.Isolation,
            Anomalies = report.Result.Anomalies.Select(anomaly => anomaly.Name).Order(StringComparer.Ordinal),
            Strongest = report.Result.Strongest ?? "unknown",
            Level = report.Level?.Name,
            Holds = IsolationLevel.All.ToDictionary(level => level.Name, level => report.Result.Holds[level]),
            Findings = report.Result.Anomalies.Select(anomaly => new
            {
                anomaly.Name,
                anomaly.CommonName,
                RulesOut = anomaly.RulesOut.Name,
                anomaly.Summary,
                Transactions = report.Describe(anomaly, isAbridged: false),
                Cycles = anomaly.Cycles.Select(cycle => cycle.Select(edge => new
                {
                    From = Anomaly.NameOf(edge.From),
                    To = Anomaly.NameOf(edge.To),
                    Kind = edge.Label,
                    edge.Earlier?.Key,
                    Text = edge.ToString(),
                    Witness = edge.Witness is { } read ? Anomaly.NameOf(read.Transaction) : null,
                })),
            }),
            report.Result.Reason,
            Remarks = report.Notes,
            Transactions = report.File.Txns.Count,
            report.Result.Judged,
            report.Result.LeftOut,
            Seconds = report.Result.Elapsed.TotalSeconds,
            SecondsOfReading = report.File.Reading.TotalSeconds,
            report.Verdict,
            report.Exit,
        },
        OutputJson.Options);

    private static IEnumerable<string> Explain(IsolationReport report, Anomaly anomaly)
    {
        List<string> lines = [.. report.Describe(anomaly), anomaly.Summary];
        for (var i = 0; i < anomaly.Cycles.Count; i++)
        {
            lines.AddRange(IsolationReport.CaseOf(anomaly, i) is { } heading ? [heading] : []);
            lines.AddRange(IsolationReport.StepsOf(anomaly.Cycles[i]).Select((step, number) => $"  {number + 1}. {step}"));
        }

        return lines;
    }

    private static Cell Toned(string text, bool? isGood) => isGood switch { true => Cell.Good(text), false => Cell.Bad(text), null => Cell.Warn(text) };
}
