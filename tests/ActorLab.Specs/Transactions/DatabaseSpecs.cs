using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core.Entities;
using ActorLab.Exhibits;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Processes;

/// <summary>Claims: both databases fence a former owner, and the experiment finds in PostgreSQL what Hermitage reports of it.</summary>
[Trait("Tier", "CI")]
public sealed class DatabaseSpecs
{
    [Fact]
    public void A_shared_file_refuses_an_earlier_epoch()
    {
        var folder = LabProcess.NewFolder();
        RequireFencing(EntityDatabase.InSqlite(folder, "lab1"));
        Directory.Delete(folder, recursive: true);
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task PostgreSQL_refuses_an_earlier_epoch_and_has_its_known_anomalies()
    {
        await using var server = await PostgresServer.Start();
        RequireFencing(EntityDatabase.InPostgres(server.Connection, "lab1"));

        var start = OwnProgram.StartInfo("experiment", "isolation", "--against=postgres", "--json");
        start.Environment[PostgresStore.Variable] = server.Connection;
        using var process = Process.Start(start)!;
        var said = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()).WaitAsync(LabProcess.StartLimit);
        Assert.True(said[0].Length > 0, said[1]);
        Assert.Equal(
            ["-----XXXXXX", "-----XXXXXX", "--------XXX", "-----------"],
            JsonNode.Parse(said[0])!["cases"]!.AsArray()
                .GroupBy(play => $"{play!["level"]}", (_, row) => string.Concat(row.Select(play => $"{play!["outcome"]}" == "ANOMALY" ? 'X' : '-'))));
    }

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task The_benchmark_commits_transfers_in_both_and_audits_them()
    {
        using var here = new Workplace();
        Assert.Matches(
            @"(?s)lab +16 +[1-9].*postgres +16 +[1-9].*lab to postgres.*every balance was the sum",
            await here.Lab(0, "bench", "tx", "--against=postgres", "--nodes=1", "--rounds=1", "--warm-up=0", "--seconds=2"));
    }

    private static void RequireFencing(EntityDatabase database)
    {
        Assert.Contains("sharded entities were kept there", Assert.Throws<NodeRefusal>(() => database.Check(mayCreate: false)).Message, StringComparison.Ordinal);
        database.Check(mayCreate: true);
        database.Check(mayCreate: false);
        using var former = new SqlEntityStore(database, "", typeof(RegionDisk));
        using var later = new SqlEntityStore(database, "", typeof(RegionDisk));
        var winner = new Owner(2, new NodeId("n2"), 1);
        former.Claim("a", new Owner(1, new NodeId("n1"), 1));
        Assert.True(former.Save("a", 1, 2, [2]));
        Assert.True(former.Save("a", 1, 1, [1]));

        later.Claim("a", winner);
        former.Claim("a", new Owner(1, new NodeId("n1"), 2));
        former.Claim("a", new Owner(2, new NodeId("n1"), 2));
        Assert.False(former.Save("a", 1, 3, [3]));
        Assert.False(former.Save("a", 1, 3, null));
        Assert.Equal(winner, later.Read("a").Owner);
        Assert.Equal([2], later.Read("a").Disk);

        using var damage = later.Connect().CreateCommand();
        damage.CommandText = $"UPDATE {database.Table} SET checksum = 0";
        damage.ExecuteNonQuery();
        Assert.Throws<DamagedDisk>(() => later.Read("a"));
    }
}
