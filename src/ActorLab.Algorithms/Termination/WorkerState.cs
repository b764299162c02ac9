using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Termination;

/// <summary>A series of snapshots that looks for the end of the work.</summary>
/// <param name="From">The number of its first snapshot.</param>
/// <param name="Found">The snapshot that found no work; null until one does.</param>
[MemoryPackable]
public sealed partial record Watch(int From, SnapshotId? Found);

/// <param name="Account">Its balance is the number of tasks.</param>
/// <param name="Watch">The latest one; null until a user asks.</param>
[MemoryPackable]
public sealed partial record WorkerDisk(AccountDisk Account, Watch? Watch);

/// <param name="Disk">What survives a crash.</param>
/// <param name="Asked">See <see cref="AccountState.Asked"/>.</param>
/// <param name="Watchers">For each operation that waits for the end, the number of the first snapshot started after it arrived.</param>
public sealed record WorkerState(WorkerDisk Disk, Map<SnapshotId, long> Asked, Map<long, int> Watchers) : IOnDisk<WorkerDisk>
{
    public AccountState ToAccount() => new(Disk.Account, Asked);

    public WorkerState With(AccountState account) =>
        new(ReferenceEquals(account.Disk, Disk.Account) ? Disk : Disk with { Account = account.Disk }, account.Asked, Watchers);
}
