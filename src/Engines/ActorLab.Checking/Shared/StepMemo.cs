using System.Runtime.CompilerServices;

namespace ActorLab.Checking.Kernel;

/// <summary>What the steps of a model over shared variables are known to do. One writer, or any number of readers.</summary>
internal sealed class StepMemo(int steps)
{
    /// <summary>Steps are filtered in groups, with one bit for each.</summary>
    public const int GroupSize = 64;

    private const int MaxGuardedValues = 1 << 16;
    private const int MaxShortcuts = 1 << 18;

    private readonly ReadTree[] _trees = [.. Enumerable.Range(0, steps).Select(_ => new ReadTree())];
    private readonly Guard[][] _guards = [.. Enumerable.Repeat<Guard[]>([], (steps / GroupSize) + 1)];
    private readonly int[] _firstReads = new int[steps];

    /// <summary>
    /// The complements of results that depend on the first read only, by its value and then by step: steps that read the same slot
    /// share a cache line here, while each has a tree of its own.
    /// </summary>
    private int[] _shortcuts = [];

    public StepResults Results { get; } = new();

    public int Steps => steps;

    public long Bytes => _trees.Sum(tree => tree.Bytes) + Results.Bytes + (_shortcuts.LongLength * sizeof(int))
        + _guards.Sum(group => group.Sum(guard => (long)guard.Blocked.Length * sizeof(ulong)));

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

    /// <summary>The number in <see cref="Results"/> of what a step does in a world, or <see cref="ReadTree.Unknown"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Find(int step, ReadOnlySpan<int> world)
    {
        var index = world.IsEmpty ? long.MaxValue : ShortcutOf(step, world[_firstReads[step]]);
        return index < _shortcuts.Length && _shortcuts[index] is var known and not 0 ? ~known : _trees[step].Find(world);
    }

    /// <inheritdoc cref="ReadTree.TryAdd" />
    public bool TryAdd(int step, List<int> reads, ReadOnlySpan<int> world, int result)
    {
        if (!_trees[step].TryAdd(reads, world, result))
        {
            return false;
        }

        if (Results[result].Length == 0 && reads is [var slot] && world[slot] is >= 0 and < MaxGuardedValues)
        {
            Block(step, slot, world[slot]);
        }
        else if (reads is [var only] && ShortcutOf(step, world[only]) is var index and < MaxShortcuts)
        {
            if (index >= _shortcuts.Length)
            {
                Array.Resize(ref _shortcuts, (int)Math.Min(2 * (index + 1), MaxShortcuts));
            }

            (_firstReads[step], _shortcuts[index]) = (only, ~result);
        }

        return true;
    }

    private long ShortcutOf(int step, int value) => ((long)(uint)value * steps) + step;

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

    /// <summary>Room for a result of each step in a group.</summary>
    [InlineArray(GroupSize)]
    public struct Group
    {
        private int _first;
    }

    /// <summary>For each value of a slot, the steps that it blocks.</summary>
    private sealed class Guard(int slot)
    {
        public readonly int Slot = slot;
        public ulong[] Blocked = new ulong[8];
    }
}
