using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The data that every run starts from, in a temporary folder. The servers of the runs keep their copies beside it.</summary>
public sealed partial class PostgresTemplate : IDisposable
{
    private const int OldestVersion = 14;
    private const int MaxFolderLetters = 84;
    private const int MaxSqlBytes = 64 << 20;

    /// <summary>No process but a client's backend may do anything that a client could notice.</summary>
    private const string Settings = """
        max_connections = 400
        max_prepared_transactions = 20
        shared_buffers = 32MB
        dynamic_shared_memory_type = mmap
        temp_file_limit = 1GB
        timezone = 'UTC'
        fsync = off
        full_page_writes = off
        wal_level = minimal
        wal_init_zero = off
        max_wal_senders = 0
        max_wal_size = 1GB
        checkpoint_timeout = 1d
        bgwriter_lru_maxpages = 0
        autovacuum = off
        max_worker_processes = 0
        max_logical_replication_workers = 0
        max_parallel_workers_per_gather = 0
        jit = off
        restart_after_crash = off
        log_min_messages = log
        log_checkpoints = off
        log_line_prefix = ''

        """;

    /// <summary>The database that is older than the SQL file gets its tables too, unless the file has made something there.</summary>
    private const string RenewFirstDatabase = """
        \connect postgres
        select max(oid) < 16384 as unused from (select objid as oid from pg_depend union select oid from pg_namespace) as made \gset
        \connect template1
        \if :unused
        drop database postgres;
        create database postgres;
        \endif
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-postgres-").FullName;
    private readonly Process _sweeper;

    private PostgresTemplate() => _sweeper = ChildProcesses.RemoveAfterDeath(_folder);

    /// <summary>A data folder on which no server runs.</summary>
    public string Data => Path.Combine(_folder, "template");

    /// <param name="sqlFile">What every database begins with; null for nothing.</param>
    /// <param name="isSimulated">Whether its servers will run in lock step.</param>
    /// <param name="stopped">Ends the work, and leaves nothing behind.</param>
    /// <exception cref="BadInput">The file cannot be read, or one of its statements fails.</exception>
    /// <exception cref="CommandFailed">This machine has no PostgreSQL that will do.</exception>
    public static async Task<PostgresTemplate> Create(string? sqlFile, bool isSimulated, CancellationToken stopped)
    {
        if (!OperatingSystem.IsLinux() || (!GuardedProgram.IsPossible && (isSimulated || sqlFile is not null)))
        {
            throw new CommandFailed("The lab's own PostgreSQL needs Linux on x64: use a container or WSL, or leave --store out.");
        }

        var template = PostgresPrograms.Folder is not null ? new PostgresTemplate() : throw new CommandFailed(
            "There is no PostgreSQL on this machine: install Debian's package postgresql, put its bin on PATH, or leave --store out.");
        try
        {
            await template.Initialize(stopped).ConfigureAwait(false);
            if (sqlFile is not null)
            {
                await template.Load(sqlFile, isSimulated ? ServerPace.FixedClock : ServerPace.Real, stopped).ConfigureAwait(false);
            }

            return template;
        }
        catch (Exception e) when (e is IOException or Win32Exception or UnauthorizedAccessException)
        {
            template.Dispose();
            throw new CommandFailed($"The lab's PostgreSQL could not be set up. {e.Message}");
        }
        catch
        {
            template.Dispose();
            throw;
        }
    }

    /// <summary>The server of a worker that was just killed may still be removing a file.</summary>
    public void Dispose()
    {
        for (var attempt = 1; Directory.Exists(_folder); attempt++)
        {
            try
            {
                Directory.Delete(_folder, recursive: true);
            }
            catch (IOException) when (attempt < 20)
            {
                Thread.Sleep(50);
            }
        }

        _sweeper.Kill();
        _sweeper.Dispose();
    }

    private static string Read(string sqlFile)
    {
        try
        {
            return TextFile.Read(sqlFile, MaxSqlBytes);
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{SafeText.Shorten(sqlFile, 200)} cannot be read: {e.Message}");
        }
    }

    /// <returns>Null if it has succeeded, and has not tried to get out.</returns>
    private static string? FirstErrorOf(ChildResult result)
    {
        var fromRefusal = result.Errors.SkipWhile(line => GuardedProgram.RefusalIn(line) is null).ToList();
        if (fromRefusal is [var mark, ..])
        {
            var place = fromRefusal.Select(line => PlaceOfError().Match(line)).FirstOrDefault(match => match.Success);
            return $"{place?.Result("line $1: ")}{GuardedProgram.RefusalIn(mark)}";
        }

        var first = result.Errors.FirstOrDefault(PlaceOfError().IsMatch) ?? string.Join(' ', result.Errors.Take(1));
        return result.ExitCode == 0 ? null : Secrets.Shorten(PlaceOfError().Replace(first, "line $1: "), 400);
    }

    /// <returns>Its first error; null if it succeeded.</returns>
    private static async Task<string?> RunPsql(ProcessStartInfo start, CancellationToken stopped)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(Limit);
        try
        {
            return FirstErrorOf(await ChildProcesses.Run(start, limit.Token).ConfigureAwait(false));
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            return $"psql took more than {Durations.Format(Limit)}.";
        }
    }

    [GeneratedRegex(@"^psql:setup\.sql:(\d+): (?:ERROR|error): +")]
    private static partial Regex PlaceOfError();

    private async Task Initialize(CancellationToken stopped)
    {
        if (_folder.Length > MaxFolderLetters)
        {
            throw new IOException("The path of its socket would be too long: name a folder with a shorter path in TMPDIR.");
        }

        await PostgresProcess.Initialize(Data, ["--auth=trust", "--wal-segsize=1", "--username", PrivatePostgres.Admin], stopped)
            .ConfigureAwait(false);
        var version = double.Parse(File.ReadAllText(Path.Combine(Data, "PG_VERSION")), CultureInfo.InvariantCulture);
        if (version < OldestVersion)
        {
            throw new CommandFailed($"{PostgresPrograms.Folder} has PostgreSQL {version}: install version {OldestVersion} or later.");
        }

        File.WriteAllText(Path.Combine(Data, "postgresql.conf"), Settings + (version >= 18 ? "io_method = sync\n" : ""));
        File.WriteAllText(Path.Combine(Data, "pg_hba.conf"), "local all all trust\n");
        foreach (var name in (string[])[PrivatePostgres.Library, GuardedProgram.Library])
        {
            using var library = File.Create(Path.Combine(_folder, name));
            typeof(PostgresTemplate).Assembly.GetManifestResourceStream(name)!.CopyTo(library);
            PostgresFiles.HandOver(library.Name);
        }
    }

    /// <summary>
    /// Runs the file in <c>template1</c>, of which every new database is a copy. The lab's own statements get a psql of their own, so
    /// nothing that the file has done to its session applies to them.
    /// </summary>
    private async Task Load(string sqlFile, ServerPace pace, CancellationToken stopped)
    {
        var ofUser = Read(sqlFile);
        using var server = PrivatePostgres.Start(Data, pace);
        foreach (var (name, sql) in new[] { ("setup.sql", ofUser), ("renew.sql", RenewFirstDatabase) })
        {
            File.WriteAllText(Path.Combine(_folder, name), sql);
            PostgresFiles.HandOver(Path.Combine(_folder, name));
            var start = GuardedProgram.Psql(Data, "--dbname=template1", $"--file={name}");
            if (await RunPsql(start, stopped).ConfigureAwait(false) is { } error)
            {
                throw new BadInput($"{sqlFile} cannot be loaded: {error.TrimEnd('.')}.");
            }
        }

        server.ShutDown();
    }
}
