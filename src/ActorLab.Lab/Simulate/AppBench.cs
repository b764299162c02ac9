using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab bench seeded</c>: the same seeds in one process, and backwards in another.</summary>
internal static class AppBench
{
    private static readonly Option<int> Runs = Switches.Number("--runs", "How many runs", 200, 4, RunSwitches.MaxRuns);

    public static Command AddTo(Command bench)
    {
        var command = new Command("seeded", "Speed, memory and repeatability of lab simulate --app. Exit code 1 if a run does not repeat.");
        command.Options.Add(Runs);
        command.AddAll(SubjectSwitches.OfEither);
        command.SetAction(Run);
        bench.Subcommands.Add(command);
        bench.Subcommands.Add(BugBench.Build());
        return bench;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var (app, nodes) = SubjectSwitches.ReadEither(parsed)
            ?? throw new BadInput("lab bench seeded needs an application: add --app PATH.");
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        var runs = parsed.GetRequiredValue(Runs);
        var differing = new List<long>();
        using var signals = new StopSignals();
        var trouble = await SimulationTrouble.Of(Measure, signals.Token).ConfigureAwait(false);
        return trouble is not null ? throw new CommandFailed(trouble)
            : differing.Count > 0
                ? throw new CommandFailed($"The runs with these seeds did not repeat: {string.Join(", ", differing.Take(20))}.")
            : ExitCode.Success;

        async Task Measure()
        {
            using var launcher = await WorkerLauncher.Prepare(app, nodes, text => renderer.Show(new Output.Progress(text)), signals.Token)
                .ConfigureAwait(false);
            var seeds = Enumerable.Range(1, runs).ToList();
            var passes = await Task.WhenAll(
                SeedPass.Of(launcher, seeds, signals.Token), SeedPass.Of(launcher, [.. seeds.AsEnumerable().Reverse()], signals.Token))
                .ConfigureAwait(false);
            differing.AddRange(passes[0].Records.Where((one, place) => one.TraceHash != passes[1].Records[^(place + 1)].TraceHash)
                .Select(one => one.Seed));
            Show(new OutputWriter(renderer.Show), passes[0], runs - differing.Count);
        }
    }

    private static void Show(OutputWriter output, SeedPass pass, int equal)
    {
        var records = pass.Records;
        var half = pass.Records.Count / 2;
        string Both(Func<List<SimulationRecord>, double> figure, string format) => string.Join(", ", new[] { 0, half }.Select(skipped =>
            figure([.. records.Skip(skipped).Select(record => record.Simulation!)]).ToString(format, null)));
        output.Table(
            [records[0].Name, "all runs, the second half"],
            new (string Name, string Value)[]
            {
                ("virtual seconds a processor second",
                    Both(all => all.Sum(one => one.VirtualSeconds) / all.Sum(one => one.CpuSeconds), "N0")),
                ("runs a processor second", Both(all => all.Count / all.Sum(one => one.CpuSeconds), "N1")),
                ("steps a run", Both(all => all.Average(one => one.Steps), "N0")),
                ("virtual seconds a run", Both(all => all.Average(one => one.VirtualSeconds), "N0")),
                ("faults a run", $"{records.Average(record => record.Faults.Count):0.0}"),
                ("first verdict, without the build", $"{pass.First.TotalSeconds:0.0} s"),
                ("live heap after half, after all", $"{pass.Heap[0] >> 20} MB, {pass.Heap[1] >> 20} MB"),
                ("runs that held", $"{records.Count(record => record.Verdict == VerdictKind.Holds):N0} of {records.Count:N0}"),
                ("equal trace hashes in both processes", $"{equal:N0} of {records.Count:N0}"),
            }.Select(row => new Cell[] { row.Name, row.Value }));
    }
}
