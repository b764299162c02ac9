using System.Buffers.Binary;
using ActorLab.Core.Entities;

namespace ActorLab.Cluster.Tests;

/// <summary>The journal that sharded entities share gets the checks of a node's own.</summary>
public sealed class EntityDatabaseTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Journal => Path.Combine(_folder.Path, ShardingSetup.JournalFile);

    private EntityDatabase Database => EntityDatabase.InSqlite(_folder.Path, "lab1");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_flipped_bit_in_the_middle_of_the_log_is_refused_and_the_log_is_kept()
    {
        using var crashed = new TemporaryFolder();
        var copy = Path.Combine(crashed.Path, ShardingSetup.JournalFile);
        using (Filled())
        {
            Database.Check(mayCreate: false); // another node may start while this one has it open
            File.Copy(Journal, copy);
            File.Copy($"{Journal}-wal", $"{copy}-wal");
        }

        var log = File.ReadAllBytes($"{copy}-wal");
        var frame = 24 + BinaryPrimitives.ReadInt32BigEndian(log.AsSpan(8));
        log[32 + ((log.Length - 32) / frame / 2 * frame) + 200] ^= 1;
        File.WriteAllBytes($"{copy}-wal", log);

        Assert.Contains($"{copy} is damaged (its write-ahead log is broken in the middle", Refusal(EntityDatabase.InSqlite(crashed.Path, "lab1")), StringComparison.Ordinal);
        Assert.Equal(log, File.ReadAllBytes($"{copy}-wal"));
    }

    [Fact]
    public void A_key_that_differs_from_its_index_is_damage()
    {
        Filled().Dispose();
        var bytes = File.ReadAllBytes(Journal);
        bytes[bytes.AsSpan().IndexOf("range:a-h"u8)] ^= 1;
        File.WriteAllBytes(Journal, bytes);
        Assert.Contains("is damaged", Refusal(Database), StringComparison.Ordinal);
    }

    [Fact]
    public void A_lost_journal_is_not_created_again()
    {
        using (var store = Filled())
        {
            using var drop = store.Connect().CreateCommand();
            drop.CommandText = "DROP TABLE entities";
            drop.ExecuteNonQuery();
        }

        Assert.Contains("has no table entities", Refusal(Database), StringComparison.Ordinal);
        File.WriteAllBytes(Journal, []);
        Assert.Contains("is empty", Refusal(Database), StringComparison.Ordinal);
        File.Delete(Journal);
        Assert.Contains("is missing", Refusal(Database), StringComparison.Ordinal);
        Assert.ThrowsAny<System.Data.Common.DbException>(Database.Open);
        Assert.False(File.Exists(Journal));
    }

    [Fact]
    public void The_journal_of_another_lab_is_refused()
    {
        Filled().Dispose();
        Assert.Contains("belongs to another lab", Refusal(EntityDatabase.InSqlite(_folder.Path, "lab2")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_row_that_lost_its_disk_is_damage()
    {
        using var store = Filled();
        using var damage = store.Connect().CreateCommand();
        damage.CommandText = "UPDATE entities SET disk = NULL";
        damage.ExecuteNonQuery();
        Assert.Throws<DamagedDisk>(() => store.Read("a-h"));
    }

    private static string Refusal(EntityDatabase database) => Assert.Throws<NodeRefusal>(() => database.Check(mayCreate: false)).Message;

    private SqlEntityStore Filled()
    {
        Database.Check(mayCreate: true);
        var store = new SqlEntityStore(Database, "range:", typeof(RegionDisk));
        store.Claim("a-h", new Owner(1, new NodeId("n1"), 1));
        for (byte version = 1; version <= 8; version++)
        {
            Assert.True(store.Save("a-h", 1, version, [version]));
        }

        return store;
    }
}
