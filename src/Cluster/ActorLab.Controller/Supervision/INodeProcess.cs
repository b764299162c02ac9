namespace ActorLab.Controller;

/// <summary>Starts a node on another machine; returns null for a node that belongs on this one.</summary>
/// <param name="node">Which one.</param>
/// <param name="nodes">All of them, as they are now.</param>
/// <param name="ended">Told the exit code and the time of the end, before anybody else learns of it.</param>
public delegate Task<INodeProcess>? RemoteStart(string node, IReadOnlyList<NodeInfo> nodes, Action<int, long> ended);

/// <summary>One process of a node, on this machine or another. Each command completes when it has taken effect.</summary>
public interface INodeProcess
{
    int Pid { get; }

    DateTimeOffset Started { get; }

    bool Paused { get; }

    /// <inheritdoc cref="NodeProcess.EndExpected"/>
    bool EndExpected { get; set; }

    /// <inheritdoc cref="NodeProcess.Exited"/>
    Task<int> Exited { get; }

    /// <summary>It is not known to have ended.</summary>
    bool Alive { get; }

    /// <summary>Its machine answers.</summary>
    bool Reachable { get; }

    /// <inheritdoc cref="NodeProcess.LastLines"/>
    IReadOnlyList<string> LastLines { get; }

    Task Kill();

    Task Pause();

    Task Resume();

    /// <inheritdoc cref="NodeProcess.Stop"/>
    Task<bool> Stop(TimeSpan limit);
}
