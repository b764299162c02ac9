using ActorLab.Inspection;
using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.BrowserCluster;

public enum IgnoredAs
{
    /// <summary>Akka knows the key, but a browser cannot follow it, or another key wins.</summary>
    Overridden,

    /// <summary>It lies in a module that runs here, whose defaults lack it.</summary>
    Unknown,

    /// <summary>It belongs to an application or a module that does not run here.</summary>
    Foreign,

    /// <summary>It is used as it stands, but looks like a slip. A hint on the text itself has no key.</summary>
    Doubtful,
}

public sealed record IgnoredSetting(string Key, int Line, IgnoredAs Kind, string Reason);

/// <summary>Decides which of the reader's settings take effect in a browser. These are the rules for a whole program.</summary>
public class SettingRules
{
    public const string SeedNodes = "akka.cluster.seed-nodes";

    protected const string OwnStore = "The page has its own store.";

    private const string OneThread = "All nodes share one thread here.";
    private const string Tcp = "akka.remote.dot-netty.tcp.";

    /// <summary>A pattern is the start of a path or, after a star, any part of it.</summary>
    private static readonly (string Reason, string[] Patterns)[] Overrides =
    [
        (OneThread, ["akka.scheduler.implementation", "akka.cluster.scheduler.", "akka.channel-scheduler.", "*.durable.pinned-store."]),
        ("The nodes talk through memory here.",
            ["akka.remote.dot-netty.", "akka.remote.helios.", "akka.remote.enabled-transports", "akka.remote.adapters."]),
        (OwnStore, ["*.durable.lmdb.dir", "*.durable.lmdb.map-size"]),
        ("The page shows the log itself.", ["akka.stdout-"]),
    ];

    private static readonly string[] MissingModules =
    [
        "akka.management.", "akka.healthcheck.", "akka.test.", "akka.cluster.metrics.", "akka.cluster.discovery.", "akka.http.",
        "akka.kafka.",
    ];

    /// <summary>Only a reader's code starts these modules, or chooses the names in these sections.</summary>
    private static readonly string[] OfOwnCode =
    [
        "akka.discovery.", "akka.stream.", "akka.hosting.", "akka.cluster.client.", "akka.coordination.", "akka.actor.deployment.",
        "akka.actor.serializers.", "akka.actor.serialization-", "akka.actor.mailbox.", "akka.persistence.journal.",
        "akka.persistence.snapshot-store.", "akka.persistence.query.",
    ];

    /// <summary>The keys of a dispatcher's section that take effect on one thread.</summary>
    private static readonly string[] OfDispatchers = ["type", "throughput", "mailbox-type", "mailbox-requirement"];

    /// <summary>The keys of a lease's section that take effect with the page's lease.</summary>
    private static readonly string[] OfLeases =
        [StoreOverrides.LeaseClass, "heartbeat-timeout", "heartbeat-interval", "lease-operation-timeout"];

    private static readonly Type[] OfModules =
    [
        typeof(Config), typeof(Akka.Remote.RemoteSettings), typeof(Akka.Cluster.Cluster), typeof(Akka.Persistence.Persistence),
        typeof(Akka.Cluster.Tools.Singleton.ClusterSingleton), typeof(Akka.Cluster.Sharding.ClusterSharding),
        typeof(Akka.DistributedData.DistributedData),
    ];

    /// <summary>What every actor system needs in a browser.</summary>
    public static Config OfEverySystem { get; } = ConfigurationFactory.FromResource("browser.hocon", typeof(SettingRules).Assembly);

    /// <summary>Whether the program's nodes listen where its settings say, and not where the lab puts them.</summary>
    public bool KeepsAddresses { get; init; }

    /// <summary>Whether the program has settings of its own below these, which may supply what these lack.</summary>
    public virtual bool IsOverlay => true;

    /// <summary>Whether a reader's code runs, which may read any key.</summary>
    protected virtual bool HasOwnCode => true;

    /// <returns>For each setting, why it has no effect or is doubtful; null if it is fine.</returns>
    public List<IgnoredSetting?> Judge(List<HoconSetting> all)
    {
        var ofAkka = all.FindAll(setting => setting.Path.StartsWith("akka.", StringComparison.Ordinal) && WhyOverridden(setting) is null);
        var dispatchers = ofAkka.Select(DispatcherIn).OfType<string>().ToList();
        var leases = ofAkka.Where(setting => Matches(setting.Path, ["*.use-lease", "*.lease-implementation"])).Select(SectionIn)
            .OfType<string>().Append("akka.coordination.lease").ToList();
        var allowsAutoDown = IsOverlay || all.Exists(AllowsAutoDown);
        return all.ConvertAll(setting =>
        {
            var (kind, reason) = setting is { Path: "akka.cluster.auto-down-unreachable-after", Value: not "off" } && !allowsAutoDown
                ? (IgnoredAs.Overridden, "Akka ignores it in favour of the resolver, unless downing-provider-class is \"\".")
                : Judge(setting, dispatchers, leases);
            return reason is null ? null : new IgnoredSetting(setting.Key, setting.Line, kind, reason);
        });
    }

