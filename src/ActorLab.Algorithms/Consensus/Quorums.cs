using ActorLab.Core;

namespace ActorLab.Algorithms.Consensus;

/// <summary>
/// Majority quorums. Any two majorities of one group share a member, so whatever one majority has promised or stored,
/// the next one finds out. Raft and Paxos are safe for this reason alone, however late or lost their messages are.
/// </summary>
public static class Quorums
{
    /// <summary>The size of the smallest majority of a group.</summary>
    public static int Majority(int members) => (members / 2) + 1;

    /// <summary>Whether the nodes include a majority of the voters. Other nodes do not count.</summary>
    public static bool IsMajority(Set<NodeId> nodes, Set<NodeId> voters)
    {
        var count = 0;
        foreach (var node in nodes)
        {
            count += voters.Contains(node) ? 1 : 0;
        }

        return count >= Majority(voters.Count);
    }

    /// <summary>The highest position, such as a log index, that a quorum has reached; 0 if too few have reported.</summary>
    /// <param name="positions">One for each member that has reported. Sorted in place.</param>
    /// <param name="quorum">How many members it takes.</param>
    public static long Reached(Span<long> positions, int quorum)
    {
        positions.Sort();
        return positions.Length < quorum ? 0 : positions[^quorum];
    }

    /// <summary>The same, for positions kept by member.</summary>
    public static long Reached(Map<Address, long> positions, int quorum)
    {
        Span<long> all = stackalloc long[positions.Count];
        var next = 0;
        foreach (var (_, position) in positions)
        {
            all[next++] = position;
        }

        return Reached(all, quorum);
    }
}
