using System.Reflection;
using ActorLab.Applications;
using ActorLab.Bank;
using Akka.Actor;

namespace ActorLab.BrowserBank;

/// <summary>The rules for a <see cref="BranchApplication"/>, whose actor systems the page creates itself.</summary>
/// <param name="own">Gives the reader's assembly; null for the built-in bank.</param>
internal sealed class BranchRules(Func<Assembly>? own = null) : SettingRules
{
    private static readonly string[] OfOwnActors =
        ["akka.extensions", "akka.actor.serializers.", "akka.actor.serialization-", "akka.actor.mailbox.", "akka.actor.deployment."];

    public override string Usual => BankSettings.Editable;

    public override bool IsOverlay => false;

    protected override bool HasOwnCode => own is not null;

    /// <summary>The reader's code has no project, so any name of an assembly may mean it.</summary>
    public override HoconSetting WithTypeNames(HoconSetting setting) =>
        own is null ? setting : setting with { Path = Resolve(setting.Path), Value = Resolve(setting.Value) };

    protected override bool IsKnown(string path) => base.IsKnown(path) || BranchSettings.Defaults.GetValue(path)?.IsObject() == false;

    protected override string? WhyNotSeeds(List<Address?> seeds) =>
        base.WhyNotSeeds(seeds) is null && seeds.TrueForAll(seed => seed is { Protocol: "akka.tcp", System: BankSettings.SystemName })
            ? null
            : $"The nodes here have addresses such as {NodeAddresses.Of("n2", BankSettings.SystemName)}.";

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

        if (own is null && Matches(path, OfOwnActors))
        {
            return "The bank's actors run here, and not yours.";
        }

        if (path == "akka.actor.provider" && setting.Value.Contains("cluster", StringComparison.OrdinalIgnoreCase))
        {
            return null; // It may be named by its class.
        }

        var needed = BranchSettings.Needed.GetValue(path) is { } value && value.IsString() ? value.GetString() : setting.Value;
        return base.WhyOverridden(setting) ?? (needed == setting.Value ? null : $"The page needs {needed}.");
    }

    /// <summary>A name with an assembly has a comma, so it stands in quotes.</summary>
    private string Resolve(string hocon) => string.Join('"', hocon.Split('"').Select(text =>
        text.Split(',') is [[_, ..] name, _, ..] && name.All(letter => char.IsLetterOrDigit(letter) || letter is '.' or '+' or '_')
        && own!().GetType(name) is not null
            ? $"{name}, {own!().GetName().Name}"
            : text));
}
