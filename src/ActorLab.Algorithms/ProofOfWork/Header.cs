using System.Buffers.Binary;
using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Bitcoin's block header. Its time is in seconds, and its bits are the target in compact form.</summary>
public sealed record Header(uint Version, Hash Previous, Hash MerkleRoot, uint Time, uint Bits, uint Nonce)
{
    public const int Size = 80;

    internal const int NonceOffset = 76;

    public Hash Hash => Hash.OfBytes(ToBytes());

    /// <exception cref="FormatException">It is not 80 bytes in hexadecimal.</exception>
    public static Header Parse(string hex)
    {
        var bytes = hex.Length == 2 * Size && hex.All(char.IsAsciiHexDigit)
            ? Convert.FromHexString(hex)
            : throw new FormatException($"A header is {Size} bytes, written as {2 * Size} hexadecimal digits.");
        return new Header(At(0), Hash.Read(bytes.AsSpan(4)), Hash.Read(bytes.AsSpan(36)), At(68), At(72), At(NonceOffset));

        uint At(int offset) => BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(offset));
    }

    public byte[] ToBytes()
    {
        var bytes = new byte[Size];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Version);
        Previous.Write(bytes.AsSpan(4));
        MerkleRoot.Write(bytes.AsSpan(36));
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(68), Time);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(72), Bits);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(NonceOffset), Nonce);
        return bytes;
    }
}

/// <summary>Section 4: tries nonces until the header's hash is at or below its target.</summary>
/// <param name="Block">With the next nonce to try, or the one that was found.</param>
/// <param name="Slice">Hashes between two chances for the host to pause it.</param>
/// <param name="IsDone">Whether the nonce was found.</param>
public sealed record NonceSearch(Block Block, int Slice, bool IsDone = false) : IWork
{
    public Hash Target { get; } = Hash.FromNumber(Difficulty.TargetOf(Block.Header.Bits));

    /// <summary>Searches to the end at once. Only for easy targets.</summary>
    public static Block Solve(Block block) => ((NonceSearch)new NonceSearch(block, 1000).End(long.MaxValue)!.Value.Done).Block;

    public IWork Continue()
    {
        var header = Block.Header;
        var bytes = header.ToBytes();
        var end = Math.Min(header.Nonce + Slice, 1L << 32);
        for (long nonce = header.Nonce; nonce < end; nonce++)
        {
            BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(Header.NonceOffset), (uint)nonce);
            if (Hash.OfBytes(bytes).CompareTo(Target) <= 0)
            {
                return this with { Block = Block with { Header = header with { Nonce = (uint)nonce } }, IsDone = true };
            }
        }

        // When the nonces run out, a later timestamp gives a fresh set of hashes.
        var next = end > uint.MaxValue ? header with { Nonce = 0, Time = header.Time + 1 } : header with { Nonce = (uint)end };
        return this with { Block = Block with { Header = next } };
    }

    public override string ToString() => IsDone ? $"the nonce of {Block}" : $"a search for block {Block.Height} on {Block.Header.Previous}";
}
