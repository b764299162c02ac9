using System.IO.Hashing;
using System.Text;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using Microsoft.Data.Sqlite;

namespace ActorLab.Tests.Lab;

/// <summary>
/// What nodes of the first release kept, in tests/released/journals: every disk opens, whole. disks.txt has of each role how its disk
/// reads, cut short, and a hash of all of it.
/// </summary>
public sealed class ReleasedJournalTests
{
    private static readonly Dictionary<string, int> Defaults = [];

    private static string Folder => Path.Combine(AppContext.BaseDirectory, "released", "journals");

    /// <summary>Each type that a host may have stored then is known by the form of then: unchanged, or with an <see cref="EarlierForm"/>.</summary>
    [Fact]
    public void Every_form_of_the_release_is_read()
    {
        var known = AlgorithmIndex.Forms.SelectMany(scenario => Built(scenario).Placements)
            .Concat(AlgorithmIndex.Families.SelectMany(family => family.With().Placements))
            .Select(placement => placement.Role.DiskType).Distinct()
            .SelectMany(disk => new[] { RecordForm.OfDisk(disk), RecordForm.OfChange(disk) })
            .DistinctBy(form => form.Type).ToDictionary(form => form.Type.ToString());
        var lost = ReleasedForms.All.Where(released => !known.TryGetValue(released.Key, out var form) || !form.Reads(released.Value)).ToList();
        Assert.True(
            lost.Count == 0,
            $"Data of the release would be refused: {string.Join(", ", lost)}. Give the disk an IMigratedDisk that reads them. Today: "
            + string.Join("\n", known.Values.Select(form => $"{form.Type} {form.Id}").Order(StringComparer.Ordinal)));
    }

    /// <summary>The second is of a killed node: most of it stands in its write-ahead log.</summary>
    [Theory]
    [InlineData("three-n1")]
    [InlineData("two-n1")]
    public void Every_disk_of_the_release_opens_whole(string journal)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-test-").FullName;
        try
        {
            foreach (var file in Directory.GetFiles(Folder, $"{journal}.db*"))
            {
                File.Copy(file, Path.Combine(folder, Path.GetFileName(file).Replace(journal, "journal", StringComparison.Ordinal)));
            }

            SqliteStore.Check(folder, new JournalOwner("", "n1"), incarnation: 1);
            var expected = File.ReadLines(Path.Combine(Folder, "disks.txt")).Where(line => line.StartsWith($"{journal} ", StringComparison.Ordinal));
            Assert.Equal(expected, Disks(Path.Combine(folder, "journal.db")).Select(disk => $"{journal} {disk}"));
        }
        finally
        {
            SqliteConnection.ClearAllPools(); // idle connections hold files open, which Windows does not delete
            Directory.Delete(folder, recursive: true);
        }
    }

    private static IEnumerable<string> Disks(string file)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=False");
        connection.Open();
        foreach (var id in Rows(connection, "SELECT DISTINCT persistence_id FROM journal ORDER BY 1", "").Select(row => (string)row[0]).ToList())
        {
            // SCENARIO/NODE/ROLE; a scenario that was started anew has ~RUN behind its name.
            var parts = id.Split('/');
            var role = Built(AlgorithmIndex.FindForm(parts[0].Split('~')[0])!).Placements.First(placement => placement.Address.Role == parts[2]).Role;
            var (disk, through) = (role.EmptyDisk, 0L);
            foreach (var row in Rows(connection, "SELECT snapshot, sequence_number FROM snapshot WHERE persistence_id = $id ORDER BY 2 DESC LIMIT 1", id))
            {
                (disk, through) = (new Checkpoint((byte[])row[0], null).Disk(role), (long)row[1]);
            }

            foreach (var row in Rows(connection, $"SELECT message, sequence_number FROM journal WHERE persistence_id = $id AND sequence_number > {through} ORDER BY 2", id))
            {
                Assert.Equal(++through, row[1]);
                disk = new DiskBatch((byte[])row[0]).ApplyTo(disk, role);
            }

            var text = parts[2] == "account" ? AsTheReleaseWroteIt(Canonical.Text(disk)) : Canonical.Text(disk);
            yield return $"{id} {XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(text)):x16} {text[..Math.Min(text.Length, 200)].ReplaceLineEndings(" ")}";
        }
    }

    /// <summary>The release had one record for accounts and workers, with members for Lai-Yang that both left empty.</summary>
    private static string AsTheReleaseWroteIt(string account)
    {
        var shared = account.Contains("WorkerDisk", StringComparison.Ordinal)
            ? account.Replace("WorkerDisk { Account = ", "", StringComparison.Ordinal).Replace(" }, Watch =", ", Ledger = null, Watch =", StringComparison.Ordinal)
            : account.Replace(" }, Sent =", ", Ledger = null, Watch = null }, Sent =", StringComparison.Ordinal);
        return shared.Replace("Open = {}", "Open = {}, Before = {}, Sent = {}", StringComparison.Ordinal);
    }

    private static IEnumerable<object[]> Rows(SqliteConnection connection, string sql, string id)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.Parameters.AddWithValue("$id", id);
        using var reader = command.ExecuteReader();
        while (reader.Read())
        {
            yield return [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetValue)];
        }
    }

    private static Scenario Built(LabScenario scenario) => scenario.For(new ScenarioRequest(["n1", "n2", "n3"], Defaults, new HoconSettings(LabHocon.Load(new Dictionary<string, string>()))));
}
