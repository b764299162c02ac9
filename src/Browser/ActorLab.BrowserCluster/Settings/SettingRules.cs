using ActorLab.Applications;
using ActorLab.Bank;
using Akka.Configuration;

namespace ActorLab.BrowserCluster;

internal enum IgnoredAs
{
    /// <summary>Akka knows the key, but a browser cannot follow it, or another key wins.</summary>
    Overridden,

    /// <summary>It lies in a module that runs here, whose defaults lack it.</summary>
    Unknown,

    /// <summary>It belongs to the reader's own application, or to another module.</summary>
    Foreign,
}

internal sealed record IgnoredSetting(string Key, int Line, IgnoredAs Kind, string Reason);

/// <summary>Decides which of the reader's settings take effect in a browser.</summary>
internal static class SettingRules
{
    public const string SeedNodes = "akka.cluster.seed-nodes";

    /// <summary>A pattern is the start of a path or, after a star, any part of it.</summary>
    private static readonly (string Reason, string[] Patterns)[] Overrides =
    [
        ("All nodes share one thread here.",
            ["*dispatcher", "akka.scheduler.implementation", "akka.cluster.scheduler.", "akka.channel-scheduler.", "*.pinned-store."]),
        ("The nodes talk through memory here.",
            ["akka.remote.dot-netty.", "akka.remote.helios.", "akka.remote.enabled-transports", "akka.remote.adapters."]),
        ("The page has its own store.",
        [
            "akka.persistence.journal.", "akka.persistence.snapshot-store.", "akka.persistence.query.", "*.durable.", "*-plugin-id",
        ]),
        ("The page reads the log, at level INFO.", ["akka.loglevel", "akka.logger", "akka.stdout-", "akka.log-config-on-start"]),
        ("The page does not load your types by name.",
            ["akka.extensions", "akka.actor.serializers.", "akka.actor.serialization-", "akka.actor.mailbox."]),
        ("The page has no lease.", ["*.use-lease", "*.lease-implementation"]),
    ];

    private static readonly string[] OtherModules =
    [
        "akka.management.", "akka.discovery.", "akka.coordination.", "akka.stream.", "akka.hosting.", "akka.healthcheck.", "akka.test.",
        "akka.cluster.client.", "akka.cluster.metrics.", "akka.cluster.discovery.", "akka.http.", "akka.kafka.",
    ];

    private static readonly Type[] OfModules =
    [
        typeof(Config), typeof(Akka.Remote.RemoteSettings), typeof(Akka.Cluster.Cluster), typeof(Akka.Persistence.Persistence),
        typeof(Akka.Cluster.Tools.Singleton.ClusterSingleton), typeof(Akka.Cluster.Sharding.ClusterSharding),
        typeof(Akka.DistributedData.DistributedData),
    ];

    /// <summary>What every actor system needs in a browser.</summary>
    public static Config OfEverySystem { get; } = ConfigurationFactory.FromResource("browser.hocon", typeof(SettingRules).Assembly);

    /// <summary>The same for an actor system that the page creates itself. The inspector reads its log from the event stream.</summary>
    public static Config OfBrowser { get; } = ConfigurationFactory.ParseString("""
        akka {
          loglevel = INFO
          loggers = []
          log-config-on-start = off
          actor.provider = cluster
          actor.telemetry.enabled = on
          persistence.journal.plugin = akka.persistence.journal.browser
          persistence.snapshot-store.plugin = akka.persistence.snapshot-store.browser
        }
        """).WithFallback(OfEverySystem);

    public static Config OfBank { get; } = BankSettings.Fallback;

    /// <summary>Returns null if the setting takes effect.</summary>
    public static IgnoredSetting? WhyIgnored(HoconSetting setting, List<HoconSetting> all, bool hasOwnCode)
    {
        var path = setting.Path;
        if (Matches(path, ["akka.actor.deployment."]) && WhyOverridden(setting) is null)
        {
            return hasOwnCode ? null : new(setting.Key, setting.Line, IgnoredAs.Overridden, "The bank's actors run here, and not yours.");
        }

        if (!Matches(path, ["akka.", "bank."]) || Matches(path, OtherModules))
        {
            var reason = AkkaKeys.Defaults.HasPath($"akka.{path}") ? $"Did you mean akka.{path}?" : "No module that runs here reads it.";
            return new(setting.Key, setting.Line, IgnoredAs.Foreign, reason);
        }

        if ((WhyOverridden(setting) ?? WhyOutranked(setting, all)) is { } why)
        {
            return new(setting.Key, setting.Line, IgnoredAs.Overridden, why);
        }

        var isKnown = AkkaKeys.IsKnown(path) || OfBank.GetValue(path)?.IsObject() == false;
        return isKnown ? null : new(setting.Key, setting.Line, IgnoredAs.Unknown, AkkaKeys.Suggestion(path));
    }

    private static string? WhyOverridden(HoconSetting setting)
    {
        if (Overrides.FirstOrDefault(rule => Matches(setting.Path, rule.Patterns)).Reason is { } reason)
        {
            return reason;
        }

        if (setting.Path == SeedNodes)
        {
            var own = NodeAddresses.Ports.Keys.Select(node => $"{NodeAddresses.Of(node, BankSettings.SystemName)}");
            var hasOthers = HoconSetting.ToConfig([setting]).GetStringList(SeedNodes).Except(own).Any();
            return hasOthers ? $"The nodes here have addresses such as {NodeAddresses.Of("n2", BankSettings.SystemName)}." : null;
        }

        if (OfBrowser.GetValue(setting.Path) is { } needed && !needed.IsObject())
        {
            return needed.GetString() == setting.Value ? null : $"The page needs {needed.GetString()}.";
        }

        var namesType = Matches(setting.Path, ["*-class", "*mailbox-type", "*supervisor-strategy"]) && setting.Value != "\"\"";
        return namesType && !HasType(setting.Value.Trim('"')) ? "The page lacks that type, so Akka's default is used." : null;
    }

    private static string? WhyOutranked(HoconSetting setting, List<HoconSetting> all) =>
        setting is { Path: "akka.cluster.auto-down-unreachable-after", Value: not "off" } && !all.Exists(AllowsAutoDown)
            ? "Akka ignores it in favour of the resolver, unless downing-provider-class is \"\"."
            : null;

    private static bool AllowsAutoDown(HoconSetting setting) => setting.Path == "akka.cluster.downing-provider-class"
        && (setting.Value is "\"\"" or "null" || setting.Value.Contains("AutoDowning", StringComparison.Ordinal));

    private static bool HasType(string name)
    {
        try
        {
            // Akka looks for a name without an assembly in the module that reads the setting.
            return name.Contains(',')
                ? Type.GetType(name) is not null
                : Array.Exists(OfModules, type => type.Assembly.GetType(name) is not null);
        }
        catch (Exception error) when (error is ArgumentException or IOException)
        {
            return false;
        }
    }

    private static bool Matches(string path, string[] patterns) => Array.Exists(patterns, pattern =>
        pattern is ['*', .. var part] ? path.Contains(part, StringComparison.Ordinal) : path.StartsWith(pattern, StringComparison.Ordinal));
}
