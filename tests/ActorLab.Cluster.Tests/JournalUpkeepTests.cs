using LinqToDB.Data;

namespace ActorLab.Cluster.Tests;

/// <summary>What the SQLite journal does between writes.</summary>
public sealed class JournalUpkeepTests
{
    private const int Slice = JournalTable.SliceRows;

    [Theory]
    [InlineData(5, 0, 1, 1)]
    [InlineData(5, 0, 3, 2)]
    [InlineData(5, 0, long.MaxValue, 2)]
    [InlineData(Slice + 5, 0, Slice + 2, 3)]
    [InlineData(4, JournalTable.SliceBytes, 3, 3)]
    public void A_deletion_marks_its_last_event_and_spares_later_ones_and_other_disks(int events, int bytes, long through, int steps)
    {
        var marked = (int)Math.Min(events, through);
        using var folder = new TemporaryFolder();
        SqliteStore.Check(folder.Path, new JournalOwner("lab1", "n1"));
        using var table = new JournalTable(SqliteAccess.Of(SqliteStore.Options(folder.Path, "")));
        for (var number = 1; number <= events; number++)
        {
            table.Insert("ours", number, DiskBatch.Pack([new byte[bytes]]));
            table.Insert("other", number, DiskBatch.Pack([]));
        }

        Assert.Equal(steps, Enumerable.Range(1, 10).First(_ => table.DeleteSlice("ours", through)));

        Assert.Equal([marked], Numbers(folder.Path, "deleted"));
        Assert.Equal(Enumerable.Range(marked, events - marked + 1), Numbers(folder.Path, "persistence_id = 'ours'"));
        Assert.Equal(Enumerable.Range(1, events), Numbers(folder.Path, "persistence_id = 'other'"));
    }

    [Fact]
    public async Task A_journal_of_several_slices_is_deleted_whole_and_its_numbers_go_on_after_a_restart()
    {
        const int events = Slice + 7;
        using var folder = new TemporaryFolder();
        var home = Path.Combine(folder.Path, "n1");
        var settings = new Dictionary<string, string> { ["actorlab.journal.checkpoint-rows"] = $"{events}" };
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            for (var i = 0; i < events; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            await Eventually.True(() => Numbers(home, "NOT deleted").Count == 0, "the checkpoint has replaced every event");
        }

        await using var again = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
        Assert.Equal(Outcome.Ok, (await again.Put("n1", $"t{events}")).Outcome);
        Assert.Equal(Enumerable.Range(0, events + 1).Select(i => $"t{i}"), again.State("n1").Disk.Kept);
        Assert.Equal([events + 1], Numbers(home, "NOT deleted"));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task The_write_ahead_log_is_copied_without_waiting_for_SQLite_to_do_it()
    {
        const int bytes = 400_000;
        using var folder = new TemporaryFolder();
        await using var cluster = await ToyCluster.Start(["n1"], folder.Path, pragmas: "PRAGMA wal_autocheckpoint = 0;");
        Assert.Equal(Outcome.Ok, (await cluster.Put("n1", new string('x', bytes))).Outcome);
        await Eventually.True(() => new FileInfo(Path.Combine(folder.Path, "n1", SqliteStore.FileName)).Length > bytes, "the database has the value");
    }

    /// <summary>As a release leaves it that never shrank its file, or a node that was killed just after a checkpoint.</summary>
    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_boot_gives_back_the_room_of_what_a_checkpoint_has_replaced_and_keeps_the_disk()
    {
        const int leftBytes = 4 << 20;
        using var folder = new TemporaryFolder();
        var home = Path.Combine(folder.Path, "n1");
        var settings = new Dictionary<string, string> { ["actorlab.journal.checkpoint-rows"] = "3" };
        await using (var cluster = await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            for (var i = 0; i < 4; i++)
            {
                Assert.Equal(Outcome.Ok, (await cluster.Put("n1", $"t{i}")).Outcome);
            }

            await Eventually.True(() => Numbers(home, "NOT deleted") is [4], "the checkpoint has replaced three events");
        }

        using (var database = new DataConnection(SqliteStore.Options(home, "")))
        {
            database.Execute($"UPDATE journal SET deleted = 0, message = zeroblob({leftBytes}) WHERE deleted");
            database.Execute($"INSERT INTO snapshot SELECT persistence_id, 1, created, zeroblob({leftBytes}), NULL, NULL FROM snapshot");
            database.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }

        await using (await ToyCluster.Start(["n1"], folder.Path, settings: settings))
        {
            await Eventually.True(() => new FileInfo(Path.Combine(home, SqliteStore.FileName)).Length < 100_000, "the file is small");
        }

        await using var again = await ToyCluster.Start(["n1"], folder.Path, settings: settings);
        Assert.Equal(["t0", "t1", "t2", "t3"], again.State("n1").Disk.Kept);
    }

    private static List<int> Numbers(string folder, string condition)
    {
        using var database = new DataConnection(SqliteStore.Options(folder, ""));
        return [.. database.Query<int>($"SELECT sequence_number FROM journal WHERE {condition} ORDER BY 1")];
    }
}
