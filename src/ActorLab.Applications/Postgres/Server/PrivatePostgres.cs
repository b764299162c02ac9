using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>How much of a server's surroundings <c>lockstep.c</c> replaces.</summary>
internal enum ServerPace
{
    Real,

    /// <summary>Its clock and its random numbers are always the same, so that one client always makes the same data.</summary>
    FixedClock,

    LockStep,
}

/// <summary>A running server. It listens only on a socket in its data folder, which no other user can enter.</summary>
internal sealed class PrivatePostgres : IDisposable
{
    /// <summary>The name of the first role, and of the first database.</summary>
    public const string Admin = "postgres";

    /// <summary>This file stands beside every data folder.</summary>
    public const string Library = "lockstep.so";

    /// <summary>Time for the server to end its backends if the lab is killed.</summary>
    private const int GraceSeconds = 2;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly string _data;
    private readonly Process _process;
    private readonly Task<List<string>> _log;

    private PrivatePostgres(string data, ProcessStartInfo start)
    {
        _data = data;
        _process = ChildProcesses.StartAsync(start, GraceSeconds).GetAwaiter().GetResult();
        _log = ChildOutput.Ends(_process.StandardError, ChildOutput.MaxLineBytes);
    }

    public int Pid => _process.Id;

    /// <summary>Backends notice the death of their server, and tell their clients, before its parent can.</summary>
    public bool HasEnded => IsExiting() || _process.HasExited;

    /// <param name="data">A <see cref="PostgresTemplate.Data"/>, or a copy beside it.</param>
    /// <param name="pace">How it runs.</param>
    /// <exception cref="IOException">It does not start.</exception>
    public static PrivatePostgres Start(string data, ServerPace pace)
    {
        // The command line wins over an ALTER SYSTEM in the first data.
        var start = GuardedProgram.StartOf(
            "postgres", Path.GetDirectoryName(data)!, data, "-D", data, "-k", $"\"{data}\"", "-p", "5432", "--listen_addresses=");
        if (pace != ServerPace.Real)
        {
            start.Environment["LD_PRELOAD"] += $" ./{Library}";
        }

        start.Environment["ACTORLAB_LOCK_STEP"] = pace == ServerPace.LockStep ? "1" : null;
        var server = new PrivatePostgres(data, start);
        try
        {
            server.AwaitReady();
            var loaded = $"/proc/{server._process.Id}/maps";
            if (GuardedProgram.IsPossible && !File.ReadAllText(loaded).Contains(GuardedProgram.Library, StringComparison.Ordinal))
            {
                throw new IOException($"It cannot load a library from {Path.GetTempPath()}: name a folder without noexec in TMPDIR.");
            }

            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    public static string SocketIn(string data) => Path.Combine(data, ".s.PGSQL.5432");

    /// <exception cref="SocketException">It has ended.</exception>
    public Socket Connect()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(SocketIn(_data)));
        return socket;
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

    private void AwaitReady()
    {
        var status = Path.Combine(_data, "postmaster.pid");
        var watch = Stopwatch.StartNew();
        while (!File.Exists(status) || !File.ReadLines(status).Any(line => line.TrimEnd() == "ready"))
        {
            if (_process.WaitForExit(2) || watch.Elapsed > Limit)
            {
                throw new IOException(HasEnded ? WhyEnded() : $"It was not ready after {Durations.Format(Limit)}.");
            }
        }
    }
}
