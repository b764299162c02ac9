using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.BankCommands;

/// <summary>The bank's nodes, on processes or in a browser.</summary>
public interface IBankHost
{
    IEnumerable<string> Nodes { get; }

    /// <summary>The named node, or else the first that runs.</summary>
    /// <exception cref="CommandFailed">It is not running.</exception>
    string Asked(string? node);

    /// <returns>Null if no answer came in time.</returns>
    /// <exception cref="CommandFailed">The node takes no requests yet.</exception>
    Task<long?> Ask(string node, BankRequest request, TimeSpan limit, CancellationToken stopped);

    /// <summary>For the nodes that start from now on.</summary>
    void Configure(ClusterTuning tuning);

    /// <summary>Kills all nodes, and starts them so that n1 forms the cluster.</summary>
    Task Restart(CommandContext c, bool erasesJournal, CancellationToken stopped);
}
