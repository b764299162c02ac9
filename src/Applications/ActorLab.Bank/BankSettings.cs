using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.PublishSubscribe;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;

namespace ActorLab.Bank;

/// <summary>The settings that all hosts share. Each host adds its addresses and its journal.</summary>
public static class BankSettings
{
    public const string SystemName = "bank";

    /// <summary>The text of <c>hocon/bank.hocon</c>, which is there to be edited.</summary>
    public static string Editable
    {
        get
        {
            using var reader = new StreamReader(typeof(BankSettings).Assembly.GetManifestResourceStream("bank.hocon")!);
            return reader.ReadToEnd();
        }
    }

    /// <summary>What the actors cannot do without, and the defaults of the modules that they use.</summary>
    public static Config Fallback => ConfigurationFactory.ParseString("""
        bank.audited-accounts = 0
        akka.actor {
          provider = cluster
          serializers.bank = "ActorLab.Bank.BankSerializer, ActorLab.Bank"
          serialization-bindings { "ActorLab.Bank.IBankMessage, ActorLab.Bank" = bank }
        }
        """)
        .WithFallback(ClusterSharding.DefaultConfig())
        .WithFallback(ClusterSingleton.DefaultConfig())
        .WithFallback(Akka.DistributedData.DistributedData.DefaultConfig())
        .WithFallback(DistributedPubSub.DefaultConfig());
}
