using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>A site's accounts and log. Aborts are not logged: a transaction that was seen and is not listed here counts as aborted.</summary>
/// <param name="Balances">By account.</param>
/// <param name="Open">The transactions in w or p, with the money they hold.</param>
/// <param name="Prepared">Those in p.</param>
/// <param name="Committed">Those in c, each with the sites that may not know yet.</param>
/// <param name="Seen">The highest transaction number of each coordinator. The site votes Yes only on higher ones.</param>
[MemoryPackable]
public sealed partial record SiteDisk(
    Map<string, long> Balances, Map<TransactionId, Prepared<Map<string, long>>> Open, Set<TransactionId> Prepared,
    Map<TransactionId, Set<NodeId>> Committed, Map<NodeId, int> Seen)
{
    /// <summary>The accounts, with the same rules for holds as in two-phase commit.</summary>
    public ParticipantDisk Accounts() => new(Balances, Open, default, default);

    /// <summary>Skeen's letter for the state: q initial, w waiting, p prepared, c committed, a aborted (or forgotten).</summary>
    public char StateOf(TransactionId id) =>
        Prepared.Contains(id) ? 'p' : Open.ContainsKey(id) ? 'w' : Committed.ContainsKey(id) ? 'c' : HasSeen(id) ? 'a' : 'q';

    internal bool HasSeen(TransactionId id) => id.Number <= Seen.FindOr(id.Coordinator, 0);

    internal SiteDisk See(TransactionId id) => HasSeen(id) ? this : this with { Seen = Seen.Set(id.Coordinator, id.Number) };

    internal SiteDisk Close(TransactionId id, Decision decision, NodeId self)
    {
        var closed = this with { Open = Open.Remove(id), Prepared = Prepared.Remove(id) };
        return decision == Decision.Abort ? closed : closed with
        {
            Balances = Accounts().Do(Open[id].Changes).Balances,
            Committed = Committed.Set(id, Open[id].Participants.Remove(self)),
        };
    }

    /// <summary>The commits of the same coordinator before a transaction.</summary>
    internal Set<TransactionId> CommitsBefore(TransactionId id) => Committed.Keys.Where(one => one.Coordinator == id.Coordinator && one < id).ToSet();

    /// <summary>Sites vote in order, so a voter has decided every earlier commit that it does not list as in doubt.</summary>
    internal SiteDisk Settle(NodeId voter, SiteMessage.Vote vote) => CommitsBefore(vote.Id).Except(vote.InDoubt)
        .Aggregate(this, (disk, id) => disk with { Committed = disk.Committed.Set(id, disk.Committed[id].Remove(voter)) });
}

/// <summary>What a site waits for in an open transaction.</summary>
public enum Awaiting
{
    /// <summary>The next message of the coordinator or a backup.</summary>
    Orders,
    Votes,
    Acks,

    /// <summary>The answers to its poll.</summary>
    Answers,
}

/// <summary>One wait of a site, which ends with a timeout at the latest.</summary>
/// <param name="For">What it waits for.</param>
/// <param name="Missing">Who has not answered.</param>
/// <param name="Operational">Who answered a poll and has not crashed.</param>
public sealed record Round(Awaiting For, Set<NodeId> Missing = default, Set<NodeId> Operational = default);

/// <summary>All that a site knows.</summary>
/// <param name="Disk">The part that survives a crash.</param>
/// <param name="Rounds">One for each open transaction.</param>
/// <param name="Recovered">The open transactions during which it crashed.</param>
/// <param name="Users">The operations that wait for the transactions it coordinates.</param>
public sealed record SiteState(SiteDisk Disk, Map<TransactionId, Round> Rounds, Set<TransactionId> Recovered, Map<TransactionId, long> Users)
    : IOnDisk<SiteDisk>;

/// <summary>The same on all sites.</summary>
/// <param name="Sites">The nodes with accounts.</param>
/// <param name="Timeout">A site that is silent for this long is taken to have crashed.</param>
/// <param name="Accounts">How many each site has.</param>
/// <param name="Funds">The opening balance of each.</param>
public sealed record SiteOptions(Set<NodeId> Sites, TimeSpan Timeout, int Accounts = 3, long Funds = 100);
