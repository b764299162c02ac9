using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Exhibits;

/// <summary>
/// <c>lab bench raft --against inspector</c>. Two starts of a lab differ by more than the inspector costs, so this switches Akka's
/// layer on and off in one lab. A round is off, on, on, off, which cancels a steady drift.
/// </summary>
internal static class InspectorBench
{
    /// <summary>The inspector goes on for two seconds after its last reader has left.</summary>
    private const int SecondsToSettle = 3;

    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(40);

    public static async Task<int> Run(StartLab start, ThroughputBench.Plan plan, IRenderer renderer, CancellationToken stopped)
    {
        var output = new OutputWriter(renderer.Show);
        output.Line($"{plan.Members} members with the page open; {Counted.Of(plan.Rounds, "round")} of four loads of {plan.Seconds} s");
        await using var target =
            (PageTarget)await PageTarget.Start(start, plan.Members, plan.Store, PageTarget.Open, stopped).ConfigureAwait(false);
        long failures = 0;
        await Load(ThroughputBench.WarmUpClients, plan.WarmUp, withAkka: true).ConfigureAwait(false);
        await Load(ThroughputBench.WarmUpClients, SecondsToSettle, withAkka: false).ConfigureAwait(false);
        var rows = new List<Cell[]>();
        foreach (var clients in plan.Clients)
        {
            var ratios = new List<double>();
            while (ratios.Count < plan.Rounds)
            {
                var without = await Load(clients, plan.Seconds, withAkka: false).ConfigureAwait(false);
                var with = await Load(clients, plan.Seconds, withAkka: true).ConfigureAwait(false);
                with += await Load(clients, plan.Seconds, withAkka: true).ConfigureAwait(false);
                await Load(clients, SecondsToSettle, withAkka: false).ConfigureAwait(false);
                without += await Load(clients, plan.Seconds, withAkka: false).ConfigureAwait(false);
                ratios.Add(with / without);
                renderer.Show(new Output.Progress($"round {ratios.Count} of {plan.Rounds}: {with / 2:0} to {without / 2:0} writes/s"));
            }

            rows.Add([clients, $"{ratios.Average():0.000}", ratios.Count > 1 ? $"{StandardError(ratios):0.000}" : ""]);
        }

        output.Table([Column.Right("clients"), Column.Right("writes/s, with the layer to without"), Column.Right("standard error")], rows);
        var idle = await ProcessorAtRest(target, withAkka: false, stopped).ConfigureAwait(false);
        var watched = await ProcessorAtRest(target, withAkka: true, stopped).ConfigureAwait(false);
        output.Table(
            ["process", Column.Right("CPU ms/s at rest, without"), Column.Right("with the layer")],
            target.Processes.Select((process, place) => new Cell[] { process.Member, $"{idle[place]:0.0}", $"{watched[place]:0.0}" }));
        return failures == 0 ? ExitCode.Success : ExitCode.Failed;

        async Task<double> Load(int clients, int seconds, bool withAkka)
        {
            var stopWatching = target.Page.Watch(withAkka);
            var result = await WriteLoad.For(target, clients, TimeSpan.FromSeconds(seconds), stopped).ConfigureAwait(false);
            stopWatching();
            failures += result.Failures;
            return result.WritesPerSecond;
        }
    }

    /// <summary>Milliseconds a second, for each process. This varies much less than throughput does.</summary>
    private static async Task<List<double>> ProcessorAtRest(PageTarget target, bool withAkka, CancellationToken stopped)
    {
        var stopWatching = target.Page.Watch(withAkka);
        await Task.Delay(Rest / 2, stopped).ConfigureAwait(false);
        var before = target.Usage();
        await Task.Delay(Rest, stopped).ConfigureAwait(false);
        stopWatching();
        return [.. before.Zip(target.Usage(), (first, last) => (last.Processor - first.Processor).TotalMilliseconds / Rest.TotalSeconds)];
    }

    private static double StandardError(List<double> values)
    {
        var mean = values.Average();
        return Math.Sqrt(values.Sum(value => Math.Pow(value - mean, 2)) / (values.Count - 1) / values.Count);
    }
}
