using ActorLab.Inspection;
using Akka.Actor;

namespace ActorLab.BrowserPrograms;

/// <summary>The rules for the unedited bank, under which readers paste the settings of their own applications.</summary>
public sealed class BankRules : SettingRules
{
    private const string SystemName = "bank";

    private static readonly string[] OfOwnActors =
        ["akka.extensions", "akka.actor.serializers.", "akka.actor.serialization-", "akka.actor.mailbox.", "akka.actor.deployment."];

    public override bool IsOverlay => false;

    protected override bool HasOwnCode => false;

    protected override bool IsKnown(string path) => base.IsKnown(path) || path == "bank.audited-accounts";

    protected override string? WhyNotSeeds(List<Address?> seeds) =>
        base.WhyNotSeeds(seeds) is null && seeds.TrueForAll(seed => seed is { Protocol: "akka.tcp", System: SystemName })
            ? null
            : $"The nodes here have addresses such as {NodeAddresses.Of("n2", SystemName)}.";

    protected override string? WhyOverridden(HoconSetting setting)
    {
        var path = setting.Path;
        if (Matches(path, ["akka.persistence.journal.", "akka.persistence.snapshot-store.", "akka.persistence.query.", "*-plugin-id"]))
        {
            return OwnStore;
        }

        if (Matches(path, ["akka.loglevel", "akka.logger", "akka.log-config-on-start"]))
        {
            return "The page reads the log, at level INFO.";
        }

        if (Matches(path, OfOwnActors))
        {
            return "The bank's actors run here, and not yours.";
        }

        if (path == "akka.actor.provider")
        {
            // It may be named by its class.
            return setting.Value.Contains("cluster", StringComparison.OrdinalIgnoreCase) ? null : "The page needs cluster.";
        }

        var needed = OfEverySystem.GetValue(path) is { } value && value.IsString() ? value.GetString() : setting.Value;
        return base.WhyOverridden(setting) ?? (needed == setting.Value ? null : $"The page needs {needed}.");
    }
}
