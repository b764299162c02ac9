using System.Text.Json;

namespace ActorLab.Controller;

/// <summary>A machine asks to join. Keep this shape stable, so that a machine of another version can be told so.</summary>
/// <param name="Name">What the lab should call it.</param>
/// <param name="Version">See <see cref="LabVersion.WithBuild"/>.</param>
/// <param name="Port">Where its agent listens, at the address that the request came from.</param>
/// <param name="Cores">How many processors it has.</param>
/// <param name="Proof">See <see cref="JoinCode"/>; null from a machine that has joined before.</param>
internal sealed record JoinRequest(string Name, string Version, int Port, int Cores, string? Proof);

/// <param name="Proof">That the lab knows the code too; null if none was used.</param>
internal sealed record JoinReply(string? Proof);

/// <summary>The console's heartbeat.</summary>
/// <param name="Session">New for each <c>lab up</c>.</param>
/// <param name="Lab">Whose disks the nodes use: see <see cref="RunFile.LabId"/>.</param>
/// <param name="Copied">How many bytes of each file the console has, or <see cref="FileChunk.Consumed"/>.</param>
internal sealed record Pulse(Guid Session, Guid Lab, IReadOnlyDictionary<string, long> Copied);

/// <param name="Clock">Read when the pulse arrived.</param>
/// <param name="Processes">The latest process of each node.</param>
/// <param name="Files">Every shared file, with what is new in it.</param>
public sealed record PulseReply(ClockSample Clock, IReadOnlyList<ProcessReport> Processes, IReadOnlyList<FileChunk> Files);

/// <summary>A process is identified by its node, the agent's boot and the number of its start. It has no exit code while it lives.</summary>
public sealed record ProcessReport(string Node, Guid Boot, int Start, int Pid, bool Paused, int? ExitCode, IReadOnlyList<string> LastLines)
{
    /// <summary>Whether it has opened its control port.</summary>
    public bool Listens { get; init; }
}

/// <summary>The next whole lines, or whole feed entries, of a file.</summary>
/// <param name="Name">Its path below a lab's folder.</param>
/// <param name="Tag">Tells it from an earlier file of that name.</param>
/// <param name="Bytes">They follow what the console has copied.</param>
/// <param name="HasMore">The reply had no room for the rest.</param>
public sealed record FileChunk(string Name, string Tag, byte[] Bytes, bool HasMore)
{
    /// <summary>In place of a length: the judge is done with this feed file.</summary>
    public const long Consumed = -1;

    public static string KeyOf(string name, string tag) => $"{name}#{tag}";
}

/// <summary>All that an agent needs to start a node. It replaces the paths and loopback ports of the configuration with its own.</summary>
public sealed record StartOrder(
    JsonElement Config, string Token, byte[] Certificate, IReadOnlyList<string> HoconFiles, IReadOnlyDictionary<string, string> Variables, TimeSpan StopLimit);

/// <summary>What the console does to a process.</summary>
public enum ProcessVerb
{
    Kill,
    Stop,
    Pause,
    Resume,
}

public sealed record ProcessOrder(string Node, ProcessVerb Verb);
