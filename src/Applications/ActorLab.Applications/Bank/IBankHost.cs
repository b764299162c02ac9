using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>The bank's nodes, on processes or in a browser.</summary>
public interface IBankHost
{
    IEnumerable<string> Nodes { get; }

    /// <summary>For the nodes that start from now on.</summary>
    void Configure(ClusterTuning tuning);

    /// <summary>Kills all nodes, and starts them so that n1 forms the cluster.</summary>
    Task Restart(CommandContext c, bool erasesJournal, CancellationToken stopped);
}
