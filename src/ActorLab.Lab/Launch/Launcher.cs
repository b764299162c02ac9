using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog.Core;
using Spectre.Console;

namespace ActorLab.Lab;

/// <summary>The controller: what <c>lab up</c> runs in its own process until the lab ends.</summary>
public static class Launcher
{
    /// <summary>The line that tells the process in front that the one in the background is ready.</summary>
    internal const string ReadyMark = "#ready";

    /// <summary>Starts the lab, waits for its end, and takes everything down again.</summary>
    /// <returns>The exit code: 0 when the lab was ready and was then ended by command, Ctrl-C or SIGTERM; else a script's.</returns>
    /// <exception cref="BadInput">A taken port or folder.</exception>
    /// <exception cref="CommandFailed">The nodes did not start.</exception>
    public static async Task<int> Run(UpOptions options)
    {
        if (options.Background)
        {
            Posix.LeaveTerminal();
        }

        Posix.KeepPrivate();
        using var signals = new StopSignals();
        var before = options.Fresh ? RunFile.Read(options.Data)?.LabId : null;
        LabAddress.RemoveTokenOfKilledLab(options.Data);
        using var folder = DataFolder.Open(options.Data, options.Shape, options.Fresh);
        NodePlacement.RequireKept(folder, options.Machines?.Spread ?? false);
        Prepare(options.Postgres, before);
        await using var console = ConsolePort.Take(options.Port);
        var log = LabParts.LogIn(folder);
        await using var end = new LogEnd(log);
        var tokenFile = options.TokenFile ?? LabToken.DefaultPath(console.Port);
        var token = options.TokenFile is null ? FreshToken(tokenFile) : LabToken.Read(tokenFile);
        try
        {
            return await Run(options, folder, console, (tokenFile, token), signals, log).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            throw new CommandFailed("The lab was stopped before it was ready.");
        }
        finally
        {
            if (options.TokenFile is null)
            {
                File.Delete(tokenFile);
            }

            NoteTheEnd(folder, log);
        }
    }

    /// <exception cref="BadInput">The file cannot be written, or its disk is full.</exception>
    internal static string FreshToken(string file)
    {
        try
        {
            return LabToken.Create(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"The lab's token cannot be written to {file} ({e.Message}): make room there, or name a file that holds a token with --token-file.");
        }
    }

    private static void NoteTheEnd(DataFolder folder, Logger log)
    {
        try
        {
            folder.Update(run => run with { State = LabState.Stopped, Pid = 0 });
            log.Information("The lab ended");
        }
        catch (BadInput e)
        {
            log.Warning("The lab ended, but could not record that: {Reason}", e.Message); // why it ended is what its user shall read
        }
    }

    /// <summary>Looks whether the database is there before any node starts, and deletes what an earlier lab left there.</summary>
    private static void Prepare(string? postgres, string? before)
    {
        if (postgres is null)
        {
            return;
        }

        try
        {
            PostgresStore.Check(postgres);
            if (before is not null)
            {
                PostgresStore.Drop(postgres, before);
            }
        }
        catch (NodeRefusal e)
        {
            throw new CommandFailed(e.Message);
        }
    }

    private static async Task<int> Run(
        UpOptions options, DataFolder folder, ConsolePort console, (string File, string Text) token, StopSignals signals, Logger log)
    {
        var interactive = !options.Background && !System.Console.IsInputRedirected && !System.Console.IsOutputRedirected;
        ILaunchView view = interactive ? new TerminalView(AnsiConsole.Console) : new PlainView(System.Console.Out);
        var parts = new LabParts(AlgorithmIndex.Catalogue, options, folder, token, log);
        await using var lab = RunningLab.Over(parts);
        folder.Update(run => run with
        {
            State = LabState.Starting,
            Pid = Environment.ProcessId,
            Port = console.Port,
            TokenFile = token.File,
            Started = DateTimeOffset.Now,
        });
        log.Information("Lab of {Shape} that runs {Run} in process {Pid}, console on port {Port}", options.Shape,
            string.Join(", ", lab.Runs), Environment.ProcessId, console.Port);

        var launch = new LaunchRequest(view, OpenConsole, sentence => Tell(view, log, sentence, Tone.Warn), MajorityIsEnough: interactive);
        var took = await lab.Launch(launch, signals.Token).ConfigureAwait(false);
        folder.Update(run => run with { State = LabState.Ready });
        log.Information("Ready after {Seconds:0.0} s", took.TotalSeconds);
        parts.Supervisor.RestartFailed = options.Restart;
        parts.Supervisor.EndedUnexpectedly += end =>
            TellEnd(view, log, end, parts.Supervisor.Lives.OrderedCrash(end.Node), options.Restart);
        parts.Supervisor.Restarted += (_, sentence) => Tell(view, log, sentence, Tone.Warn);
        var upkeep = parts.KeepUp(signals.Token);
        var exit = await Serve(view, console.Port, token.Text, took, lab, signals).ConfigureAwait(false);
        signals.Stop();
        await upkeep.ConfigureAwait(false);
        return exit;

        Task OpenConsole() => console.Open(lab, token.Text, signals.Stop);
    }

