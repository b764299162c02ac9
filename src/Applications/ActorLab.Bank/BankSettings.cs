using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Bank;

/// <summary>The bank's settings. The lab replaces the addresses and the database, as it does for any application.</summary>
public static class BankSettings
{
    private const string Needed = """
        akka.actor.provider = cluster
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 4053 }
        akka.cluster.seed-nodes = ["akka.tcp://bank@127.0.0.1:4053"]

        akka.persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store
        akka.persistence.journal {
          plugin = akka.persistence.journal.sql
          auto-start-journals = [akka.persistence.journal.sql]
          sql {
            class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql"
            connection-string = "Data Source=bank.db"
            provider-name = SQLite.MS

            # With Akka.Persistence.Sql 1.5.73, the filter discards the events of an entity that has returned to a node.
            replay-filter.mode = off
          }
        }
        """;

    /// <summary>The defaults of the modules that the actors use.</summary>
    public static Config OfModules => ClusterSharding.DefaultConfig()
        .WithFallback(ClusterSingleton.DefaultConfig())
        .WithFallback(Akka.DistributedData.DistributedData.DefaultConfig())
        .WithFallback(DistributedPubSub.DefaultConfig());

    /// <param name="overridingFiles">HOCON that wins over <c>bank.hocon</c>. A later file wins.</param>
    public static Config Read(IEnumerable<string> overridingFiles)
    {
        var settings = ConfigurationFactory.ParseString(Needed).WithFallback(OfModules);
        foreach (var file in OwnFiles().Concat(overridingFiles))
        {
            settings = new Config(Parse(file)).WithFallback(settings);
        }

        // A section such as n1 { } is for the node of that name.
        var ofThisNode = settings.GetConfig(Environment.GetEnvironmentVariable("ACTORLAB_NODE") ?? "n1");
        return ofThisNode?.WithFallback(settings) ?? settings;
    }

    /// <summary>The copy that comes with the command lab has its files in a folder, with one that names its serializer and lease.</summary>
    private static string[] OwnFiles()
    {
        var beside = Path.Combine(AppContext.BaseDirectory, "bank.hocon");
        var folder = Path.Combine(AppContext.BaseDirectory, "hocon");
        return File.Exists(beside) ? [beside] : [Path.Combine(folder, "bank-deployment.hocon"), Path.Combine(folder, "bank.hocon")];
    }

    private static HoconRoot Parse(string file) =>
        Parser.Parse(HoconIn(File.ReadAllText(file)), included => Parse(Path.Combine(Path.GetDirectoryName(file)!, included)));

    /// <summary>An <c>App.config</c> has it in a CDATA section.</summary>
    private static string HoconIn(string text) =>
        text.TrimStart().StartsWith('<') ? text.Split("<hocon", 2)[^1].Split("<![CDATA[", 2)[^1].Split("]]>")[0] : text;
}
