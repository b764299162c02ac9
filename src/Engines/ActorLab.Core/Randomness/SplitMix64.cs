using System.Runtime.CompilerServices;

namespace ActorLab.Core;

/// <summary>
/// A small generator for which similar seeds give unrelated numbers (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators,
/// 2014; constants as in Vigna's public-domain splitmix64.c). It is written out so that a seed means the same on every version of .NET.
/// </summary>
public struct SplitMix64(ulong state)
{
    /// <summary>The amount by which each draw advances the state.</summary>
    public const ulong Increment = 0x9E3779B97F4A7C15;

    private ulong _state = state;

    /// <summary>The output function: every bit of the result depends on every bit of the value.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }

    public ulong Next()
    {
        _state += Increment;
        return Mix(_state);
    }
}
