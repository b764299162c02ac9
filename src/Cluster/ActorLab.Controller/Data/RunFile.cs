using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>How far a lab is.</summary>
public enum LabState
{
    Starting,
    Ready,
    Stopped,
}

/// <summary>The ports of one node. All are on the console's loopback, except for remoting in a spread lab.</summary>
/// <param name="Name">Such as <c>n1</c>.</param>
/// <param name="RemotingPort">Where the other nodes reach it.</param>
/// <param name="ControlPort">Where the controller and HTTP clients reach it.</param>
/// <param name="ClientPort">Where etcd's clients reach it; 0 where they are not served.</param>
public sealed record NodePorts(string Name, int RemotingPort, int ControlPort, int ClientPort = 0);

/// <summary>What the data of a folder was made for: nodes with other peers or another store must not go on with it.</summary>
/// <param name="Nodes">How many nodes.</param>
/// <param name="Store">Where they keep their disk: <c>sqlite</c>, <c>postgres</c>, <c>memory</c>, or <c>files</c> for a program.</param>
public sealed record LabShape(int Nodes, string Store)
{
    /// <summary>The store of a user's program, which writes what it likes into a folder for each node.</summary>
    public const string Files = "files";

    internal bool IsOfProgram => Store == Files;

    public override string ToString() =>
        $"{Nodes} {(Nodes == 1 ? "node" : "nodes")} {(IsOfProgram ? "of a program" : $"with store {Store}")}";
}

/// <summary>
/// <c>lab.json</c> in a lab's data folder: it marks the folder as a lab's, and tells other programs where the lab listens.
/// It stays when the lab stops.
/// </summary>
public sealed record RunFile
{
    public const string Name = FolderLab.RunFile;
    private const string Mark = "actorlab";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Tells a lab's file from any other <c>lab.json</c>.</summary>
    public string Lab { get; init; } = "";

    public int Format { get; init; }

    /// <summary>Written into the nodes' folders too, so that a node refuses the data of another lab.</summary>
    public string LabId { get; init; } = "";

    public required LabShape Shape { get; init; }

    public LabState State { get; init; }

    /// <summary>The process of the controller.</summary>
    public int Pid { get; init; }

    /// <summary>The console's port.</summary>
    public int Port { get; init; }

    public string TokenFile { get; init; } = "";

    public DateTimeOffset Started { get; init; }

    public IReadOnlyList<NodePorts> Nodes { get; init; } = [];

    /// <summary>The machine of each node; null if the nodes were never spread.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Placement { get; init; }

    /// <summary>The scenarios that ever ran here, each as its newest disks were made.</summary>
    public IReadOnlyList<ScenarioPlan> Disks { get; init; } = [];

    /// <summary>The incarnation in which each node was last seen: see <see cref="DiskWatch"/>. Null until a node has been seen.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, long>? Incarnations { get; init; }

    /// <summary>How many nodes <c>node add</c> has given an application, beyond those of <see cref="Shape"/>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int AddedNodes { get; init; }

    /// <summary>The first file of a new lab.</summary>
    public static RunFile For(LabShape shape) => new() { Lab = Mark, Format = 2, LabId = Guid.NewGuid().ToString("n"), Shape = shape };

    /// <returns>Null when the folder has no <c>lab.json</c>, or one of another program.</returns>
    /// <exception cref="BadInput">This user may not read it.</exception>
    public static RunFile? Read(string folder)
    {
        try
        {
            using var file = new FileStream(Path.Combine(folder, Name), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            var read = JsonSerializer.Deserialize<RunFile>(file, Json);
            return read is { Lab: Mark, Format: 2, Shape: not null, Disks: not null, AddedNodes: >= 0 and < 9 } ? read : null;
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException or JsonException or NotSupportedException)
        {
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw DataFolder.Unreadable(folder, e);
        }
    }

    /// <summary>A reader sees the old file or the new one, whole.</summary>
    /// <exception cref="CommandFailed">The folder cannot be written, or its disk is full; the old file stays.</exception>
    public void Write(string folder) =>
        WholeFile.Write(Path.Combine(folder, Name), "The state of the lab", stream => JsonSerializer.Serialize(stream, this, Json));
}
