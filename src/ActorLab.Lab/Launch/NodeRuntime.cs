using System.Diagnostics;

namespace ActorLab.Lab;

/// <summary>
/// Starts this program as a node. Every client waits while a node collects garbage, so nodes get other collector settings than the
/// checker and the simulator. See docs/decisions/0034-node-pauses.md.
/// </summary>
internal static class NodeRuntime
{
    private static readonly (string Name, int Value)[] Collector =
    [
        ("gcConcurrent", 1), // full collections run in the background
        ("GCLOHThreshold", 1 << 20), // a batch of entries is not a large object, which only a full collection would free
        ("GCDTargetTCP", 1), // the young generation grows until pauses take this percentage of the time,
        ("GCDGen0GrowthPercent", 400), // up to four times .NET's usual limit
        ("GCDGen0GrowthMaxFactor", 40_000), // and 40 times the live data, in thousandths
    ];

    /// <summary>A variable that the user has set keeps its value.</summary>
    public static ProcessStartInfo StartInfo(string configFile)
    {
        var start = OwnProgram.StartInfo("node", $"--config={configFile}");
        foreach (var (name, value) in Collector)
        {
            start.Environment.TryAdd($"DOTNET_{name}", $"{value:x}");
        }

        return start;
    }
}
