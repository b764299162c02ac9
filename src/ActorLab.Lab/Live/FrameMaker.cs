using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Puts a frame together from the nodes, the judge and the faults. It waits briefly for each of them, and never long.</summary>
internal sealed class FrameMaker(IReadOnlyList<NodeWatch> nodes, FaultPlans plans, LiveLab live)
{
    private const int MaxBands = 100;
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    private Task _judging = Task.CompletedTask;
    private long _last;

    /// <returns>The frame, and whether more is going on than the messages of a lab at rest.</returns>
    public async Task<(Frame Frame, bool IsBusy)> Next(CancellationToken stopped)
    {
        _judging = _judging.IsCompleted ? live.Judge.CatchUp() : _judging;
        await Task.WhenAll(nodes.Select(node => node.Ask(stopped)).Append(_judging).Concat(live.Source.Ask(stopped)))
            .WaitAsync(Patience, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var changed = nodes.Count(node => node.Collect());
        var now = TraceRing.Now;
        var faults = plans.Current;
        var flaps = plans.Flapping is not null;
        var struck = live.Record.All;
        var oldest = now - OperationLog.WindowMicros;
        var akka = live.Source is AppFrame || (live.Source is RoleFrame && live.Stream.IsAkkaWanted) ? live.Inspector.Watch() : null;
        var frame = new Frame(
            now, [.. nodes.Select(node => node.Frame)], [.. faults.Cuts.Select(cut => cut.ToString())],
            [.. faults.Links.Select(RuleFrame.Of)])
        {
            Millis = now - _last > OperationLog.UnwatchedMicros ? 0 : (now - _last) / 1000,
            Flaps = flaps,
            Akka = akka,
            Bands = [.. FaultRecord.Bands(struck, oldest).TakeLast(MaxBands)],
        };
        var outputs = new List<JsonObject>();
        var figures = new OutputWriter(output => outputs.Add(OutputJson.Write(output)));
        live.Experiment?.Invoke(figures);
        frame = live.Source.Complete(frame, nodes, figures);
        frame = frame with { Experiment = [.. outputs], Events = [.. live.Events.Since(oldest, struck)] };
        _last = now;
        return (frame, changed > 0 || flaps || live.Source.IsBusy || akka?.Explanation[0].Topic < AkkaTopic.Calm);
    }
}
