using MemoryPack;

namespace ActorLab.Cluster;

/// <summary>A frame on its way to an entity, wherever that lives.</summary>
[MemoryPackable]
internal sealed partial record ShardedLetter(string Scenario, string Entity, byte[] Frame)
{
    private const int MaxNameLength = 255;

    /// <summary>A letter, or a <see cref="BadFrame"/> for anything else.</summary>
    public static object Read(byte[] bytes)
    {
        try
        {
            return MemoryPackSerializer.Deserialize<ShardedLetter>(bytes)
                is { Scenario.Length: <= MaxNameLength, Entity.Length: > 0 and <= MaxNameLength, Frame: not null } letter
                ? letter
                : new BadFrame("a letter without an address");
        }
        catch (Exception error)
        {
            // The codec may fail in any way on bytes that a peer made up.
            return new BadFrame($"a damaged letter: {error.Message}");
        }
    }
}
