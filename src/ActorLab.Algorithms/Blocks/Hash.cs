using System.Buffers.Binary;
using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>A double SHA-256 digest, read as Bitcoin reads it: a little-endian number of 256 bits.</summary>
public readonly record struct Hash(UInt128 High, UInt128 Low) : IComparable<Hash>
{
    public const int Size = 32;

    /// <summary>All 64 digits, as block explorers show them.</summary>
    public string Hex => $"{High:x32}{Low:x32}";

    public static Hash OfBytes(ReadOnlySpan<byte> bytes)
    {
        Span<byte> once = stackalloc byte[Size];
        Span<byte> twice = stackalloc byte[Size];
        SHA256.HashData(bytes, once);
        SHA256.HashData(once, twice);
        return Read(twice);
    }

    /// <summary>The digest of a value's canonical form.</summary>
    public static Hash Of(object value) => OfBytes(Canonical.Bytes(value));

    public static Hash FromNumber(BigInteger number) => new((UInt128)(number >> 128), (UInt128)(number & UInt128.MaxValue));

    public static Hash Parse(string hex) => FromNumber(BigInteger.Parse($"0{hex}", NumberStyles.HexNumber, CultureInfo.InvariantCulture));

    public static Hash Read(ReadOnlySpan<byte> bytes) =>
        new(BinaryPrimitives.ReadUInt128LittleEndian(bytes[16..]), BinaryPrimitives.ReadUInt128LittleEndian(bytes));

    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt128LittleEndian(bytes, Low);
        BinaryPrimitives.WriteUInt128LittleEndian(bytes[16..], High);
    }

    public int CompareTo(Hash other) => High == other.High ? Low.CompareTo(other.Low) : High.CompareTo(other.High);

    /// <summary>The last six digits, because the first ones of a mined block are zeros.</summary>
    public override string ToString() => $"{(uint)(Low & 0xffffff):x6}";
}
