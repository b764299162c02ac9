using System.Diagnostics;
using System.Globalization;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>A running PostgreSQL server. Every server that the lab, a benchmark or a spec has of its own is one of these.</summary>
public sealed class PostgresProcess : IDisposable
{
    /// <summary>Time for the server to end its backends if the lab is killed.</summary>
    private const int GraceSeconds = 2;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly Process _process;
    private readonly Task<List<string>> _log;

    private PostgresProcess(string data, ProcessStartInfo start)
    {
        Data = data;
        _process = ChildProcesses.StartAsync(start, GraceSeconds).GetAwaiter().GetResult();
        _log = ChildOutput.Ends(_process.StandardError, ChildOutput.MaxLineBytes);
    }

    public string Data { get; }

    public int Pid => _process.Id;

    /// <summary>Backends notice the death of their server, and tell their clients, before its parent can.</summary>
    public bool HasEnded => IsExiting() || _process.HasExited;

    /// <summary>Makes a data folder, inside a folder that is then given to the server's user.</summary>
    /// <param name="data">It does not exist yet.</param>
    /// <param name="options">For <c>initdb</c>.</param>
    /// <param name="stopped">Ends the work.</param>
    /// <exception cref="IOException">It cannot be made.</exception>
    public static async Task Initialize(string data, string[] options, CancellationToken stopped)
    {
        var folder = Path.GetDirectoryName(data)!;
        PostgresFiles.HandOver(folder);
        var start = PostgresPrograms.StartOf("initdb", folder, ["--no-sync", "--locale=C.UTF-8", "--encoding=UTF8", .. options, data]);
        start.Environment["LC_ALL"] = "C.UTF-8";
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(Limit);
        try
        {
            if (await ChildProcesses.Run(start, limit.Token).ConfigureAwait(false) is { ExitCode: not 0 } failed)
            {
                var error = SafeText.Shorten(string.Join(' ', failed.Errors.Take(1)), 400);
                throw new IOException($"It needs a folder in TMPDIR that has room, and that its user can enter ({error}).");
            }
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new IOException($"Making its data folder took more than {Durations.Format(Limit)}.");
        }
    }

    /// <summary>Starts a server, and waits until it takes connections.</summary>
    /// <param name="data">Its data folder.</param>
    /// <param name="start">Its command line, which names that folder.</param>
    /// <exception cref="IOException">It does not start.</exception>
    public static PostgresProcess Start(string data, ProcessStartInfo start)
    {
        var server = new PostgresProcess(data, start);
        try
        {
            server.AwaitReady();
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    /// <summary>Ends it as a power cut would: its whole process tree, with what clients wait for.</summary>
    public async Task Kill()
    {
        _process.Kill(entireProcessTree: true);
        await ChildProcesses.EndAndWait(_process).WaitAsync(Limit).ConfigureAwait(false);
    }

    /// <summary>The sentence for a server that has died, or is about to because one of its processes has.</summary>
    public string WhyEnded()
    {
        string[] signs = ["No space left", "PANIC:", "terminated by signal", "too long", "FATAL:  could not"];
        var log = _log.Wait(TimeSpan.FromSeconds(2)) ? _log.Result : [];
        var cause = signs.SelectMany(sign => log.Where(line => line.Contains(sign, StringComparison.Ordinal))).FirstOrDefault();
        return $"The lab's PostgreSQL has died{(cause is null ? "" : $" ({SafeText.Shorten(cause.Split(":  ", 2)[^1], 300)})")}: "
            + $"check this machine's memory, and the room in {Path.GetTempPath()}.";
    }

    /// <summary>Ends it in order, so that its data folder can be copied.</summary>
    /// <exception cref="IOException">It does not end that way.</exception>
    public void ShutDown()
    {
        if (HasEnded || !Posix.Send(_process.Id, Signal.Interrupt) || !_process.WaitForExit(Limit) || _process.ExitCode != 0)
        {
            throw new IOException(WhyEnded());
        }
    }

    public void Dispose()
    {
        if (!HasEnded)
        {
            Posix.Quit(_process.Id);
            _process.WaitForExit(Limit);
        }

        ChildProcesses.End(_process);
        _process.Dispose();
    }

    /// <summary>Linux sets this flag of a process before it closes any of its files.</summary>
    private bool IsExiting()
    {
        const uint exiting = 0x4;
        try
        {
            var flags = File.ReadAllText($"/proc/{Pid}/stat").Split(") ")[^1].Split(' ')[6];
            return (uint.Parse(flags, CultureInfo.InvariantCulture) & exiting) != 0;
        }
        catch (IOException)
        {
            return false; // it is gone already, or this is not Linux
        }
    }

    /// <summary>The first line of the file is a process id. A server that was killed leaves a file that still says "ready".</summary>
    private bool IsReady()
    {
        try
        {
            var lines = File.ReadAllLines(Path.Combine(Data, "postmaster.pid"));
            return lines.FirstOrDefault() == $"{Pid}" && lines.Any(line => line.TrimEnd() == "ready");
        }
        catch (FileNotFoundException)
        {
            return false;
        }
    }

    private void AwaitReady()
    {
        var watch = Stopwatch.StartNew();
        while (!IsReady())
        {
            if (_process.WaitForExit(2) || watch.Elapsed > Limit)
            {
                throw new IOException(HasEnded ? WhyEnded() : $"It was not ready after {Durations.Format(Limit)}.");
            }
        }
    }
}
