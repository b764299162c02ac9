using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

using Server = (Address Address, RaftState State);

/// <summary>
/// What Raft promises once the network is quiet (section 5.6: a steady leader, as long as messages take much less than an
/// election timeout, and servers fail much more rarely). Not among <see cref="RaftProperties.All"/>: in the asynchronous
/// worlds of a model checker nothing of the kind holds (Fischer, Lynch and Paterson, 1985). The simulator judges it after
/// its quiet part. Where most members are down for good, for their disks are damaged or they were left alone by changes of the
/// members, nothing is promised.
/// </summary>
public static class RaftLiveness
{
    public static readonly Property.Temporal ALeaderStays = new(
        "A Leader Stays",
        "Eventually a running server is the leader, and all running members know it.",
        Formula.EventuallyAlways(new Formula.Now("one leads and all know it", OneLeads)))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static readonly Property.Temporal LogsCommit = new(
        "Logs Commit",
        "Everything in the leader's log is eventually committed, and all running members learn that.",
        Formula.AlwaysEventually(new Formula.Now("all of the leader's log is committed everywhere", AllIsCommitted)))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    public static readonly Seq<Property> All = [ALeaderStays, LogsCommit];

    private static bool OneLeads(IWorld world)
    {
        var running = world.Running<RaftState>().ToArray();
        return (running.Where(Leads).ToArray() is [var leader] && AllMembers(running, leader.State, server => server.LeaderId == leader.Address.Node))
            || !MostMembersRun(running);
    }

    private static bool AllIsCommitted(IWorld world)
    {
        var running = world.Running<RaftState>().ToArray();
        var leader = running.Where(Leads).Select(server => server.State).MaxBy(server => server.CurrentTerm);
        return (leader is not null && AllMembers(running, leader, server => server.CommitIndex == leader.Log.LastIndex))
            || !MostMembersRun(running);
    }

    private static bool Leads(Server server) => server.State.Role == ServerRole.Leader;

    /// <summary>By the members that the most up-to-date log of a server that runs has (section 5.4.1).</summary>
    private static bool MostMembersRun(Server[] running)
    {
        if (running.Length == 0)
        {
            return false;
        }

        var voters = running.MaxBy(server => (server.State.Log.LastTerm, server.State.Log.LastIndex)).State.Configuration.Voters;
        return running.Count(server => voters.Contains(server.Address.Node)) > voters.Count / 2;
    }

    /// <summary>Only voters and learners count. A server that was removed, or never added, need not hear of a leader.</summary>
    private static bool AllMembers(Server[] running, RaftState leader, Func<RaftState, bool> holds) =>
        running.All(server => holds(server.State) || !Configurations.Includes(leader, server.Address.Node));
}
