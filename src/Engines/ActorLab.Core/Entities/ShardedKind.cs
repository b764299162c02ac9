namespace ActorLab.Core.Entities;

/// <summary>A database that keeps the rules of <see cref="EntityJournal{TDisk}"/>. Each call is atomic, and durable when it returns.</summary>
public interface IEntityStore
{
    JournalRow<byte[]> Read(string key);

    /// <summary>Records the new owner if its epoch is the next one.</summary>
    void Claim(string key, Owner owner);

    /// <summary>Stores the disk unless it is null or a later version is there. Returns false, and stores nothing, if the epoch is over.</summary>
    bool Save(string key, long epoch, long version, byte[]? disk);
}

/// <summary>A kind of entities that the cluster places and stores, with its types erased.</summary>
public abstract class ShardedKind(EntityKind kind)
{
    public EntityKind Kind => kind;

    public abstract Type DiskType { get; }

    /// <summary>Carries out what a node's region asked of the journal, and returns the answer.</summary>
    public abstract object Answer(NodeId node, object request, IEntityStore store);

    /// <summary>The message that tells a region that an entity has left its node.</summary>
    public abstract object Eviction(string key);
}

internal sealed class ShardedKind<TDisk>(EntityKind kind) : ShardedKind(kind)
    where TDisk : class
{
    public override Type DiskType => typeof(TDisk);

    public override object Answer(NodeId node, object request, IEntityStore store)
    {
        switch (request)
        {
            case Claim<TDisk>(var key, var after, var life):
                store.Claim(key, new Owner(after + 1, node, life));
                return OwnerOf(key);
            case Save<TDisk>(var key, var epoch, var version, var disk):
                return store.Save(key, epoch, version, disk is null ? null : Packed<TDisk>.Write(disk)) ? new Saved<TDisk>(key, epoch, version) : OwnerOf(key);
            default:
                throw new ArgumentException($"The journal takes claims and saves, not {request.GetType().Name}.");
        }

        Owned<TDisk> OwnerOf(string key)
        {
            var (owner, version, disk) = store.Read(key);
            return new(key, owner, version, disk is not null && owner.Node == node ? Packed<TDisk>.Read(disk) : null);
        }
    }

    public override object Eviction(string key) => new Evicted<TDisk>(key);
}
