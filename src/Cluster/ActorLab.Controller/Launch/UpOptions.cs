namespace ActorLab.Controller;

/// <summary>What <c>lab up</c> was asked for.</summary>
public sealed record UpOptions
{
    public const int DefaultPort = ActorLab.Console.PbmAddress.DefaultPort;
    public const string DefaultData = DataFolder.DefaultPath;

    /// <summary>How a command line says that no scenario runs from the start on.</summary>
    public const string Nothing = "none";

    /// <summary>The scenarios that run from the start on.</summary>
    public IReadOnlyList<string> Run { get; init; } = ["raft"];

    /// <summary>How many nodes, and where they keep their disks.</summary>
    public LabShape Shape { get; init; } = new(5, "sqlite");

    /// <summary>The connection string of store <c>postgres</c>, which may hold a password; else null.</summary>
    public string? Postgres { get; init; }

    public string Data { get; init; } = DefaultData;

    /// <summary>A file with the token to use; null for a fresh one.</summary>
    public string? TokenFile { get; init; }

    /// <summary>The console's port; 0 for any free one.</summary>
    public int Port { get; init; } = DefaultPort;

    /// <summary>The first node's port for clients of etcd, the next node's being one higher; 0 for any free ones, null for none.</summary>
    public int? Etcd { get; init; }

    /// <summary>Run in the background, and return once a leader leads.</summary>
    public bool Detach { get; init; }

    /// <summary>This process is the one in the background.</summary>
    public bool Background { get; init; }

    /// <summary>Delete what an earlier lab left in the folder.</summary>
    public bool Fresh { get; init; }

    /// <summary>Start nodes again that end by themselves.</summary>
    public bool Restart { get; init; }

    /// <summary>Nodes that are down at first, as if a command had stopped them.</summary>
    public IReadOnlyList<string> Without { get; init; } = [];

    /// <summary>HOCON keys and values for every node.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = new Dictionary<string, string>();

    /// <summary>A HOCON file for every node; null for none.</summary>
    public string? Hocon { get; init; }

    /// <summary>Null for a lab on one machine.</summary>
    public MachineOptions? Machines { get; init; }

    /// <summary>Whether nodes have little to do and are soon killed, so that optimising their code would cost more than it saves.</summary>
    public bool HasBriefNodes { get; init; }

    /// <summary>Null where the nodes run the lab's own program.</summary>
    public INodePrograms? Programs { get; init; }

    /// <summary>Ports are set aside for this many nodes, so that more can be added; 0 for a lab that cannot grow.</summary>
    public int MayGrowTo { get; init; }

    /// <summary>Null unless the nodes run a user's program that speaks through its standard input and output.</summary>
    public IPipedNodes? Piped { get; init; }

    /// <summary>The switches that name an application or a program and its nodes, until it is built; none for other labs.</summary>
    public IReadOnlyList<string> AppWords { get; init; } = [];

    /// <summary>The same as arguments, for the process in the background; the connection string goes another way.</summary>
    public IEnumerable<string> ToArguments()
    {
        string[] own = [$"--nodes={Shape.Nodes}", $"--run={string.Join(',', Run.DefaultIfEmpty(Nothing))}"];
        string?[] arguments =
        [
            "up",
            .. AppWords.Count > 0 ? AppWords : own,
            Shape.IsOfProgram ? null : $"--store={Shape.Store}",
            $"--data={Data}",
            $"--port={Port}",
            TokenFile is null ? null : $"--token-file={TokenFile}",
            Etcd is null ? null : $"--etcd={Etcd}",
            Without.Count == 0 ? null : $"--without={string.Join(',', Without)}",
            .. Settings.Select(setting => $"--settings={setting.Key}={setting.Value}"),
            Hocon is null ? null : $"--hocon={Hocon}",
            .. Machines?.ToArguments() ?? [],
            Fresh ? "--fresh" : null,
            Restart ? "--restart" : null,
            Background ? "--background" : null,
        ];
        return arguments.OfType<string>();
    }
}
