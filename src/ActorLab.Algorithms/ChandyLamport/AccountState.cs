using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>
/// The account and everything recorded are on disk. A process that crashes and restarts is then merely slow, which the paper allows.
/// </summary>
/// <param name="Balance">Never below 0.</param>
/// <param name="Rate">Transfers a second that it makes by itself.</param>
/// <param name="Next">The outgoing channel that the next such transfer takes.</param>
/// <param name="Taken">How many snapshots were started here.</param>
/// <param name="Parts">What was recorded here and has not gone to its initiator.</param>
/// <param name="Collected">The parts received so far of the snapshots that were started here.</param>
[MemoryPackable]
public sealed partial record AccountDisk(
    long Balance, int Rate, int Next, int Taken, Map<SnapshotId, LocalSnapshot> Parts, Map<SnapshotId, GlobalSnapshot> Collected);

/// <summary>A state with an account in it, which is all that <see cref="SnapshotProperties"/> reads.</summary>
public interface IHasAccount
{
    AccountDisk Account { get; }
}

/// <param name="Disk">What survives a crash.</param>
/// <param name="Asked">The operation that waits for each snapshot still being collected.</param>
public sealed record AccountState(AccountDisk Disk, Map<SnapshotId, long> Asked) : IOnDisk<AccountDisk>, IHasAccount
{
    AccountDisk IHasAccount.Account => Disk;

    public AccountState Credit(long amount) => this with { Disk = Disk with { Balance = Disk.Balance + amount } };

    public AccountState WithPart(SnapshotId snapshot, LocalSnapshot part) =>
        this with { Disk = Disk with { Parts = Disk.Parts.Set(snapshot, part) } };
}
