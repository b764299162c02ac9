using MemoryPack;

namespace ActorLab.Core.Entities;

/// <summary>
/// The storage that all nodes share: each entity's disk and owner. It refuses writes from earlier epochs, so an owner that was
/// paused or cut off during a move can do no harm when it returns. It is not replicated: while it is down, entities wait.
/// </summary>
public class EntityJournal<TDisk> : IRole<JournalState<TDisk>, JournalDisk<TDisk>, RegionMessage<TDisk>>
    where TDisk : class
{
    private static readonly JournalRow<TDisk> Unborn = new(Owner.Nobody, 0, null);

    public JournalDisk<TDisk> EmptyDisk { get; } = new(default, 0, "");

    public JournalState<TDisk> Boot(JournalDisk<TDisk> disk, Turn<RegionMessage<TDisk>> turn) => new(disk);

    public JournalState<TDisk> Receive(JournalState<TDisk> state, Address sender, RegionMessage<TDisk> message, Turn<RegionMessage<TDisk>> turn)
    {
        switch (message)
        {
            case Claim<TDisk>(var key, var after, var life) when RowOf(key) is var row && row.Owner.Epoch == after:
                var claimed = row with { Owner = new Owner(after + 1, sender.Node, life) };
                TellOwner(sender, key, claimed);
                if (after > 0 && row.Owner.Node != sender.Node)
                {
                    // A courtesy. If it is lost, the former owner finds out with its next write.
                    TellOwner(sender with { Node = row.Owner.Node }, key, claimed);
                }

                return new(state.Disk.With(key, claimed));

            case Claim<TDisk> { Key: var key }:
                TellOwner(sender, key, RowOf(key));
                return state;

            case Save<TDisk>(var key, var epoch, var version, var disk) when RowOf(key) is var row && IsCurrent(epoch, row.Owner):
                turn.Tell(sender, new Saved<TDisk>(key, epoch, version));
                return disk is null || version <= row.Version ? state : new(state.Disk.With(key, row with { Version = version, Disk = disk }));

            case Save<TDisk> { Key: var key, Epoch: var epoch }:
                turn.Note($"refuses epoch {epoch} of {key}");
                TellOwner(sender, key, RowOf(key));
                return state;

            default: // The others are addressed to regions.
                return state;
        }

        JournalRow<TDisk> RowOf(string key) => state.Disk.Rows.FindOr(key, Unborn);

        void TellOwner(Address region, string key, JournalRow<TDisk> row) => turn.Tell(
            region, region.Node == row.Owner.Node ? new Owned<TDisk>(key, row.Owner, row.Version, row.Disk) : new(key, row.Owner, 0, null));
    }

    protected virtual bool IsCurrent(long epoch, Owner owner) => epoch == owner.Epoch;
}

/// <summary>What the journal knows about one entity. The disk is null until it is first written.</summary>
[MemoryPackable]
public sealed partial record JournalRow<TDisk>(Owner Owner, long Version, TDisk? Disk)
    where TDisk : class;

/// <summary>All rows, or as a delta the ones that changed.</summary>
/// <param name="Rows">By key.</param>
/// <param name="Changes">How many changes there have been.</param>
/// <param name="LastKey">The row that changed last, so that a write need not compare all rows.</param>
[MemoryPackable]
public sealed partial record JournalDisk<TDisk>(Map<string, JournalRow<TDisk>> Rows, long Changes, string LastKey)
    : IDeltaDisk<JournalDisk<TDisk>, JournalDisk<TDisk>>
    where TDisk : class
{
    public JournalDisk<TDisk> With(string key, JournalRow<TDisk> row) => new(Rows.Set(key, row), Changes + 1, key);

    public JournalDisk<TDisk> DeltaSince(JournalDisk<TDisk> earlier) => this with
    {
        Rows = Changes == earlier.Changes + 1
            ? Map.Of((LastKey, Rows[LastKey]))
            : Rows.Where(row => row.Value != earlier.Rows.Find(row.Key)).ToMap(row => row.Key, row => row.Value),
    };

    public JournalDisk<TDisk> Apply(JournalDisk<TDisk> delta) => delta with { Rows = Rows.SetAll(delta.Rows) };
}

public sealed record JournalState<TDisk>(JournalDisk<TDisk> Disk) : IOnDisk<JournalDisk<TDisk>>
    where TDisk : class;
