namespace ActorLab.Agent;

/// <summary>All that the lab tells the agent of one process, in a file.</summary>
public sealed record AgentConfig
{
    /// <summary>The environment variable with the file's path.</summary>
    public const string Variable = "ACTORLAB_AGENT";

    /// <summary>The environment variable with the connection string of the lab's PostgreSQL, which may hold a password.</summary>
    public const string PostgresVariable = "ACTORLAB_AGENT_POSTGRES";

    public required string Node { get; init; }

    /// <summary>How often the lab has started this node, from 1.</summary>
    public required long Incarnation { get; init; }

    /// <summary>The remoting port of each node.</summary>
    public required Dictionary<string, int> Ports { get; init; }

    /// <summary>How the addresses of each simulated node begin, such as <c>10.0.2.</c> Real processes all have loopback.</summary>
    public Dictionary<string, string> Subnets { get; init; } = [];

    /// <summary>False for a program without Akka.NET, which only a simulation runs.</summary>
    public bool HasCluster { get; init; } = true;

    public required int ControlPort { get; init; }

    /// <summary>For the program's web server; 0 to leave it where it is.</summary>
    public required int HttpPort { get; init; }

    /// <summary>The nodes to join, in order; null to keep the order of the application's own list.</summary>
    public string[]? Seeds { get; init; }

    /// <summary>Whether a program with Cluster Bootstrap gets the lab's discovery, and no <see cref="Seeds"/>.</summary>
    public bool HasDiscovery { get; init; }

    /// <summary>How many nodes there are without the spare ones; null if <see cref="Ports"/> has no spare.</summary>
    public int? Size { get; init; }

    /// <summary>Whether the description has claims that the agent must try again and again.</summary>
    public bool HasClaims { get; init; }

    /// <summary>Whether the lab wants <see cref="AgentEventKind.Stored"/>.</summary>
    public bool ListsStored { get; init; }

    /// <summary>Replace the application's roles, unless there are none.</summary>
    public string[] Roles { get; init; } = [];

    /// <summary>HOCON from the user, which wins over the application's, but not over the lab's addresses.</summary>
    public Dictionary<string, string> Settings { get; init; } = [];

    /// <summary>Where the databases of all nodes are, and a folder for each node.</summary>
    public required string Folder { get; init; }

    /// <summary>Begins the names of the lab's schemas in PostgreSQL; null for SQLite.</summary>
    public string? Schema { get; init; }

    public bool KeepsJournal { get; init; }

    /// <summary>Whether a real process records its messages.</summary>
    public bool RecordsMessages { get; init; }

    /// <summary>The entries of a real process' <see cref="Allowance"/>, with the lab's own addresses.</summary>
    public string[] Allowed { get; init; } = [];

    /// <summary>Whether Linux lets the lab decide each connection of this process. If not, the agent refuses those of .NET.</summary>
    public bool IsConfined { get; init; }

    /// <summary>The nodes that run the same program as this one, in order, and with it.</summary>
    public string[] SameProgram { get; init; } = [];

    public required string TokenFile { get; init; }

    public required int ParentPid { get; init; }

    /// <summary>Database drivers of the lab, for a program that lacks them: assemblies, and folders with native libraries.</summary>
    public string[] Drivers { get; init; } = [];

    /// <summary>The <see cref="ClusterApp"/> whose operations this node runs, as <c>assembly#type</c>; null for none.</summary>
    public string? Description { get; init; }

    /// <summary>In force before remoting starts.</summary>
    public required AgentFaults Faults { get; init; }

    /// <summary>The nodes that run at first.</summary>
    public string[] FirstNodes() => [.. Ports.Keys.Take(Size ?? Ports.Count)];

    /// <summary>The file of its <see cref="ReachNotes"/>.</summary>
    public string NotesFile() => Path.Combine(Folder, Node, "agent.notes");

    public string SubnetOf(string node) => Subnets.GetValueOrDefault(node, "127.0.0.");

    /// <summary>The address of a node's first actor system, or of a further one.</summary>
    public string HostOf(string node, int system = 1) => $"{SubnetOf(node)}{system}";

    /// <returns>Null if no actor system of the lab's nodes can have this address.</returns>
    public (string Node, int System)? SystemAt(string? host, int? port) =>
        Ports.FirstOrDefault(one => one.Value == port).Key is { } node && host?.StartsWith(SubnetOf(node), StringComparison.Ordinal) == true
            && byte.TryParse(host.AsSpan(SubnetOf(node).Length), out var system)
            ? (node, system)
            : null;
}

/// <summary>The faults that concern one node.</summary>
/// <param name="Version">Of the lab's plan.</param>
/// <param name="Mute">The nodes that do not hear this one.</param>
/// <param name="Deaf">The nodes that this one does not hear.</param>
/// <param name="Rules">For what this node sends.</param>
/// <param name="Journal">Null for a healthy one.</param>
public sealed record AgentFaults(long Version, string[] Mute, string[] Deaf, PacketRule[] Rules, JournalFault? Journal)
{
    public TimeSpan SnapshotDelay { get; init; }

    public TimeSpan QueryDelay { get; init; }

    public TimeSpan DiscoveryDelay { get; init; }
}

/// <summary>Delays or drops a share of the packets to one node.</summary>
public sealed record PacketRule(string Id, string To, double Probability, long? Limit, bool Drops, TimeSpan Delay, TimeSpan Jitter);

/// <param name="Delay">How much later writes are acknowledged.</param>
/// <param name="Fails">Whether writes and recoveries fail.</param>
/// <param name="Kill">Where the next write ends the process.</param>
public sealed record JournalFault(TimeSpan Delay, bool Fails, KillPoint Kill)
{
    public bool Rejects { get; init; }
}

public enum KillPoint
{
    None,
    BeforeWrite,
    AfterWrite,
}
