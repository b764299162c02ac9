using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Throughput and latency over the time of a run, with a band for each fault that bit.</summary>
internal static class TestPlots
{
    private const int MaxPeriods = 120;
    private const int MaxBands = 200;
    private const double MinMillis = 0.01;

    public static IEnumerable<Plot> Of(RunResult result)
    {
        var period = Math.Max(500_000, result.Ended / MaxPeriods);
        var periods = result.Requests.Operations.ToLookup(one => (one.CompletedAt ?? one.InvokedAt) / period);
        var whole = Enumerable.Range(0, (int)Math.Max(1, result.Ended / period)).Select(number => (At: (number + 0.5) * period / 1e6, Operations: periods[number])).ToList();
        var time = new Axis("seconds", 0, Math.Max(1, result.Ended / 1e6));
        var bands = BandsOf(result);
        Series[] rates = [RateOf("succeeded", Outcome.Ok), RateOf("unknown", Outcome.Unknown), RateOf("failed", Outcome.Failed)];
        yield return new Plot(time, Axis.UpTo("operations a second", rates.SelectMany(one => one.Points).Max(point => point.Y)), rates, bands) { IsWide = true };

        var latencies = whole
            .Select(one => (one.At, Micros: one.Operations.Where(done => done.Outcome == Outcome.Ok).Select(done => done.CompletedAt!.Value - done.InvokedAt).Order().ToList()))
            .Where(one => one.Micros.Count > 0).ToList();
        if (latencies.Count > 0)
        {
            Series[] times = [LatencyOf("median", 0.5), LatencyOf("slowest", 1)];
            var axis = Axis.Logarithmic("latency of those that succeeded, ms", [.. times.SelectMany(one => one.Points).Select(point => point.Y)]);
            yield return new Plot(time, axis, times, [.. bands.Select(band => band with { Label = "" })]) { IsWide = true };
        }

        Series RateOf(string name, Outcome outcome) =>
            new(name, Marker.Line, [.. whole.Select(one => (one.At, one.Operations.Count(done => done.Outcome == outcome) * 1e6 / period))]);

        Series LatencyOf(string name, double share) =>
            new(name, Marker.Dot, [.. latencies.Select(one => (one.At, Math.Max(MinMillis, OperationFigures.Millis(one.Micros, share))))]);
    }

    /// <summary>Faults of messages mostly last the whole run, so a band would say nothing.</summary>
    private static List<Band> BandsOf(RunResult result) =>
    [
        .. result.Faults.Where(bite => bite.DidBite && !(bite.Kind == "messages" && bite.From == 0 && bite.To > 0.9 * result.HealedAt)).Take(MaxBands)
            .Select(bite => new Band(bite.From / 1e6, bite.To / 1e6, bite.Kind is "crash" or "pause" ? bite.Fault : bite.Kind)),
        .. result.Failure?.At is { } at ? new[] { new Band(at / 1e6, at / 1e6, "broken") } : [],
    ];
}
