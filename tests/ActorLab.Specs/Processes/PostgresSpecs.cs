using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Exhibits;
using Npgsql;

namespace ActorLab.Specs.Processes;

/// <summary>A lab that keeps its disks in PostgreSQL.</summary>
[Trait("Tier", "CI")]
public sealed class PostgresSpecs
{
    [PostgresFact]
    public async Task Nothing_is_acknowledged_while_the_database_is_gone_and_all_that_was_is_there_when_it_is_back()
    {
        await using var database = await PostgresServer.Start();
        await using var lab = await LabProcess.Start("--nodes=3", $"--store=postgres={database.Connection}");
        var acknowledged = new List<int>();
        await Append(1, 5);
        Assert.Equal([1, 2, 3, 4, 5], acknowledged);

        await database.Kill();
        await Append(6, 6);
        Assert.DoesNotContain(6, acknowledged);

        await database.Up();
        await lab.Until(async () => (await lab.Pbm("raft append log 7, --timeout 2s")).Exit == ExitCode.Success, LabProcess.StartLimit, "the store takes writes again");
        var (exit, value) = await lab.Pbm("raft get log");
        Assert.Equal(ExitCode.Success, exit);
        var there = value.Trim().TrimEnd(',').Split(',').Select(int.Parse).ToList();

        // What was not acknowledged may be there too, once; appends of 7 may have been tried more than once.
        Assert.Equal([1, 2, 3, 4, 5], there.Where(number => number < 6));
        Assert.InRange(there.Count(number => number == 6), 0, 1);
        Assert.Contains(7, there);

        Assert.Equal(ExitCode.Success, (await lab.Pbm("node kill n2")).Exit);
        Assert.Equal(ExitCode.Success, (await lab.Pbm("node start n2")).Exit);
        Assert.Equal(value, (await lab.Pbm("raft get log --node n2")).Output);

        async Task Append(int first, int last)
        {
            for (var number = first; number <= last; number++)
            {
                if ((await lab.Pbm($"raft append log {number}, --timeout 3s")).Exit == ExitCode.Success)
                {
                    acknowledged.Add(number);
                }
            }
        }
    }

    /// <summary>A trigger says what the server says when its disk is full: a small disk of its own could be mounted by root alone.</summary>
    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task A_full_disk_halts_the_servers_with_their_reason_and_with_room_again_all_that_was_acknowledged_is_there()
    {
        string[] nodes = ["n1", "n2", "n3"];
        await using var database = await PostgresServer.Start();
        await using var lab = await LabProcess.Start("--nodes=3", $"--store=postgres={database.Connection}");
        for (var number = 1; number <= 5; number++)
        {
            Assert.Equal(ExitCode.Success, (await lab.Pbm($"raft append log {number}, --timeout 20s")).Exit);
        }

        await Do("create function fill() returns trigger language plpgsql as $$ begin raise disk_full using message = 'No space left on device'; end $$");
        await DoForEach(journal => $"create trigger full_disk before insert on {journal} execute function fill()");
        Assert.NotEqual(ExitCode.Success, (await lab.Pbm("raft append log 6, --timeout 2s")).Exit);

        // Those that wrote the entry; the third may never have got it, and has nothing to write without a leader.
        await lab.Until(
            async () =>
            {
                var status = (await lab.Pbm("raft status")).Output;
                return nodes.Count(node => status.Contains(
                    $"The disk of {node}/server is full, so it stopped; what it acknowledged is kept. Make room and restart the node. (53100: No space left on device)",
                    StringComparison.Ordinal)) >= 2;
            },
            LabProcess.StartLimit,
            "two servers say that their disk is full");

        await DoForEach(journal => $"drop trigger full_disk on {journal}");
        Assert.Equal(ExitCode.Success, (await lab.Pbm("node restart n1,n2,n3")).Exit);
        await lab.NodePids();
        await lab.Until(async () => (await lab.Pbm("raft append log 7, --timeout 2s")).Exit == ExitCode.Success, LabProcess.StartLimit, "the store takes writes again");
        Assert.StartsWith("1,2,3,4,5,", (await lab.Pbm("raft get log --timeout 20s")).Output, StringComparison.Ordinal);

        async Task DoForEach(Func<string, string> sql)
        {
            foreach (var node in nodes)
            {
                await Do(sql($"{PostgresStore.SchemaOf(lab.Run.LabId, node)}.journal"));
            }
        }

        async Task Do(string sql)
        {
            await using var connection = new NpgsqlConnection($"{database.Connection};Pooling=false");
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand(sql, connection);
            await command.ExecuteNonQueryAsync();
        }
    }

    /// <summary>What the lab asks for need not hold: a connection pooler may drop the options of its clients, as a string without them does here.</summary>
    [PostgresFact]
    public async Task A_database_that_acknowledges_before_it_syncs_is_refused()
    {
        await using var database = await PostgresServer.Start();
        var asked = PostgresStore.Checked(database.Connection);
        PostgresStore.Check(asked);
        PostgresStore.Check(PostgresStore.Checked($"{database.Connection};Options=-c synchronous_commit=off")); // the lab switches it on
        await Do("alter role lab set synchronous_commit = off");
        PostgresStore.Check(asked); // the options of a connection come before those of its role
        foreach (var open in (Action<string>[])[PostgresStore.Check, connection => PostgresStore.Open(connection, "actorlab_x_n1", 0)])
        {
            var refusal = Assert.Throws<NodeRefusal>(() => open($"{database.Connection};Pooling=false"));
            Assert.Contains("runs with synchronous_commit off: it may lose what the lab acknowledged", refusal.Message, StringComparison.Ordinal);
        }

        await Do("alter system set fsync = off");
        await Do("select pg_reload_conf()");
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        using var limit = new CancellationTokenSource(LabProcess.StartLimit);
        while (Refusal(asked)?.Contains("runs with fsync off", StringComparison.Ordinal) != true)
        {
            await tick.WaitForNextTickAsync(limit.Token); // until the server has read its settings again
        }

        async Task Do(string sql)
        {
            await using var connection = new NpgsqlConnection($"{database.Connection};Pooling=false");
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand(sql, connection);
            await command.ExecuteNonQueryAsync();
        }

        static string? Refusal(string connection)
        {
            try
            {
                PostgresStore.Check(connection);
                return null;
            }
            catch (NodeRefusal refusal)
            {
                return refusal.Message;
            }
        }
    }

    [Theory]
    [InlineData("postgres=Host=127.0.0.1;Port=1;Username=lab;Password=secret", ExitCode.Failed, "The PostgreSQL database cannot be used")]
    [InlineData("postgres=Hosst=127.0.0.1;Password=secret", ExitCode.BadInput, "cannot be read")]
    [InlineData("postgres=Username=lab;Password=secret", ExitCode.BadInput, "names no Host")]
    public async Task A_database_that_cannot_be_used_is_one_sentence_without_its_password(string store, int exit, string sentence)
    {
        var folder = LabProcess.NewFolder();
        var up = await LabProcess.RunToEnd(folder, "up", "--nodes=3", "--port=0", $"--store={store}");
        Assert.Equal(exit, up.Exit);
        Assert.Contains(sentence, up.Error);
        Assert.DoesNotContain("secret", up.Error + up.Output);
        Directory.Delete(folder, recursive: true);
    }
}
