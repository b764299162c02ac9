using ActorLab.Agent;
using ActorLab.Bank;
using ActorLab.Inspection;
using Akka.Configuration;

namespace ActorLab.BrowserBank;

/// <summary>Makes the settings of the actor systems that the page creates for a <see cref="BranchApplication"/>.</summary>
/// <param name="settings">The reader's.</param>
internal sealed class BranchSettings(NodeSettings settings)
{
    /// <summary>These win over the reader's. The inspector reads the log from the event stream.</summary>
    public static Config Needed { get; } = ConfigurationFactory.ParseString("""
        akka {
          loglevel = INFO
          loggers = []
          log-config-on-start = off
          actor.provider = cluster
          actor.telemetry.enabled = on
          persistence.journal.plugin = akka.persistence.journal.browser
          persistence.snapshot-store.plugin = akka.persistence.snapshot-store.browser
        }
        """).WithFallback(SettingRules.OfEverySystem);

    public static Config Defaults { get; } = BankSettings.Fallback;

    /// <summary>All that a node's actor system is created with. Unless the reader names others, the first nodes are the seeds.</summary>
    public Config For(string node, IEnumerable<string> firstNodes, ClusterTuning? tuning = null)
    {
        List<HoconSetting> chosen = [SeedsOf(firstNodes), .. settings.UsedBy(node), .. tuning?.Settings ?? []];
        if (tuning?.Seeds is { } seeds)
        {
            chosen.Add(SeedsOf(seeds));
        }

        var hocon = new SettingOverrides(HoconSetting.ToConfig(chosen));
        StoreOverrides.Apply(hocon, node, isOwn: _ => false);

        // The bank's small engine has no hook that puts any dispatcher on the event loop.
        foreach (var dispatcher in chosen.Select(SettingRules.DispatcherIn).OfType<string>())
        {
            hocon.SetText($"{dispatcher}.type", Needed.GetString("dispatcher"));
        }

        return new FlatConfig(Needed).WithFallback(hocon.Result).WithFallback(Defaults);
    }

    private static HoconSetting SeedsOf(IEnumerable<string> nodes)
    {
        var addresses = nodes.Select(seed => $"\"{NodeAddresses.Of(seed, BankSettings.SystemName)}\"");
        return new(null, SettingRules.SeedNodes, $"[{string.Join(", ", addresses)}]", 0);
    }
}
