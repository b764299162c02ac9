using System.Diagnostics;
using System.Net.Sockets;
using ActorLab.Applications;
using ActorLab.Core;
using Npgsql;

namespace ActorLab.Tests.Applications.Postgres;

/// <summary>Small clients of PostgreSQL. Each returns what it has observed.</summary>
internal sealed class SqlPrograms(string connection, Action<FaultAction.Database> strike)
{
    private const string First = "select amount from accounts where id = 1";
    private const string ChangeFirst = "update accounts set amount = amount + 1 where id = 1";
    private const string ChangeSecond = "update accounts set amount = amount + 1 where id = 2";

    private readonly NpgsqlDataSource _source = NpgsqlDataSource.Create($"{connection};Pooling=false;GSS Encryption Mode=Disable");

    public List<SqlTransaction> Transactions { get; init; } = [];

    /// <param name="program">The name of a method, or else SQL.</param>
    public async Task<string> Run(string program) => GetType().GetMethod(program) is { } method
        ? await (Task<string>)method.Invoke(this, null)!
        : await Ask(await Open(), program);

    public async Task<string> Deadlock()
    {
        var one = await Open($"begin; {ChangeFirst}");
        var other = await Open($"begin; {ChangeSecond}");
        return string.Concat(await Task.WhenAll(Ask(one, ChangeSecond), Ask(other, ChangeFirst)));
    }

    public async Task<string> WriteSkew()
    {
        const string read = "begin isolation level serializable; select sum(amount) from accounts";
        var one = await Open($"{read}; {ChangeFirst}");
        var other = await Open($"{read}; {ChangeSecond}");
        return await Ask(one, "commit") + await Ask(other, "commit");
    }

    public async Task<string> LockTimeout()
    {
        await using var holder = await Open("select pg_advisory_lock(7)");
        return await Ask(await Open("set lock_timeout = 50"), "select pg_advisory_lock(7)");
    }

    public async Task<string> Notify()
    {
        var heard = "";
        var listener = await Open("listen news");
        listener.Notification += (_, news) => heard = news.Payload;
        await Task.WhenAll(listener.WaitAsync(), Open("notify news, 'hello'"));
        return heard;
    }

    /// <summary>Both directions carry more than a socket's buffer holds.</summary>
    public async Task<string> Copy()
    {
        var session = await Open("create table lines (line text)");
        await using (var writer = await session.BeginTextImportAsync("copy lines from stdin"))
        {
            await writer.WriteAsync(string.Concat(Enumerable.Repeat($"{new string('x', 999)}\n", 2_000)));
        }

        using var reader = await session.BeginTextExportAsync("copy lines to stdout");
        return $"{(await reader.ReadToEndAsync()).Length}";
    }

    public async Task<string> DropInUse()
    {
        await using var user = new NpgsqlConnection($"{connection};Database=other;Pooling=false;GSS Encryption Mode=Disable");
        await user.OpenAsync();
        return await Run("drop database other with (force)") + await Run("select count(*) from pg_database where datname = 'other'");
    }

    public async Task<string> LostAnswer()
    {
        var session = await Open();
        strike(new(DatabaseTrouble.LostAnswer));
        return $"{await Ask(session, First)} {await Ask(session, ChangeFirst)} {await Run(First)}";
    }

    public async Task<string> BrokenTransaction()
    {
        var session = await Open($"begin; {ChangeFirst}");
        strike(new(DatabaseTrouble.BrokenTransaction));
        return $"{await Ask(session, "commit")} {await Run($"{First} for update")}";
    }

    public async Task<string> Restart()
    {
        var sleeps = Ask(await Open($"begin; {ChangeFirst}"), "select pg_sleep(20)");
        strike(new(DatabaseTrouble.Restart));
        var ended = await sleeps;
        var refused = await Assert.ThrowsAsync<PostgresException>(() => Open());
        strike(new(DatabaseTrouble.Restart, IsOver: true));
        return $"{ended} {refused.SqlState} {await Run($"{First} for update")}";
    }

    /// <summary>Npgsql cancels a command after 30 s.</summary>
    public async Task<string> Times()
    {
        var session = await Open();
        await Open($"set idle_in_transaction_session_timeout = '50s'; begin; {ChangeFirst}");
        var waits = $"{await Timed(session, "select pg_sleep(7)")} {await Timed(session, ChangeFirst)} {await Timed(session, ChangeFirst)}";
        return $"{waits} {await Ask(session, "select date_trunc('second', now())::text")}";
    }

    public async Task<string> Delays()
    {
        var session = await Open("begin");
        strike(new(DatabaseTrouble.Slow, Delay: TimeSpan.FromSeconds(2)));
        strike(new(DatabaseTrouble.LateCommit, Delay: TimeSpan.FromSeconds(5)));
        strike(new(DatabaseTrouble.Cut, new NodeId("other")));
        var late = $"{await Timed(session, ChangeFirst)} {await Timed(session, "commit")}";
        strike(new(DatabaseTrouble.Cut));
        var cut = Timed(session, ChangeFirst);
        await Task.Delay(9_000);
        strike(new(DatabaseTrouble.Cut, IsOver: true));
        return $"{late} {await cut}";
    }

