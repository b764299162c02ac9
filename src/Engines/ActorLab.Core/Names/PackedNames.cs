using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// For the codecs of <see cref="NodeId"/> and <see cref="Address"/>, which have the format of generated ones. A generated codec starts
/// MemoryPack when the first value is made, and that compiles some 270 methods even in a command that serializes nothing.
/// </summary>
internal static class PackedNames
{
    /// <summary>How many members follow.</summary>
    public static int ReadHeader(ref MemoryPackReader reader, Type type, byte maxMembers)
    {
        if (!reader.TryReadObjectHeader(out var members))
        {
            return 0;
        }

        if (members > maxMembers)
        {
            MemoryPackSerializationException.ThrowInvalidPropertyCount(type, maxMembers, members);
        }

        return members;
    }

    public static string ReadText(ref MemoryPackReader reader)
    {
        string? text = null;
        SharedTextFormatter.Instance.Deserialize(ref reader, ref text);
        return text!;
    }
}
