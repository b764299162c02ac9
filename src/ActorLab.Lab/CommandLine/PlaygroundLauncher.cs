using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Finds the playground for <c>lab play</c>. The installed tool has its files, and a clone builds their maker.</summary>
internal static class PlaygroundLauncher
{
    public static Task<int> Play(PlayRequest request)
    {
        var installed = Path.Combine(AppContext.BaseDirectory, "playground");
        if (File.Exists(Path.Combine(installed, "index.html")))
        {
            return StaticSite.In(installed).Play(request);
        }

        // In a clone, this program is in a folder such as src/ActorLab.Lab/bin/Debug/net11.0.
        var project = Path.GetFullPath("../../../../../src/ActorLab.Site/ActorLab.Site.csproj", AppContext.BaseDirectory);
        return File.Exists(project)
            ? BuildAndPlay(project, request)
            : throw new CommandFailed("This build has no playground. Run lab play from the installed tool, or from a clone.");
    }

    private static async Task<int> BuildAndPlay(string project, PlayRequest request)
    {
        if (request.Folder is null)
        {
            RequireFree(request.Port);
        }

        await System.Console.Error.WriteLineAsync("Building the playground from this clone.").ConfigureAwait(false);
        var option = request.Folder is { } folder ? $"--out={Path.GetFullPath(folder)}" : $"--port={request.Port}";
        using var signals = new StopSignals();
        using var site = ChildProcesses.Start(new ProcessStartInfo(OwnProgram.DotnetHost(), ["run", "--project", project, "--", option]));
        await site.WaitForExitAsync(signals.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await ChildProcesses.EndAndWait(site).ConfigureAwait(false);
        var wasServedUntilStopped = request.Folder is null && signals.Token.IsCancellationRequested;
        return wasServedUntilStopped ? ExitCode.Success : site.ExitCode;
    }

    /// <summary>The server would refuse it too, but only after the build.</summary>
    private static void RequireFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
        }
        catch (SocketException)
        {
            throw StaticSite.UnusablePort(port);
        }
    }
}
