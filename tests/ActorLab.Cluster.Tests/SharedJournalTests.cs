using ActorLab.Core.Entities;
using Akka.Actor;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster.Tests;

[Trait("Tier", "CI")]
public sealed class SharedJournalTests
{
    [Fact]
    public async Task A_full_disk_is_the_trouble_of_the_region_until_nothing_fails_any_more()
    {
        using var folder = new TemporaryFolder();
        await using var cluster = await ToyCluster.Start("n1");
        var (system, database) = (cluster.System("n1"), EntityDatabase.InSqlite(folder.Path, "lab1"));
        database.Check(mayCreate: true);
        var (role, store) = (new HostedRole(Address.Parse("n1/range-region")), new SqlEntityStore(database, "", typeof(RegionDisk)));
        var journal = system.ActorOf(Props.Create(() => new SharedJournal(new Throwing(), store, role, ActorRefs.Nobody)));

        await Eventually.True(
            () =>
            {
                journal.Tell(new SharedJournal.Request(new SqliteException("database or disk is full", 13), system.Scheduler.MonotonicClock));
                return role.Trouble?.StartsWith("The disk of the shared journal is full", StringComparison.Ordinal) == true;
            },
            "the full disk is named");
        await Eventually.True(() => role.Trouble is null, "the trouble is over");
    }

    private sealed class Throwing() : ShardedKind(new EntityKind("range"))
    {
        public override Type DiskType => typeof(RegionDisk);

        public override object Answer(NodeId node, object request, IEntityStore store) => throw (Exception)request;

        public override object Eviction(string key) => key;
    }
}
