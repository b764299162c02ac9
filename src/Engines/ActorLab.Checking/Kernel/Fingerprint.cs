using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// 128 bits that name a world: the sum, without carry from one half to the other, of a mixed value for each slot and for
/// each token of the tail. A step changes a few of the terms, so that the fingerprint of the next world costs no more than
/// what changed.
/// </summary>
public readonly record struct Fingerprint(ulong High, ulong Low)
{
    private const ulong TailSalt = 0x7461_696c_0000_0000;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Fingerprint operator +(Fingerprint left, Fingerprint right) =>
        new(left.High + right.High, left.Low + right.Low);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Fingerprint operator -(Fingerprint left, Fingerprint right) =>
        new(left.High - right.High, left.Low - right.Low);

    /// <summary>The term of a value in a slot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Fingerprint OfSlot(int slot, int value) => Mix(((ulong)(uint)slot << 32) | (uint)value);

    /// <summary>The term of a token of the tail, wherever it lies; of one that stands in line, with its place there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Fingerprint OfToken(int token, int place = 0) =>
        Mix((((ulong)(uint)place << 32) | (uint)token) ^ TailSalt);

    /// <summary>Mixes the key twice, with different offsets.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Fingerprint Mix(ulong key) =>
        new(SplitMix64.Mix(key + SplitMix64.Increment), SplitMix64.Mix(key + 0x3c6e_f372_fe94_f82b));
}