    /// <summary>One unlock wakes four backends, and each then writes all that could differ between runs.</summary>
    public async Task<string> Race()
    {
        const string chance =
            "concat(pg_backend_pid(), txid_current(), random(), gen_random_uuid(), clock_timestamp(), 'log'::regclass::oid)";
        new System.Transactions.TransactionScope().Dispose(); // it starts a timer in a static table of .NET
        var holder = await Open("create table log (id serial, who int, what text); select pg_advisory_lock(1)");
        var racers = Task.WhenAll(Enumerable.Range(1, 4).Select(
            who => Run($"select pg_advisory_lock_shared(1); insert into log values (default, {who}, {chance})")));
        await Ask(holder, "select pg_sleep(1), pg_advisory_unlock(1)");
        await racers;
        return await Ask(holder, "select string_agg(who::text, '' order by id), array_agg(what) from log");
    }

    public Task<string> DirectTls() => new SqlPrograms($"{connection};SSL Negotiation=Direct", strike).Run(First);

    public async Task<string> Story()
    {
        var holder = await Open($"begin; {ChangeFirst}");
        await using var update = new NpgsqlCommand("update accounts set amount = $1 where id = 1", await Open("select 1"));
        update.Parameters.Add(new NpgsqlParameter { Value = 42 });
        await Task.WhenAll(update.ExecuteNonQueryAsync(), Task.Delay(2_000).ContinueWith(_ => Ask(holder, "commit")).Unwrap());
        await using var read = new NpgsqlCommand(First, holder);
        await read.PrepareAsync();
        await read.ExecuteScalarAsync();
        await Run(First);
        return Told();
    }

    public async Task<string> Passwords()
    {
        var session = await Open("create table users (id int, password text); insert into users (id, password) values (1, 'PLANTED')");
        await using var update = new NpgsqlCommand("update users set password = $1 where id = 1", session);
        update.Parameters.Add(new NpgsqlParameter { Value = "PLANTED as a parameter that is cut" });
        await update.ExecuteNonQueryAsync();
        await Ask(session, "select * from users");
        return Told();
    }

    /// <summary>The rows that it sees of the file's table and of its own, what another user sees, and which statements fail.</summary>
    public async Task<string> Rights()
    {
        var session = await Open("create table own as select 1; alter table own enable row level security; create table t as select 1");
        var seen = $"{await Ask(session, "select string_agg(owner, ',') from notes")} {await Ask(session, "select count(*) from own")} "
            + await Ask(session, "alter table own force row level security; select count(*) from own");
        var other = await new SqlPrograms($"{connection};Username=\"it's other\"", strike).Run("create table u (); select count(*) from t");
        string[] usual =
        [
            "create database more", "drop database more", "create extension citext", "create extension moddatetime", "create schema s",
            "alter table accounts add more int", "create role reader", "set session_replication_role = replica", "set role tenant",
        ];
        var failures = "";
        foreach (var statement in usual)
        {
            failures += await Ask(session, statement);
        }

        return $"{seen} {other} {failures}done";
    }

    public static async Task<string> UnknownMessage()
    {
        using var client = new TcpClient("db.example", 5432);
        await client.GetStream().WriteAsync((byte[])[.. PostgresMessages.Startup("me", "mine"), .. PostgresMessages.Of('?', [])]);
        await Task.Delay(5_000);
        return "";
    }

    public async Task<string> KilledBackend()
    {
        var session = await Open();
        var pid = int.Parse(await Ask(session, "select split_part(pg_read_file('/proc/self/stat'), ' ', 1)"));
        ActorLab.Controller.Posix.Send(pid, ActorLab.Controller.Signal.Kill);
        return await Ask(session, First);
    }

    public async Task<string> KilledServer()
    {
        var session = await Open();
        var pid = int.Parse(await Ask(session, "select split_part(pg_read_file('/proc/self/stat'), ' ', 4)"));
        var endless = Ask(session, "do 'begin loop end loop; end'");
        ActorLab.Controller.Posix.Send(pid, ActorLab.Controller.Signal.Kill);
        return await endless;
    }

    /// <returns>Its first value, its SQLSTATE, or what has become of the connection.</returns>
    private static async Task<string> Ask(NpgsqlConnection session, string sql)
    {
        try
        {
            await using var command = new NpgsqlCommand(sql, session);
            return $"{await command.ExecuteScalarAsync()}";
        }
        catch (NpgsqlException e)
        {
            return e.SqlState ?? (session.State == System.Data.ConnectionState.Open ? "cancelled" : "broken");
        }
    }

    private static async Task<string> Timed(NpgsqlConnection session, string sql)
    {
        var watch = Stopwatch.StartNew();
        return $"{await Ask(session, sql)}@{watch.Elapsed.TotalSeconds:0}";
    }

    private string Told()
    {
        var told = new SqlStory(Transactions, 0, long.MaxValue).Events().Where(one => one.IsOfService);
        return string.Join(" | ", told.OrderBy(one => one.At).Select(one => one.What));
    }

    private async Task<NpgsqlConnection> Open(string sql = "select")
    {
        var session = await _source.OpenConnectionAsync();
        await using var command = new NpgsqlCommand(sql, session);
        await command.ExecuteNonQueryAsync();
        return session;
    }
}
