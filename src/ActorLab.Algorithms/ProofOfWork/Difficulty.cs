using System.Numerics;
using ActorLab.Algorithms.Blocks;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Section 4: targets, the work that they stand for, and how they adapt. The arithmetic is Bitcoin's.</summary>
/// <param name="Easiest">The bits of the largest target allowed.</param>
/// <param name="Period">Blocks between two adjustments.</param>
/// <param name="Spacing">The intended time between blocks.</param>
public sealed record Difficulty(uint Easiest, int Period, TimeSpan Spacing)
{
    private const uint SignBit = 0x800000;

    private static readonly BigInteger AllHashes = BigInteger.One << 256;

    public static Difficulty Bitcoin { get; } = new(0x1d00ffff, 2016, TimeSpan.FromMinutes(10));

    /// <summary>The bits of the first period, if they are not the easiest.</summary>
    public uint? First { get; init; }

    /// <summary>The bits at which a block takes this many hashes on average.</summary>
    public static uint BitsFor(long hashes) => BitsOf((AllHashes / hashes) - 1);

    /// <summary>Bits are a floating-point number: a length in bytes, a sign and 23 bits of mantissa.</summary>
    public static BigInteger TargetOf(uint bits) =>
        (new BigInteger(bits & (SignBit - 1)) << (8 * ((int)(bits >> 24) - 3))) * ((bits & SignBit) == 0 ? 1 : -1);

    /// <summary>The expected number of hashes for one block.</summary>
    public static UInt128 WorkOf(uint bits) => (UInt128)(AllHashes / (TargetOf(bits) + 1));

    public bool Allows(uint bits) => TargetOf(bits) is { Sign: > 0 } target && target <= TargetOf(Easiest);

    /// <summary>Why a header is not a proof of work; null if it is one.</summary>
    public string? Refusal(Header header) =>
        !Allows(header.Bits) ? $"The target {header.Bits:x8} is not allowed: it must be positive and no easier than {Easiest:x8}."
        : header.Hash.CompareTo(Hash.FromNumber(TargetOf(header.Bits))) > 0 ? $"The hash {header.Hash.Hex} is above the target {header.Bits:x8}."
        : null;

    /// <summary>The bits after a period that took this long. The target changes by a factor of four at most.</summary>
    public uint Retarget(uint bits, TimeSpan took)
    {
        var intended = Period * Spacing.Ticks;
        return BitsOf(BigInteger.Min(TargetOf(bits) * Math.Clamp(took.Ticks, intended / 4, intended * 4) / intended, TargetOf(Easiest)));
    }

    private static uint BitsOf(BigInteger target)
    {
        var length = target.GetByteCount(); // includes room for the sign
        return ((uint)length << 24) | (uint)(target >> (8 * (length - 3)));
    }
}
