using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster.Tests;

public sealed class WriteAheadLogTests
{
    private const int HeaderBytes = 32;

    [Fact]
    public void A_whole_log_is_well()
    {
        using var folder = Crashed(commits: 6);
        Assert.Null(WriteAheadLog.DamageOf(Log(folder)));
        SqliteStore.Check(folder.Path, new JournalOwner("", "n1"), incarnation: 1);
    }

    [Fact]
    public void A_log_that_was_damaged_in_the_middle_is_refused_for_what_stands_behind_it_was_acknowledged()
    {
        using var folder = Crashed(commits: 6);
        Overwrite(folder, new FileInfo(Log(folder)).Length / 2);

        var refusal = Assert.Throws<NodeRefusal>(() => SqliteStore.Check(folder.Path, new JournalOwner("", "n1"), incarnation: 1));

        Assert.Contains("broken in the middle", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("Restore a copy.", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_log_without_its_header_is_refused()
    {
        using var folder = Crashed(commits: 2);
        Overwrite(folder, 16);
        Assert.Contains("header", WriteAheadLog.DamageOf(Log(folder)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_log_that_a_power_failure_tore_at_its_end_is_well_for_nobody_was_told_of_that_commit()
    {
        using var folder = Crashed(commits: 6);
        Overwrite(folder, new FileInfo(Log(folder)).Length - 100);
        Assert.Null(WriteAheadLog.DamageOf(Log(folder)));

        using var shorter = Crashed(commits: 6);
        using (var file = File.OpenWrite(Log(shorter)))
        {
            file.SetLength(file.Length - 1_000);
        }

        Assert.Null(WriteAheadLog.DamageOf(Log(shorter)));
    }

    [Fact]
    public void Frames_of_an_earlier_round_behind_the_end_are_no_damage()
    {
        using var folder = Crashed(commits: 2, earlier: 20);
        Assert.Null(WriteAheadLog.DamageOf(Log(folder)));
    }

    [Fact]
    public void A_frame_torn_between_its_salts_and_its_sum_does_not_revive_an_earlier_round()
    {
        using var folder = Crashed(commits: 2, earlier: 20);
        var log = File.ReadAllBytes(Log(folder));
        var salts = log[16..24];
        var firstOld = Enumerable.Range(0, 100).Select(frame => HeaderBytes + (frame * (24 + 4_096)) + 8).First(at => !log.AsSpan(at).StartsWith(salts));
        salts.CopyTo(log, firstOld);
        File.WriteAllBytes(Log(folder), log);
        Assert.Null(WriteAheadLog.DamageOf(Log(folder)));
    }

    /// <summary>
    /// The first failure tore a transaction of many frames. The next start wrote over its first two, and the second failure lost one of
    /// those: two commits stand behind the first bad frame, and nobody was told of either.
    /// </summary>
    [Fact]
    public void What_two_power_failures_tore_one_after_the_other_is_no_damage()
    {
        using var folder = Crashed(commits: 3);
        var whole = File.ReadAllBytes(Log(folder)).Length;
        var first = Continued(folder, "INSERT INTO t SELECT hex(randomblob(3000)) FROM (VALUES (1), (2), (3), (4))");
        var second = Continued(folder, "INSERT INTO t VALUES (hex(randomblob(3000)))");
        var frame = 24 + 4_096;
        var written = (second.Length - whole) / frame;
        Assert.True(written >= 2 && first.Length - second.Length >= 2 * frame, $"{whole}, {first.Length}, {second.Length} bytes");

        var torn = (byte[])first.Clone();
        second.AsSpan(whole + frame).CopyTo(torn.AsSpan(whole + frame)); // all but its first frame came to the medium
        File.WriteAllBytes(Log(folder), torn);

        Assert.Null(WriteAheadLog.DamageOf(Log(folder)));
        SqliteStore.Check(folder.Path, new JournalOwner("", "n1"), incarnation: 1);
    }

    /// <summary>The sum of a frame may be what was damaged: then the frame behind it does not follow from it either.</summary>
    [Fact]
    public void A_damaged_checksum_in_the_middle_is_refused()
    {
        using var folder = Crashed(commits: 6);
        Overwrite(folder, HeaderBytes + ((24 + 4_096) * 5) + 16);
        Assert.Contains("broken in the middle", WriteAheadLog.DamageOf(Log(folder)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(8, false)] // both salts
    [InlineData(4, true)] // one, after another damaged frame
    public void Damaged_salts_do_not_hide_an_acknowledged_commit(int saltBytes, bool frameBeforeToo)
    {
        using var folder = Crashed(commits: 6);
        var log = File.ReadAllBytes(Log(folder));
        var commits = Enumerable.Range(0, log.Length / (24 + 4_096)).Select(frame => HeaderBytes + (frame * (24 + 4_096)))
            .Where(frame => BitConverter.ToInt32(log, frame + 4) != 0).ToList();
        foreach (var at in Enumerable.Range(commits[^2] + 8, saltBytes).Concat(frameBeforeToo ? [commits[^2] - 1] : []))
        {
            log[at] ^= 0xff;
        }

        File.WriteAllBytes(Log(folder), log);
        Assert.Contains("broken in the middle", WriteAheadLog.DamageOf(Log(folder)), StringComparison.Ordinal);
    }

    /// <summary>The log after one more transaction on what a killed process left; that itself stays as it is.</summary>
    private static byte[] Continued(TemporaryFolder folder, string sql)
    {
        using var copy = new TemporaryFolder();
        var path = Path.Combine(copy.Path, SqliteStore.FileName);
        File.Copy(Path.Combine(folder.Path, SqliteStore.FileName), path);
        File.Copy(Log(folder), $"{path}-wal");
        using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = $"PRAGMA wal_autocheckpoint = 0; {sql}";
        command.ExecuteNonQuery();
        using var log = new FileStream($"{path}-wal", FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        var bytes = new byte[log.Length];
        log.ReadExactly(bytes);
        return bytes;
    }

    private static string Log(TemporaryFolder folder) => Path.Combine(folder.Path, SqliteStore.FileName + "-wal");

    private static void Overwrite(TemporaryFolder folder, long at)
    {
        using var file = File.OpenWrite(Log(folder));
        file.Position = at;
        file.Write([.. Enumerable.Repeat((byte)0x5a, 8)]);
    }

    /// <summary>What a killed process leaves: the database and its log, copied while it is open.</summary>
    private static TemporaryFolder Crashed(int commits, int earlier = 0)
    {
        using var live = new TemporaryFolder();
        var left = new TemporaryFolder();
        var path = Path.Combine(live.Path, SqliteStore.FileName);
        using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
        connection.Open();
        Run("PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0; CREATE TABLE t(x TEXT);");
        for (var i = 0; i < earlier; i++)
        {
            Run("INSERT INTO t VALUES (hex(randomblob(3000)));");
        }

        Run(earlier > 0 ? "PRAGMA wal_checkpoint(RESTART);" : "SELECT 1;");
        for (var i = 0; i < commits; i++)
        {
            Run("INSERT INTO t VALUES (hex(randomblob(3000)));");
        }

        Assert.True(new FileInfo(path + "-wal").Length > HeaderBytes);
        File.Copy(path, Path.Combine(left.Path, SqliteStore.FileName));
        File.Copy(path + "-wal", Log(left));
        return left;

        void Run(string sql)
        {
            using var command = connection.CreateCommand();
            command.CommandText = sql;
            command.ExecuteNonQuery();
        }
    }
}
