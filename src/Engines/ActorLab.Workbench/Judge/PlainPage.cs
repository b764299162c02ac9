using System.Globalization;
using ActorLab.Checking;
using ActorLab.Core;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Workbench;

/// <summary>The verdict of a <see cref="PlainJudge"/>: its figures, and the operations that prove a failure.</summary>
public static class PlainPage
{
    private const int Neighbours = 5;
    private const int MaxLetters = 24;
    private const int MaxLettersOfProof = 48;

    public static ReportPage Of(PlainJudge judge, FileHistory file, HistoryVerdict verdict, string fileName) => new(
        $"{judge.Name}: {fileName}",
        verdict.Proof.IsEmpty ? Empty : Section("The operations that prove it", Proof(file, verdict)),
        Section("What was checked", Paragraph(judge.Claim), Paragraph($"{Totals(file.History, verdict)}."), Figures(verdict)))
    {
        Banner = Banner.Of(verdict) with { Sentences = [verdict.Sentence, .. verdict.Remarks] },
    };

    public static ReportPart Figures(HistoryVerdict verdict) => verdict.Figures.Count == 0 ? Empty : Table(new Output.Table(
        [.. verdict.Figures.Keys.Select(Column.Right)], [[.. verdict.Figures.Values.Select(value => (Cell)TextOf(value))]]));

    /// <summary>The proof as a list, and as lanes among the operations on the same key that are closest to the impossible one.</summary>
    public static ReportPart Proof(FileHistory file, HistoryVerdict verdict)
    {
        if (verdict.Proof.IsEmpty)
        {
            return Empty;
        }

        var (operations, culprit) = (file.History.Operations, verdict.Proof.Last);
        var bars = verdict.Proof.Index().ToDictionary(one => one.Item, one => BarOf(one.Item, one.Index + 1));
        var key = ((PlainCall)operations[culprit].Command).Key;
        var (before, after) =
            (Enumerable.Range(1, culprit).Select(i => culprit - i), Enumerable.Range(culprit + 1, operations.Count - culprit - 1));
        foreach (var i in Near(before).Concat(Near(after)))
        {
            bars.TryAdd(i, BarOf(i, 0));
        }

        return Join(
            Steps(verdict.Proof.Select(i => Describe(file, i))),
            LanesDrawing.Of(operations, bars, culprit),
            LanesDrawing.Legend(
                LanesDrawing.Swatch("bad", "the impossible answer"), LanesDrawing.Swatch("ok other", "faded: not part of the proof")));

        IEnumerable<int> Near(IEnumerable<int> places) =>
            places.Where(i => operations[i].Command is PlainCall call && call.Key == key).Take(Neighbours);

        Bar BarOf(int i, int number) =>
            new(SafeText.Shorten(PlainCall.Describe(operations[i]), number > 0 ? MaxLettersOfProof : MaxLetters), Describe(file, i), number,
                number == 0);
    }

    /// <summary>One operation with its client and its place.</summary>
    public static string Describe(FileHistory file, int place)
    {
        var operation = file.History.Operations[place];
        return $"{PlainOperation.NameOf(operation.Client)}  {SafeText.Shorten(PlainCall.Describe(operation), 300)}  "
            + $"({file.PlaceOf(operation)})";
    }

    /// <summary>Such as <c>9 operations, 5 answers judged, 1 failed, 2 unknown</c>.</summary>
    public static string Totals(History history, HistoryVerdict verdict) =>
        $"{Counted.Of(history.Operations.Count, "operation")}, {Counted.Of(verdict.Judged, "answer")} checked, "
        + $"{history.Operations.Count(one => one.Outcome == Outcome.Failed):N0} failed, "
        + $"{history.Operations.Count(one => one.Outcome == Outcome.Unknown):N0} unknown";

    public static string TextOf(double figure) => figure.ToString("#,0.###", CultureInfo.InvariantCulture);
}