    private static async Task<int> Serve(
        ILaunchView view, int port, string token, TimeSpan took, RunningLab lab, StopSignals signals)
    {
        var parts = lab.Parts;
        view.Line(
            $"{lab.Summary}, ready after {took.TotalSeconds:0.0} s: console on 127.0.0.1:{port}, data in {parts.Folder.Root}", Tone.Good);
        view.Line($"Live page: {lab.Live.NewLink()}", Tone.Strong);
        if (parts.Options.Without is { Count: > 0 } down)
        {
            view.Line($"Without {string.Join(", ", down)}: node start {string.Join(',', down)} starts what is missing.", Tone.Warn);
        }

        if (parts.Folder.OthersMayRead)
        {
            view.Line(
                $"Other users may be able to read this lab's data: you do not own {parts.Folder.Root}, "
                    + "so it cannot be made private. Name a folder of your own with --data.", Tone.Warn);
        }

        if (parts.Options.Etcd is not null)
        {
            var endpoints = string.Join(',', parts.Setup.Ports.Values.Select(ports => $"127.0.0.1:{ports.ClientPort}"));

            // In the environment, for other users can read the command lines of all processes.
            view.Line(
                $"ETCDCTL_USER=lab:$(cat {ShellWord.Of(parts.Folder.Run.TokenFile)}) "
                + $"etcdctl --endpoints {endpoints} put greeting hello");
        }

        var address = new PbmAddress("127.0.0.1", port);
        if (view is TerminalView terminal)
        {
            view.Line("Try:", Tone.Dim);
            foreach (var command in lab.SuggestedCommands)
            {
                view.Line($"  {command}");
            }

            view.Line($"{lab.LessonHint} help lists all commands, and exit ends the lab.".TrimStart(), Tone.Dim);
            terminal.Prompt = PbmPrompt.TextFor(address);
            await PbmPrompt.Run(address, token, signals.Token).ConfigureAwait(false);
            terminal.Prompt = "";
            return ExitCode.Success;
        }

        if (parts.Options.Background)
        {
            Detached.Explain(view, parts.Options, port, lab.StatusCommand);
            view.Line(ReadyMark);
            Posix.DropStandardStreams();
        }
        else
        {
            view.Line($"Commands: pbm 127.0.0.1:{port} {lab.StatusCommand}. Ctrl-C, SIGTERM or lab down --port {port} ends the lab.");
            if (await PipedScript.Run(address, token, signals.Token).ConfigureAwait(false) is { } exit)
            {
                return exit;
            }
        }

        await Task.Delay(Timeout.Infinite, signals.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return ExitCode.Success;
    }

    /// <summary>The last line that it printed tells why, unless a signal from outside ended it.</summary>
    private static void TellEnd(ILaunchView view, Logger log, UnexpectedEnd end, string? orderedCrash, bool restart)
    {
        const int killed = 128 + 9;
        if (end.ExitCode == killed && orderedCrash is not null)
        {
            Tell(view, log, orderedCrash, Tone.Dim);
            return;
        }

        var why = end.Because?.Sentence ?? (end.ExitCode == killed
            ? $"{end.Node} was killed from outside"
            : $"{end.Node} exited unexpectedly (exit code {end.ExitCode}){NodeProcess.ReasonIn(end.LastLines)}");
        Tell(view, log, $"{why}{(restart ? "" : $"; node start {end.Node} starts it again")}", Tone.Bad);
    }

    private static void Tell(ILaunchView view, Logger log, string sentence, Tone tone)
    {
        log.Warning("{Sentence}", sentence);
        view.Line(sentence, tone);
    }
}
