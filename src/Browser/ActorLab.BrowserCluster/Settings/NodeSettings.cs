using ActorLab.Applications;
using ActorLab.Lab;
using Akka.Configuration;

namespace ActorLab.BrowserCluster;

/// <summary>The reader's HOCON, divided into what takes effect and what does not.</summary>
internal sealed class NodeSettings
{
    private readonly bool _isEdited;
    private readonly List<HoconSetting> _all;

    /// <param name="hocon">Null if it was not edited.</param>
    /// <param name="rules">Those of the application.</param>
    /// <exception cref="Console.BadInput">Akka cannot read the text, or refuses a value.</exception>
    public NodeSettings(string? hocon, SettingRules rules)
    {
        var outline = new HoconOutline(HoconText.In(hocon ?? rules.Usual));
        _isEdited = hocon is not null;
        _all = HoconSetting.AllIn(outline);
        if (!_isEdited)
        {
            Used.AddRange(_all);
            return;
        }

        Ignored.AddRange(outline.Hints.Select(hint => new IgnoredSetting("", hint.Line, IgnoredAs.Doubtful, $"{hint.Clause}.")));
        foreach (var (setting, remark) in _all.Zip(rules.Judge(_all)))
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
            var checkable = UsedBy(node).Where(setting => CanBeChecked(setting, rules)).Select(rules.WithTypeNames);
            SettingValues.Require([.. checkable]);
        }
    }

    public List<HoconSetting> Used { get; } = [];

    /// <summary>It also has the hints, and the doubtful ones of <see cref="Used"/>.</summary>
    public List<IgnoredSetting> Ignored { get; } = [];

    /// <summary>
    /// The text for a link; null if it was not edited. Comments and ignored keys are left out. In the rest, passwords, keys and
    /// connection strings are masked.
    /// </summary>
    public string? ForLink => _isEdited ? string.Concat(Used.Select(setting => $"{setting.Key} = {Masked(setting)}\n")) : null;

    /// <summary>A substitution can copy one of these into another key.</summary>
    private Secrets KnownSecrets => field ??= new(_all.SelectMany(SecretsIn));

    /// <summary>Those that take effect on a node. Its own come last, so they win.</summary>
    public List<HoconSetting> UsedBy(string? node) =>
        [.. Used.Where(setting => setting.Node is null || setting.Node == node).OrderBy(setting => setting.Node is not null)];

    /// <summary>The same, as Akka takes them.</summary>
    public Config OwnOf(string node) => HoconSetting.ToConfig(UsedBy(node));

    /// <summary>Durable keys need a store, which comes later. Two strategies need more keys, which a program may have itself.</summary>
    private static bool CanBeChecked(HoconSetting setting, SettingRules rules) =>
        !setting.Path.EndsWith(".durable.keys", StringComparison.Ordinal)
        && !(rules.IsOverlay && setting.Value is "static-quorum" or "lease-majority");

    /// <summary>Only outside Akka's keys does a value count by its looks, because a long name of a type looks random too.</summary>
    private static List<string> SecretsIn(HoconSetting setting)
    {
        var value = setting.Value.Trim('"');
        var words = setting.Path.Replace("-", "").Replace("_", "").ToLowerInvariant();
        var isConnection = words.Contains("connectionstring") || words.Contains("configurationstring") || words.Contains("connstr");
        return isConnection && value != ""
            ? [value, .. SecretSpellings.PartsOf("", value)]
            : SecretSpellings.PartsOf(setting.Path, value, byLooksToo: !HoconOutline.IsIn(setting.Path, "akka"));
    }

    private string Masked(HoconSetting setting)
    {
        // A list may hold whole sections.
        var names = setting.Value.Contains('{') ? $"{setting.Path} {setting.Value}" : setting.Path;
        var isSecret = SecretSpellings.Mentions(names) || names.Contains("connection-string ", StringComparison.OrdinalIgnoreCase)
            || SecretsIn(setting).Count > 0 || KnownSecrets.Mask(setting.Value) != setting.Value;
        return isSecret ? HoconOutline.Quote(Secrets.Masked) : setting.Value;
    }
}
