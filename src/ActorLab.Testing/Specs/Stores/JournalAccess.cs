using System.Collections.Concurrent;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorLab.Testing;

/// <summary>One actor system's way to the spec's journals. Its faults are those that the agent puts on a journal in a lab.</summary>
internal sealed class JournalAccess(SpecStores stores, NodeId node) : Setup
{
    private readonly ConcurrentDictionary<string, SharedDatabase> _local = [];

    /// <summary>The fault that is ending this node. The node's next start is free of it.</summary>
    private JournalFault? _fatal;

    public static JournalAccess Of(ActorSystem system) => system.Settings.Setup.Get<JournalAccess>().Value;

    /// <summary>What a plug-in has stored. If it is local, that ends with this actor system.</summary>
    public SharedDatabase JournalOf(string plugin, bool isLocal) =>
        isLocal ? _local.GetOrAdd(plugin, _ => new SharedDatabase()) : stores.JournalOf(plugin);

    /// <summary>The faults for one call.</summary>
    public JournalFaults FaultsOf(ActorSystem system)
    {
        var fault = Volatile.Read(ref _fatal) ?? AgentPlan.For(node.Name, [], stores.Faults).Journal;
        return new JournalFaults { Fault = fault, EndNode = EndNode };

        async Task EndNode()
        {
            if (Interlocked.Exchange(ref _fatal, fault) is null)
            {
                stores.Apply(new FaultAction.Disarm(node));
            }

            await stores.Exit(system).ConfigureAwait(false);
            throw new IOException("The node has exited.");
        }
    }
}
