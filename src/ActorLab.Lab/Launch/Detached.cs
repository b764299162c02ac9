using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>lab up --detach</c>: starts the controller in the background and waits until it is ready.</summary>
public static class Detached
{
    /// <returns>0 when the lab is ready; else what the controller answered.</returns>
    public static async Task<int> Start(UpOptions options)
    {
        using var signals = new StopSignals();
        var start = OwnProgram.StartInfo((options with { Detach = false, Background = true }).ToArguments());
        if (options.Postgres is { } database)
        {
            start.Environment[PostgresStore.Variable] = database;
        }

        using var process = ChildProcesses.StartDetached(start);
        process.StandardInput.Close();
        await using var stop = signals.Token.Register(() => End(process));
        while (await process.StandardOutput.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            if (line == Launcher.ReadyMark)
            {
                return ExitCode.Success;
            }

            WordWrap.WriteLine(System.Console.Out, line);
        }

        var error = await process.StandardError.ReadToEndAsync().ConfigureAwait(false);
        await process.WaitForExitAsync().ConfigureAwait(false);
        foreach (var line in error.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            WordWrap.WriteLine(System.Console.Error, line);
        }

        return process.ExitCode == 0 ? ExitCode.Failed : process.ExitCode;
    }

    /// <summary>What the process in the background says last, before it reports that it is ready.</summary>
    internal static void Explain(ILaunchView view, UpOptions options, int port, string statusCommand)
    {
        var named = port == UpOptions.DefaultPort && options.Data == Path.GetFullPath(UpOptions.DefaultData) ? "" : $" --port {port}";
        var address = port == UpOptions.DefaultPort ? "" : $" 127.0.0.1:{port}";
        var log = Path.Combine(options.Data, "lab.log");
        view.Line($"The lab keeps running in the background as process {Environment.ProcessId}; its log is {log}.");
        view.Line($"  pbm{address} {statusCommand}    # without a command: a prompt");
        view.Line($"  lab status{named}");
        view.Line($"  lab down{named}");
    }

    private static void End(Process process)
    {
        try
        {
            if (Posix.HasSignals)
            {
                Posix.Send(process.Id, Signal.Terminate);
            }
            else
            {
                process.Kill();
            }
        }
        catch (InvalidOperationException)
        {
            // It has ended.
        }
    }
}
