using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

/// <summary>The cluster and its actors. The program and the multi-node spec both start their nodes with this.</summary>
public static class PageSetup
{
    private static readonly HashCodeMessageExtractor Routing =
        HashCodeMessageExtractor.Create(maxNumberOfShards: 10, message => (message as Page.ICommand)?.Page);

    public static AkkaConfigurationBuilder WithPages(this AkkaConfigurationBuilder akka, string journal) => akka
        .WithRemoting("localhost", 4053)
        .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://views@localhost:4053"] })
        .WithSqlPersistence(journal, LinqToDB.ProviderName.SQLiteMS)

        // With Akka.Persistence.Sql 1.5.73, the replay filter discards the events of an entity that has returned to a node.
        .AddHocon("akka.persistence.journal.sql.replay-filter.mode = off", HoconAddMode.Prepend)
        .WithShardRegion<Page>("pages", id => Props.Create(() => new Page(id)), Routing, new ShardOptions());
}
