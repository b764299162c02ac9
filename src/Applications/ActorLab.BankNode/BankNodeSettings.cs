using ActorLab.Bank;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Persistence.Sql;

namespace ActorLab.BankNode;

/// <summary>The bank's settings on a process. The lab replaces the addresses and the database, as it does for any application.</summary>
internal static class BankNodeSettings
{
    private const string OfProcess = """
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 4053 }
        akka.cluster.seed-nodes = ["akka.tcp://bank@127.0.0.1:4053"]
        bank.lease.lease-class = "ActorLab.BankNode.FileLease, ActorLab.BankNode"

        akka.persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store
        akka.persistence.journal {
          plugin = akka.persistence.journal.sql
          auto-start-journals = [akka.persistence.journal.sql]
          sql {
            connection-string = "Data Source=bank.db"
            provider-name = SQLite.MS

            # With Akka.Persistence.Sql 1.5.73, the filter discards the events of an entity that has returned to a node.
            replay-filter.mode = off
          }
        }
        """;

    /// <param name="overridingFiles">HOCON that wins over <c>hocon/bank.hocon</c> beside the program. A later file wins.</param>
    public static Config Read(IEnumerable<string> overridingFiles)
    {
        var settings = ConfigurationFactory.ParseString(OfProcess)
            .WithFallback(BankSettings.Fallback)
            .WithFallback(SqlPersistence.DefaultConfiguration);
        foreach (var file in overridingFiles.Prepend(Path.Combine(AppContext.BaseDirectory, "hocon", "bank.hocon")))
        {
            settings = new Config(Parse(file)).WithFallback(settings);
        }

        return settings;
    }

    private static HoconRoot Parse(string file) =>
        Parser.Parse(HoconIn(File.ReadAllText(file)), included => Parse(Path.Combine(Path.GetDirectoryName(file)!, included)));

    /// <summary>An <c>App.config</c> has it in a CDATA section.</summary>
    private static string HoconIn(string text) =>
        text.TrimStart().StartsWith('<') ? text.Split("<hocon", 2)[^1].Split("<![CDATA[", 2)[^1].Split("]]>")[0] : text;
}
