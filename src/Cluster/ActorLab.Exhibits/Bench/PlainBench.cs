using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>
/// The third table of <c>lab bench judge</c>: from a file of JSON lines to the verdict and its page, for each plain judge and for the store
/// with
/// short keys. The memory is what stays live at the end, when history, verdict and page are all still there.
/// </summary>
internal static class PlainBench
{
    private const int OperationsPerKey = 200;

    public static void Run(int rounds, int operations, IRenderer renderer, CancellationToken stopped)
    {
        renderer.Show(new Output.Line(
            [$"{operations:N0} operations of 10 clients in a file of JSON lines; medians of {Counted.Of(rounds, "round")}"]));
        var (rows, path) = (new List<Cell[]>(), Path.GetTempFileName());
        try
        {
            foreach (var name in PlainJudges.All.Select(judge => judge.Name).Append(KvStoreModel.ModelName))
            {
                renderer.Show(new Output.Progress(name));
                var runs = Enumerable.Range(1, rounds).Select(seed =>
                {
                    stopped.ThrowIfCancellationRequested();
                    Write(name, seed, operations, path);
                    return Measure(name, path);
                }).ToList();
                rows.Add([Cell.Strong(name),
                    .. runs[0].Select((_, i) => (Cell)$"{runs.Select(run => run[i]).Order().ElementAt(rounds / 2):N0}")]);
            }
        }
        finally
        {
            File.Delete(path);
        }

        renderer.Show(new Output.Table(
            ["checker", Column.Right("file MB"), Column.Right("reading ms"), Column.Right("checking ms"), Column.Right("page ms"),
                Column.Right("live MB")], rows));
    }

    private static void Write(string name, int seed, int operations, string path) => HistoryFile.Save(
        path,
        name == KvStoreModel.ModelName
            ? HistoryGenerator.Of(seed, new HistoryShape(name)
            {
                Operations = operations,
                Clients = 10,
                Keys = Math.Max(1, operations / OperationsPerKey),
                Writes = 0.5,
            })
            : PlainGenerator.Of(name, seed, operations));

    private static double[] Measure(string name, string path)
    {
        var (before, judge) = (GC.GetTotalMemory(forceFullCollection: true), PlainJudges.All.FirstOrDefault(one => one.Name == name));
        var file = judge is null ? HistoryFile.LoadWithLines(path, name) : HistoryFile.LoadPlain(path, judge);
        var watch = Stopwatch.StartNew();
        var (verdict, result) =
            (judge?.Explain(file.History), judge is null ? LinearizabilityChecker.Check(file.History, KvStoreModel.Instance) : null);
        var judging = watch.Elapsed;
        var page = judge is null
            ? HistoryPage.Of(new Judgement(file, KvStoreModel.Instance, result!, ""))
            : PlainPage.Of(judge, file, verdict!, path);
        var html = page.ToHtml();
        var drawing = watch.Elapsed - judging;
        if (page.Banner!.Verdict == VerdictKind.Violated)
        {
            throw new CommandFailed($"{name}: a correct history was reported as broken. {page.Banner.Sentences[0]}");
        }

        var live = GC.GetTotalMemory(forceFullCollection: true) - before;
        GC.KeepAlive((file, result, html));
        return [new FileInfo(path).Length / 1e6, file.Reading.TotalMilliseconds, judging.TotalMilliseconds, drawing.TotalMilliseconds,
            live / 1e6];
    }
}
