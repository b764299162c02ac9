using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.LaiYang;

/// <summary>What a process has counted since it started.</summary>
/// <param name="Colour">How many snapshots of each initiator were recorded here.</param>
/// <param name="Sent">Transfers, by receiver.</param>
/// <param name="Received">Transfers, by sender.</param>
[MemoryPackable]
public sealed partial record Ledger(Map<NodeId, int> Colour, Map<NodeId, long> Sent, Map<NodeId, long> Received)
{
    public static readonly Ledger Empty = new(default, default, default);
}

/// <summary>The white transfers of one snapshot, for each channel that is still open.</summary>
/// <param name="Before">How many had arrived when the process recorded its state.</param>
/// <param name="Sent">How many were sent, once the marker has said so.</param>
[MemoryPackable]
public sealed partial record Tally(Map<NodeId, long> Before, Map<NodeId, long> Sent)
{
    public Tally Close(NodeId channel) => new(Before.Remove(channel), Sent.Remove(channel));
}

/// <param name="Account">The balance and what was recorded.</param>
/// <param name="Ledger">The colour and the running counts.</param>
/// <param name="Tallies">One for each of the account's parts.</param>
[MemoryPackable]
public sealed partial record LaiYangDisk(AccountDisk Account, Ledger Ledger, Map<SnapshotId, Tally> Tallies);

/// <inheritdoc cref="AccountState" />
public sealed record LaiYangState(LaiYangDisk Disk, Map<SnapshotId, long> Asked) : IOnDisk<LaiYangDisk>, IHasAccount
{
    AccountDisk IHasAccount.Account => Disk.Account;

    public AccountState ToAccount() => new(Disk.Account, Asked);

    public LaiYangState With(AccountState account) =>
        new(ReferenceEquals(account.Disk, Disk.Account) ? Disk : Disk with { Account = account.Disk }, account.Asked);

    public LaiYangState With(Ledger ledger) => this with { Disk = Disk with { Ledger = ledger } };
}
