using System.Diagnostics.Metrics;

namespace ActorLab.Cluster;

/// <summary>What takes how long, as it happens.</summary>
internal static class Timings
{
    public const string MeterName = "ActorLab";

    private static readonly Meter Meter = new(MeterName);

    private static readonly InstrumentAdvice<double> Seconds = new()
    {
        HistogramBucketBoundaries = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10],
    };

    /// <summary>By scenario and role.</summary>
    public static Histogram<double> Sync { get; } = Meter.CreateHistogram<double>(
        "actorlab.disk.sync.duration", "s", "From the hand-over of a journal event until it is durable.", advice: Seconds);

    /// <summary>By scenario, role, kind and outcome: a read waits for no disk, and would hide what a commit takes.</summary>
    public static Histogram<double> Operation { get; } = Meter.CreateHistogram<double>(
        "actorlab.operation.duration", "s", "From a user's operation at this node to its answer.", advice: Seconds);
}
