using System.Diagnostics;

namespace ActorLab.Lab;

/// <summary>Starts this program as a node.</summary>
internal static class NodeRuntime
{
    /// <summary>
    /// Every client waits while a node collects garbage, so nodes do full collections in the background, unless the user has set
    /// <c>DOTNET_gcConcurrent</c>. See docs/decisions/0034-node-pauses.md.
    /// </summary>
    public static ProcessStartInfo StartInfo(string configFile)
    {
        var start = OwnProgram.StartInfo("node", $"--config={configFile}");
        start.Environment.TryAdd("DOTNET_gcConcurrent", "1");

        // .NET listens for debuggers and tracers on three files in the temporary folder, which a killed process leaves behind.
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", "0");
        return start;
    }
}
