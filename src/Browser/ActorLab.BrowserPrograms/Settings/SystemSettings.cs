using ActorLab.Agent;
using ActorLab.Inspection;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Puts what the tab needs before the settings of each actor system of a run, and keeps a sentence for all that the reader would notice.
/// A cluster gets the lab's addresses and seed nodes, so that several nodes can run one program. Any other remoting keeps its addresses,
/// because its peers have them in their code.
/// </summary>
internal sealed class SystemSettings(LiveCluster cluster, LoadedProgram program)
{
    private const string Tcp = ClusterOverrides.Tcp;
    private const string Scheduler = "akka.scheduler.implementation";
    private const int FirstFreePort = 50_001;

    /// <summary>Within this time, a program that makes a whole cluster in one process has created its second actor system.</summary>
    private static readonly TimeSpan FurtherSystemsWithin = TimeSpan.FromMilliseconds(100);

    private readonly List<string> _replaced = [];
    private int _freePort = FirstFreePort;

    /// <summary>The name of the first actor system with remoting; null until there is one.</summary>
    private string? _firstSystem;

    /// <summary>Whether the program is a cluster whose nodes the lab arranges. Its first actor system with remoting decides that.</summary>
    public bool HasLabAddresses { get; private set; }

    /// <summary>Whether it is such a cluster, but names no seed nodes. Its nodes then wait to be joined.</summary>
    public bool LacksSeeds { get; private set; }

    /// <summary>What <c>bank configure</c> has given the nodes that start from now on.</summary>
    public ClusterTuning Tuning { get; set; } = ClusterTuning.None;

    public IReadOnlyList<string> Replaced => _replaced;

    /// <summary>How many nodes the cluster is meant to have.</summary>
    public int Size => program.Manifest is null && HasLabAddresses ? cluster.Setup.Nodes : program.Nodes.Count;

    /// <summary>The settings may name a provider by a word or by its class.</summary>
    public static ProviderSelection ProviderOf(Config own, ActorSystemSetup setup)
    {
        var name = own.GetString("akka.actor.provider", "local");
        ProviderSelection named = name.Contains("cluster", StringComparison.OrdinalIgnoreCase) ? ProviderSelection.Cluster.Instance
            : name.Contains("remote", StringComparison.OrdinalIgnoreCase) ? ProviderSelection.Remote.Instance
            : ProviderSelection.Local.Instance;
        return setup.Get<BootstrapSetup>().FlatSelect(bootstrap => bootstrap.ActorRefProvider).GetOrElse(named);
    }

    /// <summary>The program's own settings under those that the reader has written for a node.</summary>
    public Config WithReaders(string node, Config own)
    {
        List<HoconSetting> chosen = [.. cluster.Settings.UsedBy(node), .. Tuning.Settings];
        return chosen.Count == 0 ? own : HoconSetting.ToConfig(chosen).WithFallback(own);
    }

    /// <param name="node">The node that the actor system will be.</param>
    /// <param name="start">How its process was started.</param>
    /// <param name="system">The name of the actor system.</param>
    /// <param name="provider">Its kind.</param>
    /// <param name="own">See <see cref="WithReaders"/>.</param>
    public Config For(RunningNode node, NodeStart start, string system, ProviderSelection provider, Config own)
    {
        var hocon = new SettingOverrides(own);
        if (provider is ProviderSelection.Cluster or ProviderSelection.Remote)
        {
            Listen(hocon, node, system, provider is ProviderSelection.Cluster);
        }

        if (start.Manifest.Roles.Length > 0)
        {
            hocon.Set("akka.cluster.roles", start.Manifest.Roles);
        }

        hocon.Set("akka.actor.telemetry.enabled", true);
        LoggerOverrides.Apply(hocon, provider is ProviderSelection.Cluster, Say);
        ProgramStores.Apply(hocon, node.Process, Say);
        var all = new FlatConfig(SettingRules.OfEverySystem).WithFallback(hocon.Result);

        // A test moves that scheduler's time itself.
        return own.GetString(Scheduler, "") is var chosen && chosen.StartsWith("Akka.TestKit.TestScheduler", StringComparison.Ordinal)
            ? ConfigurationFactory.ParseString($"{Scheduler} = \"{chosen}\"").WithFallback(all)
            : all;
    }

    public void Say(string sentence)
    {
        if (!_replaced.Contains(sentence))
        {
            _replaced.Add(sentence);
        }
    }

    private void Listen(SettingOverrides hocon, RunningNode node, string system, bool hasCluster)
    {
        if (_firstSystem is null)
        {
            _firstSystem = system;
            HasLabAddresses = hasCluster && (program.Manifest is not null || (program.Nodes.Count == 1 && !program.NeedsOwnAddresses));
            if (HasLabAddresses && program.Manifest is null)
            {
                cluster.Loop.After(FurtherSystemsWithin, cluster.Loop.Driver, StartOtherNodes);
            }
        }

        Say("Remoting goes through memory, with no TCP or TLS.");
        if (!HasLabAddresses)
        {
            node.Process.Endpoint = EndpointIn(hocon.Own);
        }
        else if (Tuning.Seeds is { } chosen)
        {
            hocon.Set(SettingRules.SeedNodes, chosen.Select(seed => $"{NodeAddresses.Of(seed, system)}"));
        }
        else if (hasCluster && program is { Manifest: null, DiscoversSeeds: false }
            && hocon.Own.GetStringList(SettingRules.SeedNodes, []) is [])
        {
            LacksSeeds = true;
            Say($"The lab gives the nodes their addresses, such as {NodeAddresses.Of("n1", _firstSystem)}.");
        }
        else if (hasCluster && !cluster.Settings.UsedBy(node.Name).Exists(setting => setting.Path == SettingRules.SeedNodes))
        {
            var seeds = system == _firstSystem ? NodeAddresses.Ports.Keys.Take(Size) : [node.Name];
            hocon.Set("akka.cluster.seed-nodes", seeds.Select(seed => $"{NodeAddresses.Of(seed, system)}"));
            Say($"The lab gives the nodes their addresses, such as {NodeAddresses.Of("n1", _firstSystem)}, and their seed nodes.");
        }
    }

    private (string Host, int Port) EndpointIn(Config own)
    {
        var section = own.GetConfig(Tcp)?.WithFallback(own.GetConfig("akka.remote.helios.tcp") ?? Config.Empty)
            ?? own.GetConfig("akka.remote.helios.tcp") ?? Config.Empty;
        var host = new[] { "public-hostname", "hostname" }.Select(key => section.GetString(key, "")).FirstOrDefault(name => name != "");
        var port = section.GetInt("public-port", 0) is > 0 and var known ? known : section.GetInt("port", 2552);
        return (host ?? "0.0.0.0", port == 0 ? _freePort++ : port);
    }

    /// <summary>Without a description, only the running program shows that it is one node of a cluster.</summary>
    private void StartOtherNodes()
    {
        if (cluster.Nodes.Count == 1)
        {
            foreach (var name in NodeAddresses.Ports.Keys.Take(Size).Skip(1))
            {
                cluster.Start(name);
            }
        }
    }
}
