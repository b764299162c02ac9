using System.Runtime.CompilerServices;

namespace ActorLab.Checking.Kernel;

/// <summary>What the steps of a model over shared variables are known to do. One writer, or any number of readers.</summary>
internal sealed class StepMemo(int steps)
{
    /// <summary>Steps are filtered in groups, with one bit for each.</summary>
    public const int GroupSize = 64;

    private const int MaxGuardedValues = 1 << 16;

    private readonly ReadTree[] _trees = [.. Enumerable.Range(0, steps).Select(_ => new ReadTree())];
    private readonly Guard[][] _guards = [.. Enumerable.Repeat<Guard[]>([], (steps / GroupSize) + 1)];
    private readonly List<SharedOutcome[]> _results = [];

    /// <summary>Equal results are kept once, which keeps the common ones in the processor's cache.</summary>
    private readonly Dictionary<SharedOutcome[], int> _numbers = new(EqualityComparer<SharedOutcome[]>.Create(
        (one, other) => one.AsSpan().SequenceEqual(other), outcomes => outcomes.Aggregate(0, HashCode.Combine)));

    private long _resultBytes;

    public int Steps => steps;

    public long Bytes => _trees.Sum(tree => tree.Bytes) + _resultBytes + _guards.Sum(group => group.Sum(guard => (long)guard.Blocked.Length * sizeof(ulong)));

    /// <summary>The steps of the group that begins at <paramref name="first"/>, less those that their first read is known to block.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong Unblocked(int first, ReadOnlySpan<int> world)
    {
        var open = ulong.MaxValue >> Math.Max(0, first + GroupSize - steps);
        foreach (var guard in _guards[first / GroupSize])
        {
            var value = world[guard.Slot];
            if ((uint)value < (uint)guard.Blocked.Length)
            {
                open &= ~guard.Blocked[value];
            }
        }

        return open;
    }

    /// <summary>The ways a step may end in a world; null if that is not known yet.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public SharedOutcome[]? Find(int step, ReadOnlySpan<int> world) =>
        _trees[step].Find(world) is var number and not ReadTree.Unknown ? _results[number] : null;

    public void Add(int step, List<int> reads, ReadOnlySpan<int> world, SharedOutcome[] outcomes)
    {
        if (!_numbers.TryGetValue(outcomes, out var number))
        {
            _numbers[outcomes] = number = _results.Count;
            _results.Add(outcomes);
            _resultBytes += outcomes.Sum(outcome => outcome.Bytes);
        }

        _trees[step].Add(reads, world, number);
        if (outcomes.Length == 0 && reads is [var slot] && world[slot] is >= 0 and < MaxGuardedValues)
        {
            Block(step, slot, world[slot]);
        }
    }

    private void Block(int step, int slot, int value)
    {
        ref var group = ref _guards[step / GroupSize];
        if (Array.Find(group, known => known.Slot == slot) is not { } guard)
        {
            guard = new Guard(slot);
            group = [.. group, guard];
        }

        if (value >= guard.Blocked.Length)
        {
            Array.Resize(ref guard.Blocked, value * 2);
        }

        guard.Blocked[value] |= 1UL << (step % GroupSize);
    }

    /// <summary>For each value of a slot, the steps that it blocks.</summary>
    private sealed class Guard(int slot)
    {
        public readonly int Slot = slot;
        public ulong[] Blocked = new ulong[8];
    }
}
