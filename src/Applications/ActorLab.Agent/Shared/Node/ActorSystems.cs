using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>
/// Gives the actor systems of one process their addresses and stores. The first with a cluster is the node. Each other one with
/// remoting has the same port on the node's next address, so the faults of the node's links strike it too. Safe for any thread.
/// </summary>
public sealed class ActorSystems(NodeAgent node)
{
    private readonly Lock _gate = new();
    private readonly List<Settings> _others = [];

    /// <summary>The settings of the node's system; null until the program creates it.</summary>
    public Settings? OfNode { get; private set; }

    /// <summary>Null if the node has seed nodes.</summary>
    public BootstrapOverrides? Bootstrap { get; private set; }

    public bool HasOthers => _others.Count > 0;

    public bool HasRemoting => OfNode is not null || HasOthers;

    /// <summary>Overrides a system's settings, before its provider reads them.</summary>
    public Settings Configure(string system, Settings settings, ProviderSelection provider)
    {
        lock (_gate)
        {
            var hasCluster = provider is ProviderSelection.Cluster;
            var isOfLabsCluster = hasCluster && (OfNode is null || OfNode.System.Name == system);
            var isNode = isOfLabsCluster && (OfNode is null || HasEnded(OfNode));
            var own = AkkaSettings.UserConfigOf(settings);
            var hocon = new SettingOverrides(isOfLabsCluster ? WithUsersSettings(own) : own);
            if (isNode)
            {
                Bootstrap = BootstrapOverrides.Find(hocon, node.Config, AkkaSettings.SetupsOf(settings));
                ClusterOverrides.Apply(hocon, OfNode is null ? node.Config : ForRejoining(node.Config), system, Bootstrap);
                SettingOverrides.Say("actor telemetry", "on, to see entities start and stop");
                node.Messages?.Configure(hocon);
                OfNode = settings;
            }
            else
            {
                ClusterOverrides.ApplyToOther(hocon, node.Config, system, NumberFor(settings), isOfLabsCluster);
            }

            ClusterOverrides.AddAdapter(hocon, typeof(LinkAdapterProvider));
            var guard = new StoreGuard(settings, node.Stores, isNode);
            guard.Prepare(hocon);
            AkkaSettings.Select(settings, provider);
            var setups = AkkaSettings.SetupsOf(settings).Where(setup => setup == Bootstrap?.Setup || !ClusterOverrides.Replaces(setup));
            guard.Install(node.Finish(hocon.Result), setups);
            if (hocon.Own.GetString("akka.persistence.journal.plugin") == "akka.persistence.journal.inmem" && isNode
                && AssemblyFallback.Has("Akka.Persistence"))
            {
                LabStores.WarnOfLocalJournal();
            }

            return settings;
        }
    }

    private static bool HasEnded(Settings settings) => ((ExtendedActorSystem)settings.System).Provider?.TerminationTask.IsCompleted == true;

    /// <summary>A program that creates its system anew must not found a second cluster.</summary>
    private static AgentConfig ForRejoining(AgentConfig config) => config.Seeds is null || config.Ports.Count == 1
        ? config
        : config with { Seeds = [.. config.Ports.Keys.Where(other => other != config.Node)] };

    private int NumberFor(Settings settings)
    {
        var free = _others.FindIndex(HasEnded);
        if (free < 0)
        {
            _others.Add(settings);
        }
        else
        {
            _others[free] = settings;
        }

        return _others.IndexOf(settings) + 2;
    }

    private Config WithUsersSettings(Config own)
    {
        foreach (var (key, value) in node.Config.Settings)
        {
            own = ConfigurationFactory.ParseString($"{key} = {value}").WithFallback(own);
            SettingOverrides.Say(key, value);
        }

        return own;
    }
}
