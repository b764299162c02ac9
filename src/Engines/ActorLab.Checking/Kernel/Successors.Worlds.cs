namespace ActorLab.Checking.Kernel;

/// <content>Building and fingerprinting whole worlds.</content>
public sealed partial class Successors
{
    /// <summary>Takes the starts of the space, and learns what there is to learn.</summary>
    public void LoadStarts()
    {
        var nothing = new int[_space.Slots];
        From(nothing, Of(_space, nothing));
        _space.Starts(this);
    }

    /// <summary>Takes the steps out of a world, and learns what there is to learn.</summary>
    public void Load(ReadOnlySpan<int> world)
    {
        From(world, Of(_space, world));
        _space.Steps(world, this, learn: true);
    }

    /// <summary>Adds the worlds after the steps to a queue, except for those that were seen before.</summary>
    public void EnqueueUnseen(Queue<int[]> queue, HashSet<Fingerprint> seen)
    {
        for (var step = 0; step < Count; step++)
        {
            if (!HasFailedAt(step) && seen.Add(FingerprintAt(step)))
            {
                queue.Enqueue(Build(step).ToArray());
            }
        }
    }

    /// <summary>Builds the world after a step.</summary>
    /// <returns>Valid until the next call.</returns>
    public ReadOnlySpan<int> Build(int step)
    {
        ref var entry = ref _entries[step];
        var changes = _changes.AsSpan(entry.First, entry.Last - entry.First);
        var most = _length + changes.Length;
        if (_scratch.Length < most)
        {
            _scratch = new int[most * 2];
        }

        _world.AsSpan(0, _length).CopyTo(_scratch);
        var length = _length;
        var removed = 0;
        foreach (ref var change in changes)
        {
            switch (change.Kind)
            {
                case ChangeKind.Write:
                    _scratch[change.Slot] = change.Value;
                    break;
                case ChangeKind.Remove: // A step removes before it puts, in ascending order.
                    var index = change.Slot - removed++;
                    Array.Copy(_scratch, index + 1, _scratch, index, length - index - 1);
                    length--;
                    break;
                case ChangeKind.PutBehind: // The only change to the tail.
                    Array.Copy(_scratch, change.Slot, _scratch, change.Slot + 1, length - change.Slot);
                    length++;
                    break;
                default:
                    length = Insert(change.Value, length);
                    break;
            }
        }

        return _scratch.AsSpan(0, length);
    }

    /// <summary>The fingerprint of a whole world.</summary>
    public static Fingerprint Of(StateSpace space, ReadOnlySpan<int> world)
    {
        var sum = default(Fingerprint);
        var slots = space.Slots;
        for (var slot = 0; slot < slots; slot++)
        {
            sum += Fingerprint.OfSlot(slot, world[slot]);
        }

        return sum + OfTail(space, world[slots..]);
    }

    private static Fingerprint OfTail(StateSpace space, ReadOnlySpan<int> tail)
    {
        var sum = default(Fingerprint);
        var (hasLines, previousLine, place) = (!tail.IsEmpty && space.Tail == TailKind.Lines, 0L, 0);
        for (var i = 0; i < tail.Length; i++)
        {
            if (hasLines)
            {
                var line = space.LineOf(tail[i]);
                place = i > 0 && line == previousLine ? place + 1 : 0;
                previousLine = line;
            }

            sum += Fingerprint.OfToken(tail[i], place);
        }

        return sum;
    }

    private Fingerprint Slow(int step)
    {
        var slots = _space.Slots;
        var next = Build(step);
        var sum = _fingerprint - OfTail(_space, _world.AsSpan(slots, _length - slots)) + OfTail(_space, next[slots..]);
        for (var slot = 0; slot < slots; slot++)
        {
            if (next[slot] != _world[slot])
            {
                sum = sum - Fingerprint.OfSlot(slot, _world[slot]) + Fingerprint.OfSlot(slot, next[slot]);
            }
        }

        return sum;
    }

    private int Insert(int token, int length)
    {
        var slots = _space.Slots;
        var index = length;
        if (_tail == TailKind.Lines)
        {
            var line = _space.LineOf(token);
            while (index > slots && _space.LineOf(_scratch[index - 1]) > line)
            {
                index--;
            }
        }
        else
        {
            while (index > slots && _scratch[index - 1] > token)
            {
                index--;
            }

            if (_tail == TailKind.Set && index > slots && _scratch[index - 1] == token)
            {
                return length;
            }
        }

        Array.Copy(_scratch, index, _scratch, index + 1, length - index);
        _scratch[index] = token;
        return length + 1;
    }
}
