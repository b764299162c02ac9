using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>A user's programs, which run on the nodes in the place of the lab's own. They answer on the same control ports.</summary>
public interface INodePrograms : IDisposable
{
    /// <summary>Whether they find their cluster by their own seed nodes, so that the lab must not found one.</summary>
    bool KeepsSeeds { get; }

    /// <summary>Called once, before any node starts.</summary>
    void Join(DataFolder folder, Supervisor supervisor, string? postgres);

    /// <summary>Writes what a node's next process reads, and says how to start it.</summary>
    ProcessStartInfo Prepare(NodeConfig config, FaultPlan plan);

    /// <summary>The body of <c>PUT /faults</c> for a node.</summary>
    object FaultsFor(string node, FaultPlan plan);

    /// <summary>Sees each line that a process prints, before its end is known.</summary>
    /// <returns>The line to keep as its output; null for none.</returns>
    string? Hear(string node, string line);

    /// <summary>Why a node exited before it was ready, and what to do, as one sentence.</summary>
    string WhyNotStarted(NodeInfo node);
}
