using System.Diagnostics;
using System.Security.Cryptography;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>A PostgreSQL for one benchmark or spec: in a temporary folder, on a free port of loopback, gone afterwards.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    /// <summary>Time for the server to free its shared memory if the lab is killed.</summary>
    private const int GraceSeconds = 2;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-postgres-").FullName;
    private readonly int _port = Ports.Free(1)[0];
    private readonly string? _password;
    private Process? _process;

    private PostgresServer(string? password) => _password = password;

    public string Connection =>
        $"Host=127.0.0.1;Port={_port};Username=lab;Database=postgres{(_password is null ? "" : $";Password={_password}")}";

    private string Data => Path.Combine(_folder, "data");

    /// <param name="hasPassword">Without one, every user of this machine can connect while it runs.</param>
    /// <param name="stopped">Ends the start, and leaves nothing behind.</param>
    /// <exception cref="CommandFailed">It is not installed, or did not start.</exception>
    public static async Task<PostgresServer> Start(bool hasPassword = false, CancellationToken stopped = default)
    {
        var password = hasPassword ? RandomNumberGenerator.GetHexString(32) : null;
        var server = PostgresPrograms.Folder is null ? throw new CommandFailed(PostgresPrograms.Missing) : new PostgresServer(password);
        try
        {
            await server.Create().ConfigureAwait(false);
            await server.Up(stopped).ConfigureAwait(false);
            return server;
        }
        catch
        {
            await server.DisposeAsync().ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested();
            throw;
        }
    }

    /// <exception cref="CommandFailed">It did not start.</exception>
    public async Task Up(CancellationToken stopped = default)
    {
        // Without the statements that fail: a benchmark's aborts would fill the log.
        var start = Program("postgres", "-D", Data, "-p", $"{_port}", "-h", "127.0.0.1", "-k", "", "-c", "log_min_messages=log");
        _process = await ChildProcesses.StartAsync(start, GraceSeconds).ConfigureAwait(false);
        var said = OutputOf(_process);
        var watch = Stopwatch.StartNew();
        while ((await Run(Program("pg_isready", "-q", "-h", "127.0.0.1", "-p", $"{_port}")).ConfigureAwait(false)).Code != 0)
        {
            if (_process.HasExited)
            {
                throw new CommandFailed($"PostgreSQL ended as it started: {await said.ConfigureAwait(false)}");
            }

            if (watch.Elapsed > Limit)
            {
                throw new CommandFailed($"PostgreSQL did not start within {Durations.Format(Limit)}.");
            }

            await Task.Delay(50, stopped).ConfigureAwait(false);
        }
    }

    /// <summary>As a power cut would end it: its own process tree, with what clients wait for.</summary>
    public async Task Kill()
    {
        _process!.Kill(entireProcessTree: true);
        await ChildProcesses.EndAndWait(_process).WaitAsync(Limit).ConfigureAwait(false);
        _process.Dispose();
        _process = null;
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            // A server that is only killed leaves its shared memory behind.
            await Run(Program("pg_ctl", "stop", "-D", Data, "--mode=immediate", "--timeout=10")).ConfigureAwait(false);
            await Kill().ConfigureAwait(false);
        }

        Directory.Delete(_folder, recursive: true);
    }

    private static async Task<string> OutputOf(Process process) => string.Concat(
        await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()).ConfigureAwait(false))
        .Trim().ReplaceLineEndings(" ");

    private async Task Create()
    {
        var file = Path.Combine(_folder, "password");
        await File.WriteAllTextAsync(file, _password).ConfigureAwait(false);
        if (Environment.IsPrivilegedProcess)
        {
            await Require("chown", new ProcessStartInfo("chown", [PostgresPrograms.User, _folder, file])).ConfigureAwait(false);
        }

        string[] access = _password is null ? ["--auth=trust"] : ["--auth=scram-sha-256", $"--pwfile={file}"];
        await Require("initdb", Program("initdb", [.. access, "--username=lab", "-D", Data])).ConfigureAwait(false);
    }

    private static async Task Require(string name, ProcessStartInfo start)
    {
        if (await Run(start).ConfigureAwait(false) is (not 0, var said))
        {
            throw new CommandFailed($"A temporary PostgreSQL could not be set up, because {name} failed: {said}");
        }
    }

    private static async Task<(int Code, string Said)> Run(ProcessStartInfo start)
    {
        var result = await ChildProcesses.Run(start, CancellationToken.None).WaitAsync(Limit).ConfigureAwait(false);
        return (result.ExitCode, string.Join(' ', result.Output.Concat(result.Errors)));
    }

    private ProcessStartInfo Program(string name, params string[] arguments) => PostgresPrograms.StartOf(name, _folder, arguments);
}
