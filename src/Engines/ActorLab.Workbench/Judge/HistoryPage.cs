using ActorLab.Checking;
using ActorLab.Core;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Workbench;

/// <summary>A verdict on linearizability as lanes, with numbers for the order that was found and red for what cannot be placed.</summary>
public static class HistoryPage
{
    /// <summary>A browser is slow with more bars than this. Of a longer history the part around the fault is drawn.</summary>
    private const int MaxBars = 4_000;
    private const int BarsAfterFault = 20;

    /// <summary>So many letters of each bar can be read; all of what cannot be placed, within reason.</summary>
    private const int MaxLetters = 18;
    private const int MaxLettersOfFault = 2_000;

    private const string Cut =
        "<span><svg width=\"8\" height=\"16\"><line class=\"cut\" x1=\"4\" x2=\"4\" y1=\"0\" y2=\"16\"/></svg>where the prefix ends</span>";
    private const string Place = "<span><b>7</b>its place in the order</span>";

    public static ReportPage Of(Judgement judged)
    {
        var all = $"{Counted.Of(judged.Operations.Count, "operation")}{(judged.Objects == 1 ? "" : $" on {Counted.Of(judged.Objects, "key")}")}";
        var shown = ShownOf(judged, MaxBars);
        var drawn = judged.Result.Culprit?.Object is { Length: > 0 } key
            ? Paragraph("Drawn: key ", Cell.Strong(key), $", {shown.Count} of its "
                + $"{Counted.Of(judged.Operations.Count(operation => judged.Model.ObjectOf(operation) == key), "operation")}. "
                + $"The history has {all}.")
            : Paragraph($"Drawn: {shown.Count} of {all}.");
        var hover = Paragraph(Cell.Dim("Hover over a bar for its details and its lines in the file."));
        return new ReportPage($"Linearizability: {judged.Model.Name}", Section("", drawn, Lanes(judged, shown), hover))
        {
            Banner = new Banner(
                judged.Verdict, JudgeView.WordOf(judged.Result.Verdict), judged.Sentence,
                string.Join(' ', [$"{judged.Coverage}.", .. judged.Remarks])),
            Command = judged.Command,
        };
    }

    /// <summary>The operations around the fault, for a report that has other parts too.</summary>
    public static ReportPart Around(Judgement judged) => Lanes(judged, ShownOf(judged, 3 * BarsAfterFault));

    private static ReportPart Lanes(Judgement judged, List<int> shown)
    {
        var (culprit, numbers) = (judged.Result.Culprit, shown.ToDictionary(i => i, _ => 0));
        foreach (var (number, i) in (culprit is null ? judged.Result.Objects : [culprit]).SelectMany(one => one.Order.Index()))
        {
            if (numbers.ContainsKey(i))
            {
                numbers[i] = number + 1;
            }
        }

        var bars = shown.ToDictionary(
            i => i, i => new Bar(LabelOf(judged, i), judged.Describe(i), numbers[i], culprit is not null && numbers[i] == 0));
        var lanes = LanesDrawing.Of(judged.Operations, bars, culprit?.Broken?.Operation);
        if (culprit?.Broken is not { } broken)
        {
            var order = judged.Verdict == VerdictKind.Holds
                ? Paragraph("The numbers give an order, per key, that explains every reply.")
                : Empty;
            return Join(order, lanes, LanesDrawing.Legend(Place));
        }

        return Join(
            Paragraph(
                $"The numbers are an order of the longest linearizable prefix{(broken.IsLongest ? "" : " that was found")}, which leaves ",
                Cell.Strong(judged.State), ". In red, fitting no order: ", Cell.Strong(judged.Describe(broken.Operation)), "."),
            lanes,
            LanesDrawing.Legend(
                LanesDrawing.Swatch("bad", "its answer fits no order"),
                LanesDrawing.Swatch("ok other", "faded: not in the order of the prefix"), Cut, Place));
    }

    /// <summary>The operations of the object that is broken; of many, those around the fault.</summary>
    private static List<int> ShownOf(Judgement judged, int max)
    {
        var all = Enumerable.Range(0, judged.Operations.Count);
        if (judged.Result.Culprit is not { Broken: { } broken } culprit)
        {
            return [.. all.Take(max)];
        }

        var end = judged.Operations[broken.Operation].CompletedAt!.Value;
        var own = all.Where(i => culprit.Object is null || judged.Model.ObjectOf(judged.Operations[i]) == culprit.Object).ToList();
        var (early, late) = (own.Where(i => judged.Operations[i].InvokedAt <= end), own.Where(i => judged.Operations[i].InvokedAt > end));
        return [.. early.Where(i => i != broken.Operation).TakeLast(max - BarsAfterFault - 1).Append(broken.Operation).Order(),
            .. late.Take(BarsAfterFault)];
    }

    /// <summary>What a bar says: without the key where all are of one.</summary>
    private static string LabelOf(Judgement judged, int i)
    {
        var label = judged.Model.Describe(judged.Operations[i]);
        if (judged.Result.Culprit?.Object is { Length: > 0 } key
            && label.IndexOf(' ', StringComparison.Ordinal) is > 0 and var at && label.AsSpan(at + 1).StartsWith(key))
        {
            label = $"{label[..at]}{label[(at + 1 + key.Length)..]}";
        }

        return judged.Result.Culprit?.Broken?.Operation == i
            ? Abridge.Middle(SafeText.Escape(label), MaxLettersOfFault)
            : SafeText.Shorten(SafeText.Escape(label), MaxLetters);
    }
}
