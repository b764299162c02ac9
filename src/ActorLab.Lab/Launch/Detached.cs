using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary><c>lab up --detach</c>: starts the controller in the background and waits until it is ready.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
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

        WindowsHandles.KeepStandardStreamsFromChildren();
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        await using var stop = signals.Token.Register(() => End(process));
        while (await process.StandardOutput.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            if (line == Launcher.ReadyMark)
            {
                await Explain(options).ConfigureAwait(false);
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

    private static async Task Explain(UpOptions options)
    {
        var run = RunFile.Read(options.Data) ?? throw new CommandFailed($"The lab came up, but {options.Data} has no {RunFile.Name} any more.");
        var port = run.Port == UpOptions.DefaultPort && options.Data == Path.GetFullPath(UpOptions.DefaultData) ? "" : $" --port {run.Port}";
        var address = run.Port == UpOptions.DefaultPort ? "" : $" 127.0.0.1:{run.Port}";
        WordWrap.WriteLine(
            System.Console.Out,
            $"The lab keeps running in the background as process {run.Pid}; its log is {Path.Combine(options.Data, "lab.log")}.");
        await System.Console.Out.WriteLineAsync(
            $"  pbm{address} {Suggestions.Status(options)}    # without a command: a prompt\n"
            + $"  lab status{port}\n"
            + $"  lab down{port}").ConfigureAwait(false);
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