    protected static bool Matches(string path, string[] patterns) => Array.Exists(patterns, pattern =>
        pattern is ['*', .. var part] ? path.Contains(part, StringComparison.Ordinal) : path.StartsWith(pattern, StringComparison.Ordinal));

    /// <summary>Whether Akka or the page's own application reads the key.</summary>
    protected virtual bool IsKnown(string path) => AkkaKeys.IsKnown(path);

    /// <summary>Returns null if the page can use these seed nodes, and else the reason.</summary>
    protected virtual string? WhyNotSeeds(List<Address?> seeds) => seeds.TrueForAll(seed => NodeAddresses.IsOfNode(seed?.Host, seed?.Port))
        ? null
        : $"The nodes here have addresses such as {NodeAddresses.Of("n2", "NAME")}.";

    /// <summary>Only for a key of Akka.</summary>
    protected virtual string? WhyOverridden(HoconSetting setting)
    {
        var path = setting.Path;
        if (KeepsAddresses && Matches(path, [SeedNodes, $"{Tcp}port", $"{Tcp}hostname", $"{Tcp}public-"]))
        {
            return null;
        }

        if (Overrides.FirstOrDefault(rule => Matches(path, rule.Patterns)).Reason is { } reason)
        {
            return reason;
        }

        if (path == SeedNodes)
        {
            var seeds = HoconSetting.ToConfig([setting]).GetStringList(SeedNodes);
            return seeds.Count == 0 && setting.Node is null
                ? "The page has no discovery, so it names the seed nodes itself. An empty list in one node's section keeps that node out."
                : WhyNotSeeds([.. seeds.Select(seed => Address.TryParse(seed, out var address) ? address : null)]);
        }

        return Matches(path, ["*dispatcher"]) && OfEverySystem.HasPath(path) ? OneThread : null;
    }

    /// <summary>The section that a setting names as a dispatcher; null for any other setting.</summary>
    private static string? DispatcherIn(HoconSetting setting) =>
        setting.Path.EndsWith("dispatcher", StringComparison.Ordinal) ? SectionIn(setting) : null;

    private static string? SectionIn(HoconSetting setting) =>
        setting.Value.Trim('"') is var path && StoreOverrides.IsPlainPath(path) && path != "null" ? path : null;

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

    /// <returns>No reason if the setting is fine.</returns>
    private (IgnoredAs Kind, string? Reason) Judge(HoconSetting setting, List<string> dispatchers, List<string> leases)
    {
        var path = setting.Path;
        var isOfAkka = path.StartsWith("akka.", StringComparison.Ordinal);
        var name = path[(path.LastIndexOf('.') + 1)..];
        if (Matches(path, MissingModules))
        {
            return (IgnoredAs.Foreign, "No module that runs here reads it.");
        }

        if (isOfAkka && (WhyOverridden(setting) ?? WhyTypeIsMissing(setting)) is { } why)
        {
            return (IgnoredAs.Overridden, why);
        }

        if (!HasOwnCode && leases.Exists(lease => HoconOutline.IsIn(path, lease)))
        {
            return (IgnoredAs.Overridden, OfLeases.Contains(name) ? null : "The page has its own lease.");
        }

        // A reader's code may read any key outside Akka's, even in a dispatcher's section.
        var isOfDispatcher = dispatchers.Exists(section => HoconOutline.IsIn(path, section)) || (isOfAkka && path.Contains("dispatcher."));
        if (isOfDispatcher && (isOfAkka || !HasOwnCode))
        {
            return (IgnoredAs.Overridden, OfDispatchers.Contains(name) ? WhyTypeIsMissing(setting) : OneThread);
        }

        if (IsKnown(path) || (HasOwnCode && Matches(path, OfOwnCode)))
        {
            return default;
        }

        var meant = isOfAkka ? AkkaKeys.Meant(path) : AkkaKeys.IsKnown($"akka.{path}") ? $"akka.{path}" : null;
        if (HasOwnCode)
        {
            return (IgnoredAs.Doubtful, meant is null ? null : $"Only your own code can read it. Did you mean {meant}?");
        }

        return isOfAkka && !Matches(path, OfOwnCode)
            ? (IgnoredAs.Unknown, AkkaKeys.Suggestion(path))
            : (IgnoredAs.Foreign, meant is null ? "No module that runs here reads it." : $"Did you mean {meant}?");
    }

    private string? WhyTypeIsMissing(HoconSetting setting)
    {
        var namesType = Matches(setting.Path, ["*-class", "*mailbox-type", "*supervisor-strategy", "akka.actor.serializers."])
            && !setting.Path.EndsWith(StoreOverrides.LeaseClass, StringComparison.Ordinal);
        if (!namesType || setting.Value == "\"\"" || HasType(setting.Value.Trim('"')))
        {
            return null;
        }

        return setting.Path.EndsWith(StoreOverrides.DurableClass, StringComparison.Ordinal)
            ? OwnStore
            : "The page lacks that type, so Akka's default is used.";
    }
}
