using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The reader's HOCON, divided into what takes effect and what does not.</summary>
public sealed class NodeSettings
{
    private readonly bool _isEdited;
    private readonly string _written;

    /// <param name="hocon">Null if it was not edited.</param>
    /// <param name="rules">Those of the application.</param>
    /// <exception cref="Console.BadInput">Akka cannot read the text, or refuses a value.</exception>
    public NodeSettings(string? hocon, SettingRules rules)
    {
        _written = HoconText.In(hocon ?? "");
        var outline = new HoconOutline(_written);
        _isEdited = hocon is not null;
        var all = HoconSetting.AllIn(outline);
        Ignored.AddRange(outline.Hints.Select(hint => new IgnoredSetting("", hint.Line, IgnoredAs.Doubtful, $"{hint.Clause}.")));
        foreach (var (setting, remark) in all.Zip(rules.Judge(all)))
        {
            if (remark is not null)
            {
                Ignored.Add(remark);
            }

            if (remark is null or { Kind: IgnoredAs.Doubtful })
            {
                Used.Add(setting);
            }
        }

        foreach (var node in Used.Where(setting => HoconOutline.IsIn(setting.Path, "akka")).Select(setting => setting.Node).Distinct())
        {
            SettingValues.Require([.. UsedBy(node).Where(setting => CanBeChecked(setting, rules))]);
        }
    }

    public List<HoconSetting> Used { get; } = [];

    /// <summary>It also has the hints, and the doubtful ones of <see cref="Used"/>.</summary>
    public List<IgnoredSetting> Ignored { get; } = [];

    /// <summary>
    /// For the masker: the keys that take effect, a line each, and the text as it was written. A substitution can copy a secret from an
    /// ignored key into a used one.
    /// </summary>
    public (SecretSource Used, SecretSource Written) Sources =>
        (SourceOf(string.Concat(Used.Select(setting => $"{setting.Key} = {setting.Value}\n"))), SourceOf(_written));

    /// <summary>The keys that take effect, with secrets masked; null if the text was not edited.</summary>
    public string? ForLink => _isEdited && Sources is var (used, written) ? new MaskedSources([used, written]).Mask(used) : null;

    /// <summary>Those that take effect on a node. Its own come last, so they win.</summary>
    public List<HoconSetting> UsedBy(string? node) =>
        [.. Used.Where(setting => setting.Node is null || setting.Node == node).OrderBy(setting => setting.Node is not null)];

    /// <summary>Durable keys need a store, which comes later. Two strategies need more keys, which a program may have itself.</summary>
    private static bool CanBeChecked(HoconSetting setting, SettingRules rules) =>
        !setting.Path.EndsWith(".durable.keys", StringComparison.Ordinal)
        && !(rules.IsOverlay && setting.Value is "static-quorum" or "lease-majority");

    private static SecretSource SourceOf(string hocon) => SecretSource.File("settings.hocon", hocon, "Settings");
}
