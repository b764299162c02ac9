using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Runs a search that gives a verdict for each seed: that of a cluster, or that of one method.</summary>
internal static class SeedsCommand
{
    /// <summary>Makes the search, once the application is built.</summary>
    public delegate ISeedSearch NewSearch(WorkerPool pool, ISearchView view, CancellationToken stopped);

    public static async Task<int> Run(ParseResult parsed, SearchRequest request, int? nodes, NewSearch newSearch)
    {
        var io = PbmIo.OfProcess();
        var view = new SearchView(Renderers.For(io, json: false), io.OutIsTerminal);
        var spread = SpreadLab.Of(parsed, whyNot: null);
        var reports = SearchSwitches.ReportsOf(parsed);
        ISeedSearch? search = null;
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(Search, signals.Token).ConfigureAwait(false);
        return Report(request, search?.Records ?? [], trouble, reports, io);

        async Task Search()
        {
            using var launcher = await WorkerLauncher.Prepare(request.App, nodes, view.Remark, signals.Token).ConfigureAwait(false);
            using var pool = new WorkerPool(launcher);
            search = newSearch(pool, view, signals.Token);
            await search.Run(spread is null ? null : spread.Share).ConfigureAwait(false);
        }
    }

    /// <returns>The exit code of the last search.</returns>
    public static async Task<int> Watch(ParseResult parsed, ClusterRequest request)
    {
        var io = PbmIo.OfProcess();
        SpreadLab.Of(parsed, whyNot: "--watch searches only on this machine: leave --spread out.");
        var reports = SearchSwitches.ReportsOf(parsed);
        using var signals = new StopSignals();
        using var search = new WatchedSearch(request, new SearchView(Renderers.For(io, json: false), io.OutIsTerminal), signals.Token);
        var exit = ExitCode.Undecided;
        await search.Run(trouble => exit = Report(request, search.Records, trouble, reports, io)).ConfigureAwait(false);
        return exit;
    }

    /// <returns>The exit code. A search that was cut short is undecided, even if all its runs held.</returns>
    private static int Report(SearchRequest request, IReadOnlyList<TestRecord> made, string? trouble, RunReports reports, PbmIo io)
    {
        List<TestRecord> records = [.. made];
        if (trouble is not null && records.TrueForAll(record => record.Verdict == VerdictKind.Holds))
        {
            var name = request.App.TestName ?? Path.GetFileName(request.App.Apps[0]);
            var seed = request.Seed + records.Count;
            records.Add(TestRecord.NotMade(name, seed, request.CommandFor(seed), trouble));
        }

        reports.Write("lab simulate", records, trouble, io);
        return records.Select(record => record.Verdict).Worst().ToExitCode();
    }
}
