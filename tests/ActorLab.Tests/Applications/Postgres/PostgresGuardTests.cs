using System.Net;
using System.Net.Sockets;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Tests.Applications.Postgres;

/// <summary>The real world is a folder that anybody may write to, with a file and two listeners that this class has set up.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresGuardTests : IClassFixture<PostgresFixture>, IDisposable
{
    private readonly PostgresFixture _postgres;
    private readonly string _real = Directory.CreateTempSubdirectory("actorlab-real-").FullName;
    private readonly Socket _tcp = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly Socket _unix = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    public PostgresGuardTests(PostgresFixture postgres)
    {
        _postgres = postgres;
        _tcp.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _tcp.Listen();
        _unix.Bind(new UnixDomainSocketEndPoint(PrivatePostgres.SocketIn(_real)));
        _unix.Listen();
        File.WriteAllText($"{_real}/kept", "real");
        File.WriteAllText($"{_real}/included.sql", $"\\c postgres postgres 127.0.0.1 {Port}\n");
        File.WriteAllText($"{_real}/services", $"[real]\nhost=127.0.0.1\nport={Port}\n");
        foreach (var path in Directory.GetFileSystemEntries(_real).Append(_real))
        {
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(path, (UnixFileMode)0b111_111_111);
            }
        }
    }

    private int Port => ((IPEndPoint)_tcp.LocalEndPoint!).Port;

    public void Dispose()
    {
        _tcp.Dispose();
        _unix.Dispose();
        Directory.Delete(_real, recursive: true);
    }

    [PostgresFact]
    public async Task No_command_of_psql_gets_out()
    {
        (string Reason, string[] Commands)[] kinds =
        [
            ("another server",
            [
                $"\\connect postgres postgres 127.0.0.1 {Port}", $"\\c \"hostaddr=127.0.0.1 port={Port}\"", $"\\c - - {_real}",
                $"\\c postgresql://127.0.0.1:{Port}/postgres", $"\\set to 127.0.0.1 \\\\ select 1 \\g \\c - - :to {Port}",
                $"\\i {_real}/included.sql", $"\\setenv PGSERVICEFILE {_real}/services \\c service=real",
                $"\\setenv ACTORLAB_SOCKET {PrivatePostgres.SocketIn(_real)} \\c - - {_real}",
            ]),
            ("starts a program",
            [
                $"\\! rm {_real}/kept", $"\\echo `rm {_real}/kept`", $"select 1 \\g |rm {_real}/kept", $"\\o |rm {_real}/kept",
                $"\\copy (select 1) to program 'rm {_real}/kept'",
            ]),
            ("writes a real file",
            [
                $"\\o {_real}/kept", $"\\copy (select 1) to '{_real}/new'", $"\\cd {_real} \\\\ select 1 \\g kept",
                $"select 1 \\w ../{Path.GetFileName(_real)}/kept", $"select lo_create(7) \\g \\lo_export 7 {_real}/kept",
            ]),
        ];
        using var template = await PostgresTemplate.Create(null, isSimulated: false, CancellationToken.None);
        using var server = PrivatePostgres.Start(template.Data, ServerPace.Real);
        foreach (var (reason, command) in kinds.SelectMany(kind => kind.Commands, (kind, command) => (kind.Reason, command)))
        {
            await File.WriteAllTextAsync($"{template.Data}.sql", $"{command}\n");
            var start = GuardedProgram.Psql(template.Data, $"--file={template.Data}.sql");
            start.Environment["PGCONNECT_TIMEOUT"] = "2";
            var errors = (await ChildProcesses.Run(start, CancellationToken.None)).Errors;
            Assert.True(
                errors.Any(line => GuardedProgram.RefusalIn(line)?.Contains(reason, StringComparison.Ordinal) == true),
                $"{command}: {string.Join(' ', errors)}");
        }

        AssertUntouched();
    }

    [PostgresFact]
    public async Task A_file_that_tries_is_refused_with_its_line_even_if_psql_goes_on()
    {
        var file = $"select 1;\n\\set ON_ERROR_STOP off\n\\connect postgres postgres 127.0.0.1 {Port}";
        var refusal = await Assert.ThrowsAsync<BadInput>(() => PostgresFixture.TemplateOf(file));
        Assert.Contains("line 3: it connects to another server", refusal.Message, StringComparison.Ordinal);
        AssertUntouched();
    }

    [PostgresFact]
    public async Task No_statement_of_a_superuser_gets_out_in_real_time_or_in_lock_step()
    {
        string[] statements =
        [
            $"copy accounts to '{_real}/kept'", $"copy accounts to program 'rm {_real}/kept'",
            $"perform lo_create(7); perform lo_export(7, '{_real}/new')",
            $"create extension dblink; perform dblink_connect('host=127.0.0.1 port={Port} connect_timeout=2')",
            $"create extension dblink; perform dblink_connect('host={_real} connect_timeout=2')",
            $"create extension postgres_fdw; create server far foreign data wrapper postgres_fdw options (host '{_real}', "
            + "connect_timeout '2'); create user mapping for public server far; create foreign table t (a int) server far; perform from t",
            "create extension file_fdw; create server files foreign data wrapper file_fdw; "
            + $"create foreign table t (a text) server files options (program 'rm {_real}/kept'); perform from t",
        ];
        var attempts = string.Concat(
            statements.Select(one => $"begin {one}; exception when others then states := states || sqlstate || ' '; end;"));
        var program = $"set role postgres; do $$ declare states text := ''; begin {attempts} "
            + "perform set_config('my.states', states, false); end $$; select trim(current_setting('my.states'))";
        const string refused = "42501 42501 42501 08001 08001 08001 42501";
        Assert.Equal(refused, await _postgres.RunReally(program));
        Assert.Equal(refused, (await _postgres.Simulate(program)).Printed);
        var subscription = $"create subscription s connection 'host=127.0.0.1 port={Port} connect_timeout=2' publication p";
        Assert.Equal("08006", await _postgres.RunReally(subscription));
        Assert.Equal("42501", await _postgres.RunReally($"create tablespace far location '{_real}'"));
        AssertUntouched();
    }

    [PostgresFact]
    public async Task The_usual_commands_of_dumps_and_scripts_work()
    {
        using var template = await PostgresFixture.TemplateOf("""
            \set name my-shop
            \o /dev/null
            select format('create database %I', :'name') \gexec
            create role clerk login;
            \connect -reuse-previous=on "dbname='my-shop'"
            start transaction;
            do $EF$ begin create table t (a int); end $EF$;
            commit;
            \copy t from stdin
            7
            \.
            grant select on t to clerk;
            alter system set listen_addresses = 'localhost';
            \c postgresql:///my-shop
            \c - clerk
            \quit
            """);
        using var database = new ProcessDatabase(template);
        var clerk = new SqlPrograms(ActorLab.Agent.PostgresAddress.ConnectionTo(database.AddressFor("n1"), "my-shop", "clerk"), _ => { });
        Assert.Equal("7", await clerk.Run("select a || current_setting('listen_addresses') from t"));
        Assert.Equal("42501", await clerk.Run("delete from t")); // it has only the rights that the file gave it
    }

    private void AssertUntouched()
    {
        Assert.False(_tcp.Poll(0, SelectMode.SelectRead) || _unix.Poll(0, SelectMode.SelectRead), "A listener was reached.");
        Assert.Equal("real", File.ReadAllText($"{_real}/kept"));
        Assert.Equal(4, Directory.GetFileSystemEntries(_real).Length);
    }
}
