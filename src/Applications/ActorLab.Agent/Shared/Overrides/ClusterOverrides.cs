using Akka.Actor;
using Akka.Actor.Setup;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>What a cluster on one machine needs: addresses that the lab knows, and seed nodes in place of discovery.</summary>
public static class ClusterOverrides
{
    public const string Tcp = "akka.remote.dot-netty.tcp";

    private const string Loopback = "127.0.0.1";

    /// <summary>Whether it would undo these overrides.</summary>
    public static bool Replaces(Setup setup) => setup.GetType().Name is "DotNettySslSetup" || IsDiscovery(setup.GetType().FullName!);

    public static void Apply(SettingOverrides hocon, AgentConfig node, string system, BootstrapOverrides? bootstrap)
    {
        Listen(hocon, node.HostOf(node.Node), node.Ports[node.Node], "remoting");
        if (bootstrap is null)
        {
            Seed(hocon, node, system);
            CloseManagement(hocon);
        }
        else
        {
            bootstrap.Apply(hocon, node.HostOf(node.Node));
        }

        SetRoles(hocon, node);
    }

    /// <summary>Configures a further actor system. If it has a cluster of its own, it joins the same system on other nodes.</summary>
    public static void ApplyToOther(SettingOverrides hocon, AgentConfig node, string system, int number, bool joinsNodes)
    {
        Listen(hocon, node.HostOf(node.Node, number), node.Ports[node.Node], $"remoting of actor system {number}, {system}");
        var seeds = joinsNodes
            ? node.Ports.Select(other => $"{node.HostOf(other.Key)}:{other.Value}")
            : node.SameProgram.Select(name => $"{node.HostOf(name, number)}:{node.Ports[name]}");
        hocon.Set("akka.cluster.seed-nodes", seeds.Select(seed => $"akka.tcp://{system}@{seed}"));
        CloseManagement(hocon);
    }

    public static void AddAdapter(SettingOverrides hocon, Type provider)
    {
        hocon.Set("akka.remote.adapters.actorlab", $"{provider},ActorLab.Agent"); // Akka takes no space here
        foreach (var tcp in TcpSections(hocon))
        {
            hocon.Set($"{tcp}.applied-adapters", new[] { "actorlab" });
        }

        Say("transport adapter", "the lab's, for faults");
    }

    private static void CloseManagement(SettingOverrides hocon)
    {
        var extensions = hocon.ListAt("akka.extensions");
        if (extensions.Any(IsDiscovery))
        {
            hocon.Set("akka.extensions", extensions.Where(name => !IsDiscovery(name)));
            Say("discovery", $"off: {string.Join(", ", extensions.Where(IsDiscovery).Select(name => name.Split(',')[0].Split('.')[^1]))}");
        }

        if (AssemblyFallback.OfProgram("Akka.Management") is not null)
        {
            hocon.Set("akka.management.http", new Dictionary<string, object>
            {
                ["hostname"] = Loopback,
                ["bind-hostname"] = Loopback,
                ["port"] = 0,
                ["bind-port"] = 0,
            });
            Say("Akka.Management", "a free port on 127.0.0.1, if the program starts it itself");
        }

        if (hocon.Own.HasPath("petabridge.cmd") || AssemblyFallback.OfProgram("Petabridge.Cmd.Host") is not null)
        {
            hocon.Set("petabridge.cmd", new { host = Loopback, port = 0 });
            Say("petabridge.cmd", "a free port on 127.0.0.1");
        }
    }

    private static void SetRoles(SettingOverrides hocon, AgentConfig node)
    {
        if (node.Roles.Length > 0)
        {
            hocon.Set("akka.cluster.roles", node.Roles);
            Say("roles", string.Join(", ", node.Roles));
        }
    }

    /// <summary>The sections of the TCP transport. Akka still reads that of Helios, its old one, if a program has it.</summary>
    private static string[] TcpSections(SettingOverrides hocon) =>
        hocon.Own.HasPath("akka.remote.helios.tcp") ? [Tcp, "akka.remote.helios.tcp"] : [Tcp];

    private static bool IsDiscovery(string type) =>
        type.StartsWith("Akka.Management.", StringComparison.Ordinal) || type.StartsWith("Akka.Discovery.", StringComparison.Ordinal);

    private static void Listen(SettingOverrides hocon, string host, int port, string title)
    {
        hocon.Set("akka.remote.enabled-transports", new[] { Tcp });
        foreach (var tcp in TcpSections(hocon))
        {
            hocon.Set($"{tcp}.hostname", host);
            hocon.Set($"{tcp}.public-hostname", host);
            hocon.Set($"{tcp}.port", port);
            hocon.Set($"{tcp}.public-port", port);
            hocon.Set($"{tcp}.enable-ssl", false);
        }

        var was = hocon.Own.HasPath($"{Tcp}.port") ? $"{hocon.Own.GetString($"{Tcp}.hostname")}:{OwnPort(hocon)}" : "";
        Say(title, $"{host}:{port}", was);
        if (hocon.Own.GetBoolean($"{Tcp}.enable-ssl"))
        {
            Say("TLS between nodes", "off");
        }
    }

    private static int OwnPort(SettingOverrides hocon) => hocon.Own.GetInt($"{Tcp}.port", 2552);

    private static void Seed(SettingOverrides hocon, AgentConfig node, string system)
    {
        var host = hocon.Own.GetString($"{Tcp}.public-hostname") is { Length: > 0 } known ? known : hocon.Own.GetString($"{Tcp}.hostname");
        var own = hocon.ListAt("akka.cluster.seed-nodes");
        bool[] isSelf = [.. own.Select(seed => Address.TryParse(seed, out var to) && to.Host == host && to.Port == OwnPort(hocon))];

        // A list with nothing but the program's own address is usually the default for one machine, which a deployment replaces.
        if (node.Seeds is not null && isSelf is [true, ..] && isSelf.Contains(false))
        {
            AgentEvent.Tell(AgentEventKind.FirstSeed, $"{host}:{OwnPort(hocon)}");
        }

        var seeds = node.Seeds ?? InOwnOrder(isSelf, node.Node, node.FirstNodes());
        if (seeds.Length == 0)
        {
            AgentEvent.Refuse("It has no akka.cluster.seed-nodes to keep: leave --seed-nodes as-configured out.");
        }

        hocon.Set("akka.cluster.seed-nodes", seeds.Select(seed => $"akka.tcp://{system}@{node.HostOf(seed)}:{node.Ports[seed]}"));
        Say("seed nodes", $"[{string.Join(", ", seeds)}]", string.Join(", ", own));
    }

    /// <summary>A seed with the program's own address is this node. The other seeds are the lab's nodes, in order.</summary>
    internal static string[] InOwnOrder(bool[] isSelf, string self, string[] nodes)
    {
        var others = new Queue<string>(nodes.Where(node => node != self || !isSelf.Contains(true)));
        return [.. isSelf.Select(isOwn => isOwn ? self : others.TryDequeue(out var other) ? other : null).OfType<string>().Distinct()];
    }
}
