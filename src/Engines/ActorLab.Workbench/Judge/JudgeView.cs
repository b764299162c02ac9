using System.Globalization;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A judgement as people and programs read it.</summary>
internal sealed class JudgeView(IRenderer renderer)
{
    /// <summary>How much of the end of a long order is shown.</summary>
    private const int MostShown = 12;

    public void Show(Judgement judged)
    {
        var result = judged.Result;
        Line(new Cell(judged.Verdict == VerdictKind.Undecided ? "not decided" : WordOf(result.Verdict), judged.Verdict.ToTone()));
        if (result.Reason is { } reason)
        {
            Line(reason);
        }

        renderer.ShowLines(judged.Remarks, Tone.Warn);
        if (result.Culprit is { Broken: { } broken } culprit)
        {
            Explain(judged, culprit, broken);
        }

        var of = judged.Objects == 1 ? "" : $" on {Counted.Of(judged.Objects, "object")}";
        Line($"{judged.Model.Name}: {Counted.Of(judged.Operations.Count, "operation")}{of}, {judged.Coverage}; "
            + $"{Counted.Of(result.Configurations, "configuration")}, {Milliseconds(result.Elapsed)} ms after {Milliseconds(judged.File.Reading)} ms of reading");
    }

    /// <summary>The line of JSON.</summary>
    public static void End(Judgement judged)
    {
        var (model, result) = (judged.Model, judged.Result);
        var culprit = result.Culprit;
        System.Console.Out.WriteLine(JsonSerializer.Serialize(
            new
            {
                Judge = JudgeChoice.Linearizable,
                Model = model.Name,
                Verdict = result.Verdict.ToWord(),
                result.Reason,
                judged.Remarks,
                Operations = judged.Operations.Count,
                result.Judged,
                judged.Objects,
                result.Configurations,
                Seconds = result.Elapsed.TotalSeconds,
                SecondsOfReading = judged.File.Reading.TotalSeconds,
                culprit?.Object,
                Prefix = culprit?.Order.Select(place => judged.Describe(place)).ToArray(),
                State = culprit?.Broken?.State,
                CannotBePlaced = culprit?.Broken is { } broken ? judged.Describe(broken.Operation) : null,
                Open = culprit?.Broken?.Open.Select(place => judged.Describe(place)).ToArray(),
                LongestPrefix = culprit?.Broken?.IsLongest,
                Exit = judged.Verdict.ToExitCode(),
            },
            OutputJson.Options));
    }

    public static string WordOf(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Holds => "linearizable",
        VerdictKind.Violated => "not linearizable",
        _ => "unknown",
    };

    private void Explain(Judgement judged, ObjectJudgement culprit, BrokenPrefix broken)
    {
        var order = culprit.Order;
        Line($"{(culprit.Object is { Length: > 0 } name ? $"For key {name}: the" : "The")} "
            + $"{(broken.IsLongest ? "longest linearizable prefix" : "longest linearizable prefix found")} has this order of {Counted.Of(order.Count, "operation")}"
            + (order.Count > MostShown ? $", of which the last {MostShown} are:" : order.Count > 0 ? ":" : "."));
        for (var i = Math.Max(0, order.Count - MostShown); i < order.Count; i++)
        {
            Line($"  {i + 1,5}  {judged.Describe(order[i])}");
        }

        Line($"It leaves {judged.State}. This fits neither there nor in any other order:");
        Line(Cell.Bad($"         {judged.Describe(broken.Operation)}"));
        if (!broken.Open.IsEmpty)
        {
            Line("These were open too, and do not help:");
            renderer.ShowLines(broken.Open.Take(MostShown).Select(place => $"         {judged.Describe(place)}"));
            if (broken.Open.Count > MostShown)
            {
                Line($"         and {broken.Open.Count - MostShown} more");
            }
        }
    }

    private static string Milliseconds(TimeSpan time) => time.TotalMilliseconds.ToString("0.0", CultureInfo.InvariantCulture);

    private void Line(Cell cell) => renderer.Show(new Output.Line([cell]));
}
