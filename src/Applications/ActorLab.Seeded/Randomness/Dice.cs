namespace ActorLab.Seeded;

/// <summary>The random numbers of a simulation, drawn with <see cref="SplitMix64"/>.</summary>
internal struct Dice(ulong seed)
{
    private ulong _state = Scramble(seed);

    /// <summary>Changes all further draws of all dice, so that a run goes on as under another seed. The run's end resets it.</summary>
    public static ulong Salt { get; set; }

    /// <inheritdoc cref="SplitMix64.Mix"/>
    public static ulong Scramble(ulong value) => SplitMix64.Mix(value);

    /// <summary>A number for a name. It is the same in every process, unlike a string's hash code.</summary>
    public static ulong Fold(string name) => name.Aggregate(0UL, (hash, letter) => (hash * 257) + letter);

    public ulong Next() => Scramble((_state += SplitMix64.Increment) + Salt);

    /// <summary>From 0, and below the limit.</summary>
    public long Below(long limit) => (long)Math.BigMul(Next(), (ulong)limit, out _);

    /// <summary>In whole microseconds, and at most the limit.</summary>
    public TimeSpan UpTo(TimeSpan limit) => TimeSpan.FromMicroseconds(Below((long)limit.TotalMicroseconds + 1));

    public bool Chance(double probability) => Below(1_000_000) < probability * 1_000_000;
}
