using LinqToDB.Data;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorLab.Cluster.Tests;

public sealed class DiskTests
{
    private static readonly JournalOwner Owner = new("lab1", "n1");

    [Fact]
    public async Task What_was_acknowledged_is_there_after_a_restart()
    {
        using var folder = new TemporaryFolder();
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path))
        {
            await Task.WhenAll(Enumerable.Range(0, 300).Select(i => cluster.Put("n1", $"t{i}")));
            Assert.Equal(300, cluster.State("n1").Disk.Kept.Count);
        }

        await using var again = await ToyCluster.Start(["n1"], folder.Path);
        Assert.Equal(Enumerable.Range(0, 300).Select(i => $"t{i}"), again.State("n1").Disk.Kept);
        Assert.Equal(Outcome.Ok, (await again.Put("n1", "more")).Outcome);
        Assert.Equal(301, again.State("n1").Disk.Kept.Count);
    }

    /// <summary>The lab's way to SQLite and the library's write the same rows: folders of either are at home with the other.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public async Task What_one_journal_wrote_the_other_reads_and_goes_on_with()
    {
        using var folder = new TemporaryFolder();
        string[] journals = ["Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql", "ActorLab.Cluster.SqliteJournal, ActorLab.Cluster"];
        string[] stores =
            ["Akka.Persistence.Sql.Snapshot.SqlSnapshotStore, Akka.Persistence.Sql", "ActorLab.Cluster.SqliteSnapshots, ActorLab.Cluster"];
        for (var start = 0; start < 4; start++)
        {
            var settings = new Dictionary<string, string>
            {
                ["akka.persistence.journal.sql.class"] = $"\"{journals[start % 2]}\"",
                ["akka.persistence.snapshot-store.sql.class"] = $"\"{stores[start % 2]}\"",
                ["actorlab.journal.checkpoint-rows"] = "2",
            };
            await using var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
            Assert.Equal(Enumerable.Range(0, 3 * start).Select(i => $"t{i}"), cluster.State("n1").Disk.Kept);
            for (var i = 3 * start; i < 3 * (start + 1); i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            await Eventually.True(() => Rows(folder, "journal") <= 2 && Rows(folder, "snapshot") == 1, "the next start needs a checkpoint");
        }
    }

    [Fact]
    public async Task A_checkpoint_takes_the_place_of_the_events_before_it_and_a_boot_reads_it_and_what_is_behind()
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string> { ["actorlab.journal.checkpoint-rows"] = "10" };
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            for (var i = 0; i < 95; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            await Eventually.True(() => Rows(folder, "journal") < 25 && Rows(folder, "snapshot") == 1, "old events and checkpoints are deleted");
        }

        await using var again = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
        Assert.Equal(Enumerable.Range(0, 95).Select(i => $"t{i}"), again.State("n1").Disk.Kept);
        Assert.Equal(Outcome.Ok, (await again.Put("n1", "more")).Outcome);
    }

    [Theory]
    [InlineData("DELETE FROM snapshot", "are missing, and no checkpoint has them")]
    [InlineData("DELETE FROM journal", "the last in its checkpoint, is missing")]
    [InlineData("DELETE FROM journal WHERE deleted = 0 AND sequence_number = (SELECT max(sequence_number) - 2 FROM journal)", "are missing")]
    [InlineData("UPDATE snapshot SET snapshot = x'0102030405060708090a'", "the checksum of its checkpoint is wrong")]
    [Trait("Tier", "CI")]
    public async Task A_lost_or_changed_checkpoint_halts_the_role_before_it_forgets_a_promise(string damage, string reason)
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string> { ["actorlab.journal.checkpoint-rows"] = "10" };
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            for (var i = 0; i < 17; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            await Eventually.True(() => Rows(folder, "journal") < 12 && Rows(folder, "snapshot") == 1, "a checkpoint is there");
        }

        using (var connection = new SqliteConnection($"Data Source={Journal(folder)}"))
        {
            connection.Open();
            Query(connection, damage);
        }

        await using var damaged = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
        var role = damaged["n1"].Toy().Role(ToyRole.Name)!;
        Assert.True(role.Damaged);
        Assert.Contains(reason, role.HaltReason, StringComparison.Ordinal);
    }

    /// <summary>Nothing is deleted before the checkpoint is durable; without one the journal stays, and so does all it holds.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_checkpoint_that_fails_costs_no_event()
    {
        using var folder = new TemporaryFolder();
        var settings = new Dictionary<string, string>
        {
            ["actorlab.journal.checkpoint-rows"] = "10",
            ["akka.persistence.snapshot-store.plugin"] = "akka.persistence.no-snapshot-store",
        };
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            for (var i = 0; i < 35; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            Assert.Equal(35, Rows(folder, "journal"));
        }

        await using var again = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
        Assert.Equal(35, again.State("n1").Disk.Kept.Count);
    }

    private static long Rows(TemporaryFolder folder, string table)
    {
        using var connection = new SqliteConnection($"Data Source={Journal(folder)}");
        connection.Open();
        return (long)Query(connection, $"SELECT count(*) FROM {table}")!;
    }

    [Fact]
    public async Task A_journal_syncs_each_commit_behind_a_write_ahead_log()
    {
        using var folder = new TemporaryFolder();
        await using var cluster = await ToyCluster.Start(["n1"], folder.Path);
        await cluster.Put("n1", "x");
        using var connection = new SqliteConnection($"Data Source={Journal(folder)}");
        connection.Open();
        Assert.Equal("wal", Query(connection, "PRAGMA journal_mode"));
        Assert.True(File.Exists(Journal(folder) + "-wal"));
        Assert.Equal(0L, Query(connection, "SELECT count(*) FROM journal WHERE message IS NULL"));
    }

    [Fact]
    public async Task A_full_disk_halts_the_role_with_its_reason_and_loses_nothing()
    {
        using var folder = new TemporaryFolder();
        var acknowledged = new List<string>();
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, pragmas: "PRAGMA max_page_count = 40;"))
        {
            for (var i = 0; ; i++)
            {
                var text = $"{i}:{new string('x', 10_000)}";
                var result = await cluster.Put("n1", text);
                if (result.Outcome != Outcome.Ok)
                {
                    Assert.Equal(Outcome.Unknown, result.Outcome);
                    Assert.Contains("is full", result.Reason, StringComparison.Ordinal);
                    break;
                }

                acknowledged.Add(text);
            }

            await Eventually.True(() => cluster["n1"].Toy().Role(ToyRole.Name)!.HaltReason is not null, "the role halts");
            Assert.Contains("full", cluster["n1"].Toy().Role(ToyRole.Name)!.HaltReason, StringComparison.Ordinal);
            var refused = await cluster.Put("n1", "one more");
            Assert.Equal(Outcome.Failed, refused.Outcome);
            Assert.Contains("full", refused.Reason, StringComparison.Ordinal);
        }

        Assert.NotEmpty(acknowledged);
        await using var roomy = await ToyCluster.Start(["n1"], folder.Path);
        Assert.Equal(acknowledged, roomy.State("n1").Disk.Kept.Take(acknowledged.Count));
        Assert.Equal(Outcome.Ok, (await roomy.Put("n1", "room again")).Outcome);
    }

    [Fact]
    public void The_reason_of_a_failure_is_the_part_that_tells_its_trouble()
    {
        var said = new PostgresException("No space left on device", "ERROR", "ERROR", PostgresErrorCodes.DiskFull);
        var failure = new AggregateException("Could not roll back", new ObjectDisposedException("transaction", said), said);
        Assert.Equal(DiskTrouble.Full, DiskTroubles.Of(failure));
        Assert.Same(said, DiskTroubles.CauseOf(failure));
        var damage = new DamagedDisk("the checksum is wrong", new FormatException("a byte is missing"));
        Assert.Same(damage, DiskTroubles.CauseOf(new AggregateException(new TimeoutException(), damage)));
    }

    [Fact]
    public async Task A_changed_byte_in_the_journal_halts_the_role_before_it_forgets_a_promise()
    {
        using var folder = new TemporaryFolder();
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path))
        {
            await cluster.Put("n1", "a promise");
        }

        using (var connection = new SqliteConnection($"Data Source={Journal(folder)}"))
        {
            connection.Open();
            Query(connection, "UPDATE journal SET message = x'0102030405060708090a'");
        }

        await using var damaged = await ToyCluster.Start(["n1"], folder.Path);
        var role = damaged["n1"].Toy().Role(ToyRole.Name)!;
        Assert.True(role.Damaged);
        Assert.False(role.Running);
        Assert.Contains("cannot be read", role.HaltReason, StringComparison.Ordinal);
        Assert.Contains("start over with lab up --fresh, which deletes the data of all nodes: the members of toy cannot change", role.HaltReason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_file_is_refused_with_what_to_do()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(Path.Combine(folder.Path, SqliteStore.FileName), [.. Enumerable.Repeat((byte)0x5a, 8_192)]);
        var refusal = Assert.Throws<NodeRefusal>(() => SqliteStore.Check(folder.Path, Owner));
        Assert.Contains("damaged", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Restore a copy. Without a copy, start over with lab up --fresh", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "missing")]
    [InlineData(true, "empty")]
    public void A_node_that_ran_before_does_not_start_without_its_journal(bool emptied, string how)
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, SqliteStore.FileName);
        SqliteStore.Check(folder.Path, Owner, incarnation: 0);
        SqliteStore.Check(folder.Path, Owner, incarnation: 1);

        SqliteConnection.ClearAllPools();
        File.Delete(path);
        if (emptied)
        {
            File.WriteAllText(path, "");
        }

        var refusal = Assert.Throws<NodeRefusal>(() => SqliteStore.Check(folder.Path, Owner, incarnation: 1));
        Assert.Contains($"is {how}", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Restore the file. Without a copy, start over", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(emptied, File.Exists(path));
    }

    /// <summary>Its events are found by the names of the other node's roles, so this one would start with an empty disk.</summary>
    [Theory]
    [InlineData("lab1", "n2", "belongs to node n2, and with it n1 would forget what it promised")]
    [InlineData("lab2", "n1", "belongs to another lab, and")]
    public void A_journal_of_another_node_is_refused(string lab, string node, string why)
    {
        using var folder = new TemporaryFolder();
        using var other = new TemporaryFolder();
        SqliteStore.Check(folder.Path, Owner);
        SqliteStore.Check(other.Path, new JournalOwner(lab, node));
        SqliteConnection.ClearAllPools();
        File.Copy(Path.Combine(other.Path, SqliteStore.FileName), Path.Combine(folder.Path, SqliteStore.FileName), overwrite: true);

        var refusal = Assert.Throws<NodeRefusal>(() => SqliteStore.Check(folder.Path, Owner, incarnation: 1));
        Assert.Contains(why, refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Put back the file of n1", refusal.Message, StringComparison.Ordinal);
        SqliteStore.Check(folder.Path, new JournalOwner(lab, node), incarnation: 1);
    }

    /// <summary>A killed node leaves its log beside the file; copied over that file, another one must not pass for its own.</summary>
    [Fact]
    public void A_log_that_was_left_does_not_hide_whose_journal_it_is()
    {
        using var folder = new TemporaryFolder();
        using var other = new TemporaryFolder();
        SqliteStore.Check(folder.Path, Owner);
        SqliteStore.Check(other.Path, new JournalOwner("lab1", "n2"));
        using var live = new DataConnection(SqliteStore.Options(folder.Path, ""));
        live.Execute("INSERT INTO journal VALUES (1, 0, 0, 'toy/n1/keeper', 1, x'00', NULL, NULL, NULL, NULL)");
        using var killed = new TemporaryFolder();
        File.Copy(Path.Combine(other.Path, SqliteStore.FileName), Path.Combine(killed.Path, SqliteStore.FileName));
        File.Copy(Path.Combine(folder.Path, $"{SqliteStore.FileName}-wal"), Path.Combine(killed.Path, $"{SqliteStore.FileName}-wal"));
        Assert.Contains("node n2", Assert.Throws<NodeRefusal>(() => SqliteStore.Check(killed.Path, Owner, incarnation: 1)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_journal_of_an_earlier_build_takes_the_name_of_the_node_whose_roles_it_has()
    {
        using var folder = new TemporaryFolder();
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path))
        {
            await cluster.Put("n1", "a promise");
        }

        using (var connection = new SqliteConnection($"Data Source={Journal(folder)}"))
        {
            connection.Open();
            Query(connection, "DROP TABLE owner");
        }

        var own = Path.Combine(folder.Path, "n1");
        var refusal = Assert.Throws<NodeRefusal>(() => SqliteStore.Check(own, new JournalOwner("lab1", "n2"), incarnation: 1));
        Assert.Contains("belongs to node n1, and with it n2", refusal.Message, StringComparison.Ordinal);
        SqliteStore.Check(own, Owner, incarnation: 1);
        Assert.Throws<NodeRefusal>(() => SqliteStore.Check(own, new JournalOwner("lab2", "n1"), incarnation: 1));
    }

    /// <summary>A connection of the pool keeps its pragmas, and one that others opened gets them: what is acknowledged is synced.</summary>
    [Fact]
    public void Every_connection_is_synced_on_every_commit_however_often_it_is_opened()
    {
        using var folder = new TemporaryFolder();
        SqliteStore.Check(folder.Path, Owner);
        foreach (var pages in new[] { 77, 88 })
        {
            using (var careless = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = Path.Combine(folder.Path, SqliteStore.FileName), Pooling = true }.ToString()))
            {
                careless.Open();
                using var command = careless.CreateCommand();
                command.CommandText = "PRAGMA synchronous = OFF";
                command.ExecuteNonQuery();
            }

            var options = SqliteStore.Options(folder.Path, $"PRAGMA max_page_count = {pages}");
            for (var i = 0; i < 3; i++)
            {
                using var one = new DataConnection(options);
                using var another = new DataConnection(options);
                foreach (var connection in new[] { one, another })
                {
                    Assert.Equal(2, connection.Execute<long>("PRAGMA synchronous")); // FULL
                    Assert.Equal(5_000, connection.Execute<long>("PRAGMA busy_timeout"));
                    Assert.Equal(pages, connection.Execute<long>("PRAGMA max_page_count"));
                }
            }
        }
    }

    private static string Journal(TemporaryFolder folder) => Path.Combine(folder.Path, "n1", SqliteStore.FileName);

    private static object? Query(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }
}
