using ActorLab.Agent;
using Akka.Configuration;

namespace ActorLab.Tests.Applications;

public sealed class ClusterSettingsCheckTests
{
    [Theory]
    [InlineData("")]
    [InlineData("split-brain-resolver.stable-after = 2s")]
    [InlineData("failure-detector.heartbeat-interval = 2s")]
    [InlineData("down-removal-margin = 30s")]
    [InlineData("seed-node-timeout = 1s")]
    public void Ordinary_settings_are_not_blamed(string setting) =>
        Assert.True(Report(setting) is { SlowsCluster: null, DelaysStop: null, DelaysJoin: null, UsesLease: false });

    [Theory]
    [InlineData("unreachable-nodes-reaper-interval", "30s")]
    [InlineData("gossip-interval", "10s")]
    [InlineData("leader-actions-interval", "10s")]
    [InlineData("failure-detector.heartbeat-interval", "15s")]
    [InlineData("failure-detector.monitored-by-nr-of-members", "1")]
    [InlineData("failure-detector.implementation-class", "Shop.Detector")]
    [InlineData("gossip-time-to-live", "1ms")]
    [InlineData("down-removal-margin", "1s")]
    [InlineData("run-coordinated-shutdown-when-down", "off")]
    [InlineData("split-brain-resolver.down-all-when-unstable", "off")]
    [InlineData("retry-unsuccessful-join-after", "off")]
    [InlineData("seed-node-timeout", "60s")]
    public void A_setting_that_has_the_symptom_of_a_gap_is_named(string path, string value)
    {
        var report = Report($"{path} = {value}");
        Assert.Equal($"akka.cluster.{path} is \"{value}\"", report.SlowsCluster ?? report.DelaysStop ?? report.DelaysJoin);
    }

    [Theory]
    [InlineData("failure-detector.threshold = 16", false)]
    [InlineData("split-brain-resolver.keep-majority.role = backend", false)]
    [InlineData("split-brain-resolver.static-quorum.quorum-size = 1", false)]
    [InlineData("split-brain-resolver.stable-after = 20000ms", true)]
    public void Resolvers_are_equal_only_if_they_decide_alike(string setting, bool areEqual) =>
        Assert.Equal(areEqual, Report(setting).Resolver == Report("").Resolver);

    private static ClusterSettingsReport Report(string setting)
    {
        var defaults = ConfigurationFactory.FromResource<Akka.Cluster.Cluster>("Akka.Cluster.Configuration.Cluster.conf");
        var config = ConfigurationFactory.ParseString($"akka.cluster {{ {setting} }}").WithFallback(defaults);
        return new ClusterSettingsCheck(config, nodes: 3).Report(hasAkkasResolver: true);
    }
}
