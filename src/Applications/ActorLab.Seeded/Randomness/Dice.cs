namespace ActorLab.Seeded;

/// <summary>The random numbers of a simulation: SplitMix64, as in Core, which is not loaded into a user's process.</summary>
public struct Dice(ulong seed)
{
    private ulong _state = Scramble(seed);

    /// <summary>Changes all further draws of all dice, so that a run goes on as under another seed. The run's end resets it.</summary>
    public static ulong Salt { get; set; }

    /// <summary>Every bit of the result depends on every bit of the value.</summary>
    public static ulong Scramble(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }

    /// <summary>A number for a name. It is the same in every process, unlike a string's hash code.</summary>
    public static ulong Fold(string name) => name.Aggregate(0UL, (hash, letter) => (hash * 257) + letter);

    public ulong Next() => Scramble((_state += 0x9E3779B97F4A7C15) + Salt);

    /// <summary>From 0, and below the limit.</summary>
    public long Below(long limit) => (long)Math.BigMul(Next(), (ulong)limit, out _);

    /// <summary>In whole microseconds, and at most the limit.</summary>
    public TimeSpan UpTo(TimeSpan limit) => TimeSpan.FromMicroseconds(Below((long)limit.TotalMicroseconds + 1));

    public bool Chance(double probability) => Below(1_000_000) < probability * 1_000_000;
}
