using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// Who the members are (thesis 4.1). <see cref="RaftState.Configuration"/> is the latest configuration in the log, committed or
/// not, and <see cref="RaftState.ConfigurationIndex"/> is its index: 0 for the initial one. Using it at once is what lets a
/// leader conclude, when the entry commits, that a majority has left the old configuration.
/// </summary>
/// <param name="initialVoters">The members until the log says otherwise.</param>
/// <param name="servers">Every node that runs a server; empty if unknown.</param>
internal sealed class Configurations(Set<NodeId> initialVoters, Set<NodeId> servers)
{
    private readonly LogCommand.Configure _initial = new(initialVoters, []);
    private readonly Map<NodeId, bool> _known = (servers.IsEmpty ? initialVoters : servers).ToMap(node => node, _ => true); // quicker to search

    /// <summary>The configuration in force at an index; null for the initial one.</summary>
    public static LogCommand.Configure? At(RaftState state, long index) =>
        state.ConfigurationIndex == 0 ? null
        : state.ConfigurationIndex <= index ? state.Configuration
        : Find(state.Disk, index).Entry;

    public RaftState Reload(RaftState state)
    {
        var (entry, index) = Find(state.Disk, state.Log.LastIndex);
        return state with { Configuration = entry ?? _initial, ConfigurationIndex = index };
    }

    /// <summary>Newly stored entries may bring a configuration, or may have overwritten the current one.</summary>
    public RaftState Adopt(RaftState state, AppendEntries stored)
    {
        for (var i = stored.Entries.Count - 1; i >= 0; i--)
        {
            if (stored.Entries[i].Command is LogCommand.Configure entry)
            {
                return state with { Configuration = entry, ConfigurationIndex = stored.PrevLogIndex + i + 1 };
            }
        }

        return state.ConfigurationIndex > stored.PrevLogIndex ? Reload(state) : state;
    }

    /// <summary>Servers also listen to non-members, because their own configuration may be out of date.</summary>
    public bool IsPeer(RaftState state, Address sender, NodeId self) =>
        sender.Role == RaftServer.RoleName && sender.Node != self
        && (_known.ContainsKey(sender.Node) || (servers.IsEmpty && Includes(state, sender.Node)));

    /// <summary>Whether the node is a voter or a learner.</summary>
    public static bool Includes(RaftState state, NodeId node) =>
        state.Voters.Contains(node) || state.Configuration.Learners.Contains(node);

    /// <summary>As far as this server knows it is not a member, and no leader treats it as one.</summary>
    public static bool IsOutside(RaftState state, NodeId self) => state.LeaderId is null && !Includes(state, self);

    /// <summary>
    /// Voters may stand for election. So may a server whose removal is not committed yet: it might have the only log that
    /// can win (thesis 4.2.2).
    /// </summary>
    public static bool MayStand(RaftState state, NodeId self) =>
        state.Voters.Contains(self)
        || (state.ConfigurationIndex > state.CommitIndex && !state.Configuration.Learners.Contains(self));

    private static (LogCommand.Configure? Entry, long Index) Find(RaftDisk disk, long through)
    {
        for (var index = through; index > disk.Log.SnapshotIndex; index--)
        {
            if (disk.Log[index].Command is LogCommand.Configure entry)
            {
                return (entry, index);
            }
        }

        // Its exact index within the snapshot does not matter: it is committed.
        return (disk.Snapshot.Configuration, disk.Snapshot.Configuration is null ? 0 : disk.Log.SnapshotIndex);
    }
}
