using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>
/// Settings under <c>akka.cluster</c> that a command may change. A lesson or a link can come from anybody, so both the keys and the forms
/// of their values are listed here. None can name a type, a store, a file or a host.
/// </summary>
public static class BankTuning
{
    private const string SeedNodes = "seed-nodes";
    private const string Roles = "roles";
    private const string Strategy = "split-brain-resolver.active-strategy";
    private const string LeaseMajority = "lease-majority";
    private const string NoProvider = "none";

    private static readonly ValueForm Time = new("[1-9][0-9]{0,2}s|[1-9][0-9]{2,3}ms", "a time from 100ms to 999s");
    private static readonly ValueForm TimeOrOff = new($"{Time.Pattern}|off", $"{Time.Words}, or off");
    private static readonly ValueForm Count = new("[1-9][0-9]?", "a number from 1 to 99");
    private static readonly ValueForm Role = new("[a-z]{1,20}", "a role of small letters, such as core");

    private static readonly Dictionary<string, ValueForm> Forms = new()
    {
        [SeedNodes] = new("n[1-9](,n[1-9]){0,8}", "nodes such as n1,n2"),
        [Roles] = Role,
        ["seed-node-timeout"] = Time,
        ["min-nr-of-members"] = Count,
        ["allow-weakly-up-members"] = TimeOrOff,
        ["gossip-interval"] = Time,
        ["app-version"] = new(@"[0-9]{1,3}(\.[0-9]{1,3}){2}", "a version such as 1.2.0"),
        ["failure-detector.heartbeat-interval"] = Time,
        ["failure-detector.acceptable-heartbeat-pause"] = Time,
        ["failure-detector.threshold"] = Count,
        ["downing-provider-class"] = OneOf(NoProvider),
        ["auto-down-unreachable-after"] = TimeOrOff,
        ["down-removal-margin"] = TimeOrOff,
        [Strategy] = OneOf("keep-majority", "keep-oldest", "static-quorum", "down-all", LeaseMajority),
        ["split-brain-resolver.keep-majority.role"] = Role,
        ["split-brain-resolver.stable-after"] = Time,
        ["split-brain-resolver.keep-oldest.down-if-alone"] = OneOf("on", "off"),
        ["split-brain-resolver.static-quorum.quorum-size"] = Count,
        ["sharding.rebalance-interval"] = Time,
        ["sharding.passivate-idle-entity-after"] = TimeOrOff,
        ["distributed-data.gossip-interval"] = Time,
    };

    /// <param name="text">Pairs of <c>key=value</c>, with blanks between them.</param>
    /// <param name="nodes">Those that may be seed nodes.</param>
    /// <exception cref="BadInput">A key or a value is not allowed, or Akka refuses the combination.</exception>
    public static ClusterTuning Parse(string text, IEnumerable<string> nodes)
    {
        var values = new Dictionary<string, string>();
        foreach (var pair in text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => word.Split('=', 2)))
        {
            var form = Forms.GetValueOrDefault(pair[0]) ?? throw new BadInput(Suggest.Unknown("setting", pair[0], Forms.Keys));
            if (pair is not [var key, var value] || !Regex.IsMatch(value, $@"\A({form.Pattern})\z"))
            {
                throw new BadInput($"{SafeText.Shorten(string.Join('=', pair), 100)} cannot be used: write = and then {form.Words}.");
            }

            values[key] = value == NoProvider ? "\"\"" : value;
        }

        if (values.TryGetValue(Roles, out var role))
        {
            values[Roles] = $"[{role}]";
        }

        if (values.GetValueOrDefault(Strategy) == LeaseMajority)
        {
            values["split-brain-resolver.lease-majority.lease-implementation"] = "bank.lease"; // Each host fills in that section.
        }

        var seeds = values.Remove(SeedNodes, out var list) ? list.Split(',').Distinct().ToArray() : null;
        if (seeds?.Except(nodes).FirstOrDefault() is { } stranger)
        {
            throw new BadInput(Suggest.Unknown("node", stranger, nodes));
        }

        List<HoconSetting> settings = [.. values.Select(pair => new HoconSetting(null, $"akka.cluster.{pair.Key}", pair.Value, Line: 1))];
        SettingValues.Require(settings);
        return new ClusterTuning(settings, seeds);
    }

    private static ValueForm OneOf(params string[] words) => new(string.Join('|', words), string.Join(" or ", words));

    private sealed record ValueForm(string Pattern, string Words);
}
