using System.Buffers;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>Writes and reads one type. Its formatters are prepared on first use, so the checker, which writes nothing, does not pay for them.</summary>
internal static class Packed<T>
{
    static Packed() => PackedTypes.Prepare(typeof(T));

    public static void Write(IBufferWriter<byte> writer, T value) => MemoryPackSerializer.Serialize(writer, value);

    public static byte[] Write(T value) => MemoryPackSerializer.Serialize(value);

    public static T? ReadOrNull(ReadOnlySpan<byte> bytes) => MemoryPackSerializer.Deserialize<T>(bytes);

    public static T Read(ReadOnlySpan<byte> bytes) =>
        ReadOrNull(bytes) ?? throw new MemoryPackSerializationException($"The bytes hold no {typeof(T).Name}.");
}
