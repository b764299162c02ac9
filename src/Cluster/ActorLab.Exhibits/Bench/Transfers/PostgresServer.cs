using System.Security.Cryptography;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Exhibits;

/// <summary>A PostgreSQL for one benchmark or spec: in a temporary folder, on a free port of loopback, gone afterwards.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-postgres-").FullName;
    private readonly int _port = Ports.Free(1)[0];
    private readonly string? _password;
    private PostgresProcess? _process;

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
            await server.Create(stopped).ConfigureAwait(false);
            await server.Up().ConfigureAwait(false);
            return server;
        }
        catch (Exception e)
        {
            await server.DisposeAsync().ConfigureAwait(false);
            if (e is IOException)
            {
                throw new CommandFailed($"A temporary PostgreSQL could not be set up. {e.Message}");
            }

            throw;
        }
    }

    /// <exception cref="IOException">It did not start.</exception>
    public Task Up() => Task.Run(() =>
    {
        // Without the statements that fail: a benchmark's aborts would fill the log.
        string[] arguments = ["-D", Data, "-p", $"{_port}", "-h", "127.0.0.1", "-k", "", "-c", "log_min_messages=log"];
        _process = PostgresProcess.Start(Data, PostgresPrograms.StartOf("postgres", _folder, arguments));
    });

    /// <inheritdoc cref="PostgresProcess.Kill"/>
    public async Task Kill()
    {
        await _process!.Kill().ConfigureAwait(false);
        _process.Dispose();
        _process = null;
    }

    public ValueTask DisposeAsync()
    {
        _process?.Dispose();
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    private async Task Create(CancellationToken stopped)
    {
        var file = Path.Combine(_folder, "password");
        await File.WriteAllTextAsync(file, _password, stopped).ConfigureAwait(false);
        PostgresFiles.HandOver(file);
        string[] access = _password is null ? ["--auth=trust"] : ["--auth=scram-sha-256", $"--pwfile={file}"];
        await PostgresProcess.Initialize(Data, [.. access, "--username=lab"], stopped).ConfigureAwait(false);
    }
}
