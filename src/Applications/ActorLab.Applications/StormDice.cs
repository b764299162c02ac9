using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The independent streams of random numbers from which a seed's storm is drawn, on processes as in a simulation.</summary>
internal static class StormDice
{
    /// <summary>For the faults and the operations.</summary>
    public static Dice ForFaults(long seed) => new(~(ulong)seed);

    /// <summary>For what a wide storm adds to them.</summary>
    public static Dice ForWideStorm(long seed) => new(Dice.Scramble((ulong)seed));

    /// <summary>For the order in which the nodes start while a cluster forms.</summary>
    public static Dice ForForming(long seed) => new((ulong)seed ^ 0xF0);
}
