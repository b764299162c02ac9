using System.Diagnostics;

namespace ActorLab.Controller;

/// <summary>Starts this program as a node.</summary>
internal static class NodeRuntime
{
    /// <summary>
    /// Every client waits while a node collects garbage, so nodes do full collections in the background, unless the user has set
    /// <c>DOTNET_gcConcurrent</c>. New log entries always survive a collection, so a small young generation only means more pauses.
    /// </summary>
    /// <param name="configFile">Of the node.</param>
    /// <param name="isBrief">See <see cref="UpOptions.HasBriefNodes"/>.</param>
    public static ProcessStartInfo StartInfo(string configFile, bool isBrief = false)
    {
        var start = OwnProgram.StartInfo("node", $"--config={configFile}");
        start.Environment.TryAdd("DOTNET_gcConcurrent", "1");

        // .NET listens for debuggers and tracers on three files in the temporary folder, which a killed process leaves behind.
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", "0");

        // Otherwise .NET maps its code a second time for each write to it, which takes a tenth of a node's start.
        start.Environment.TryAdd("DOTNET_EnableWriteXorExecute", "0");

        // Otherwise .NET compiles each hot method twice, first to profile it. A node has thousands, and is slow until that is done.
        start.Environment.TryAdd("DOTNET_TieredPGO", "0");
        if (isBrief)
        {
            // In hexadecimal: .NET counts no calls for 17 minutes, so it compiles no method a second time.
            start.Environment.TryAdd("DOTNET_TC_CallCountingDelayMs", "FFFFF");
        }

        return start;
    }
}
