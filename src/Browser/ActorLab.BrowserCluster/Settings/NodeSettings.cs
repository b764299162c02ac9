using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Bank;
using ActorLab.Lab;
using Akka.Configuration;

namespace ActorLab.BrowserCluster;

/// <summary>The reader's HOCON, divided into what takes effect and what does not.</summary>
internal sealed class NodeSettings
{
    private readonly bool _isEdited;
    private readonly List<HoconSetting> _all;

    /// <param name="hocon">Null if it was not edited.</param>
    /// <param name="hasOwnCode">Whether the reader's own actors run.</param>
    /// <param name="usual">What <paramref name="hocon"/> is unless it was edited; null for the bank's own.</param>
    /// <exception cref="Console.BadInput">The text has a mistake, or Akka refuses a value.</exception>
    public NodeSettings(string? hocon, bool hasOwnCode = false, string? usual = null)
    {
        _isEdited = hocon is not null;
        _all = HoconSetting.AllIn(hocon ?? usual ?? BankSettings.Editable);
        foreach (var setting in _all)
        {
            if (_isEdited && SettingRules.WhyIgnored(setting, _all, hasOwnCode) is { } ignored)
            {
                Ignored.Add(ignored);
            }
            else
            {
                Used.Add(setting);
            }
        }

        if (_isEdited)
        {
            foreach (var node in Used.Select(setting => setting.Node).Distinct())
            {
                SettingValues.Require(UsedBy(node));
            }
        }
    }

    public List<HoconSetting> Used { get; } = [];

    public List<IgnoredSetting> Ignored { get; } = [];

    /// <summary>
    /// The text for a link; null if it is the bank's own. Comments and ignored keys are left out, so no host, certificate or connection
    /// string is shared. Secrets in the rest are masked.
    /// </summary>
    public string? ForLink => _isEdited ? string.Concat(Used.Select(setting => $"{setting.Key} = {Masked(setting)}\n")) : null;

    /// <summary>A substitution can copy one of these into a key that takes effect.</summary>
    private Secrets KnownSecrets => field ??=
        new(_all.SelectMany(setting => SecretSpellings.PartsOf(setting.Path, setting.Value.Trim('"'), byLooksToo: false)));

    /// <summary>All that a node's actor system is created with. Unless the reader names others, the first nodes are the seeds.</summary>
    public Config For(string node, IEnumerable<string> firstNodes, BankTuning? tuning = null)
    {
        List<HoconSetting> own = [SeedsOf(firstNodes), .. UsedBy(node), .. tuning?.Settings ?? []];
        if (tuning?.Seeds is { } seeds)
        {
            own.Add(SeedsOf(seeds));
        }

        var hocon = new SettingOverrides(HoconSetting.ToConfig(own));
        StoreOverrides.Apply(hocon, node, _ => false);
        return new FlatConfig(SettingRules.OfBrowser).WithFallback(hocon.Result).WithFallback(SettingRules.OfBank);
    }

    /// <summary>Only the reader's settings that take effect on a node.</summary>
    public Config OwnOf(string node) => HoconSetting.ToConfig(UsedBy(node));

    private static HoconSetting SeedsOf(IEnumerable<string> nodes)
    {
        var addresses = nodes.Select(seed => $"\"{NodeAddresses.Of(seed, BankSettings.SystemName)}\"");
        return new(null, SettingRules.SeedNodes, $"[{string.Join(", ", addresses)}]", 0);
    }

    private string Masked(HoconSetting setting)
    {
        var isSecret = SecretSpellings.Mentions(setting.Path) || KnownSecrets.Mask(setting.Value) != setting.Value;
        return isSecret ? HoconOutline.Quote(Secrets.Masked) : setting.Value;
    }

    /// <summary>The node's own come last, so they win.</summary>
    private List<HoconSetting> UsedBy(string? node) =>
        [.. Used.Where(setting => setting.Node is null || setting.Node == node).OrderBy(setting => setting.Node is not null)];
}
