using Akka.Actor.Setup;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>Lets Akka.Management's Cluster Bootstrap form the cluster, with its own settings but the lab's discovery.</summary>
/// <param name="ContactPoints">How many nodes it waits for.</param>
/// <param name="Setup">What the program has said of it in code; null for nothing.</param>
public sealed record BootstrapOverrides(int ContactPoints, Setup? Setup)
{
    /// <summary>The name of this override in a report.</summary>
    public const string Title = "Cluster Bootstrap";

    public const int Port = 8558;

    private const string Section = "akka.management.cluster.bootstrap";
    private const string Method = "actorlab";

    /// <returns>Null if the program does not start Cluster Bootstrap, or that could not form a cluster of the lab's nodes.</returns>
    public static BootstrapOverrides? Find(SettingOverrides hocon, AgentConfig node, IEnumerable<Setup> setups)
    {
        var setup = setups.FirstOrDefault(one => one.GetType().Name == "ClusterBootstrapSetup");
        var usesIt = setup is not null || hocon.Own.HasPath(Section) || node.Seeds is null
            || hocon.ListAt("akka.extensions").Any(name => name.Contains("ClusterBootstrap", StringComparison.Ordinal));
        if (!node.HasDiscovery || !usesIt || hocon.ListAt("akka.cluster.seed-nodes").Count > 0)
        {
            return null;
        }

        var contactPoints = (int?)Get(Get(setup, "ContactPointDiscovery"), "RequiredContactPointsNr")
            ?? hocon.Own.GetInt($"{Section}.contact-point-discovery.required-contact-point-nr", 2);
        var mayFound = (bool?)Get(setup, "NewClusterEnabled") ?? hocon.Own.GetBoolean($"{Section}.new-cluster-enabled", true);
        if (!mayFound || contactPoints > node.FirstNodes().Length)
        {
            var why = mayFound ? $"waits for {contactPoints} nodes" : "may not form a cluster";
            AgentEvent.Tell(AgentEventKind.Warning, "", $"Cluster Bootstrap {why}, so the lab gives seed nodes in its place.");
            return null;
        }

        return new(contactPoints, setup);
    }

    public void Apply(SettingOverrides hocon, string host)
    {
        var extensions = hocon.ListAt("akka.extensions");
        hocon.Set("akka.extensions", extensions.Where(name => !name.StartsWith("Akka.Discovery.", StringComparison.Ordinal)));
        hocon.Set("akka.management.http.hostname", host);
        hocon.Set("akka.management.http.bind-hostname", host);
        hocon.Set("akka.management.http.port", Port);
        hocon.Set("akka.management.http.bind-port", Port);
        hocon.Set($"akka.discovery.{Method}.class", "ActorLab.Agent.LabDiscovery, ActorLab.Agent");
        hocon.Set($"{Section}.contact-point-discovery.discovery-method", Method);
        hocon.Set($"{Section}.contact-point.fallback-port", Port);
        Clear(Get(Setup, "ContactPointDiscovery"), "DiscoveryMethod");
        Clear(Get(Setup, "ContactPoint"), "FallbackPort");
        Say(Title, $"as configured, on port {Port} and with the lab's discovery");
    }

    /// <summary>These properties are public, but the agent does not refer to their package.</summary>
    private static object? Get(object? owner, string name) => owner?.GetType().GetProperty(name)?.GetValue(owner);

    private static void Clear(object? owner, string name) => owner?.GetType().GetProperty(name)?.SetValue(owner, null);
}
