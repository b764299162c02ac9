using System.Net.Sockets;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>How much of a server's surroundings <c>lockstep.c</c> replaces.</summary>
internal enum ServerPace
{
    Real,

    /// <summary>Its clock and its random numbers are always the same, so that one client always makes the same data.</summary>
    FixedClock,

    LockStep,
}

/// <summary>The server of an application. It listens only on a socket in its data folder, which no other user can enter.</summary>
internal static class PrivatePostgres
{
    /// <summary>The name of the first role, and of the first database.</summary>
    public const string Admin = "postgres";

    /// <summary>This file stands beside every data folder.</summary>
    public const string Library = "lockstep.so";

    /// <param name="data">A <see cref="PostgresTemplate.Data"/>, or a copy beside it.</param>
    /// <param name="pace">How it runs.</param>
    /// <exception cref="IOException">It does not start.</exception>
    public static PostgresProcess Start(string data, ServerPace pace)
    {
        // The command line wins over an ALTER SYSTEM in the first data.
        var start = GuardedProgram.StartOf(
            "postgres", Path.GetDirectoryName(data)!, data, "-D", data, "-k", $"\"{data}\"", "-p", "5432", "--listen_addresses=");
        if (pace != ServerPace.Real)
        {
            start.Environment["LD_PRELOAD"] += $" ./{Library}";
        }

        start.Environment["ACTORLAB_LOCK_STEP"] = pace == ServerPace.LockStep ? "1" : null;
        var server = PostgresProcess.Start(data, start);
        try
        {
            var loaded = File.ReadAllText($"/proc/{server.Pid}/maps");
            if (GuardedProgram.IsPossible && !loaded.Contains(GuardedProgram.Library, StringComparison.Ordinal))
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

    /// <exception cref="SocketException">The server has ended.</exception>
    public static Socket Connect(this PostgresProcess server)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(SocketIn(server.Data)));
        return socket;
    }
}
