using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// What a node tells its lab so that the lab can take the same turns again while the cluster runs. Like a
/// <see cref="RecordedLine"/>, an entry is written before anything that it describes leaves the node. Entries are never kept
/// beyond the life of a lab. Roles are named by their index in the scenario's placements.
/// </summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(Turn))]
[MemoryPackUnion(1, typeof(Durable))]
[MemoryPackUnion(2, typeof(Down))]
[MemoryPackUnion(3, typeof(Gap))]
public abstract partial record FeedEntry
{
    /// <summary>A turn ran.</summary>
    /// <param name="Role">Who took it.</param>
    /// <param name="Number">Its number since the boot, which is turn 1.</param>
    /// <param name="Sender">Of a message; null for a boot or a timer.</param>
    /// <param name="Envelope">Of a message from a role; else 0.</param>
    /// <param name="Timer">The one that expired.</param>
    /// <param name="Payload">The message, or the disk of a boot, as the role's codec writes it.</param>
    /// <param name="Chosen">What its dice gave: number and count of options, alternating.</param>
    /// <param name="Clock">The interval that it read, if it did.</param>
    /// <param name="FirstSent">The number of the first envelope that it sends.</param>
    /// <param name="Effects">How many it had.</param>
    /// <param name="Writes">Whether it changed the disk.</param>
    [MemoryPackable]
    public sealed partial record Turn(
        int Role, long Number, Address? Sender, long Envelope, Timer? Timer, byte[] Payload, int[] Chosen, long[] Clock,
        long FirstSent, int Effects, bool Writes) : FeedEntry;

    /// <summary>The disk has the changes of all turns up to this one.</summary>
    [MemoryPackable]
    public sealed partial record Durable(int Role, long Through) : FeedEntry;

    /// <summary>A role lost its memory. The reason is empty if it stopped in order.</summary>
    [MemoryPackable]
    public sealed partial record Down(int Role, string Reason) : FeedEntry;

    /// <summary>The node goes on, but its feed ends here. The reason is a sentence.</summary>
    [MemoryPackable]
    public sealed partial record Gap(string Reason) : FeedEntry;
}
