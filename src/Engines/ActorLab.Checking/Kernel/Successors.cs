using System.Runtime.CompilerServices;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// The steps out of one world: for each its label, its fingerprint, and what it changes. The next world itself is built
/// only when somebody asks for it. Used by one thread, again and again.
/// </summary>
public sealed partial class Successors(StateSpace space)
{
    private readonly StateSpace _space = space;
    private readonly TailKind _tail = space.Tail;
    private readonly List<(int Step, int Property)> _tests = [];
    private int[] _world = new int[64];
    private int _length;
    private Fingerprint _fingerprint;
    private Fingerprint _sum;
    private int _tailChanges;
    private Change[] _changes = new Change[256];
    private int _used;
    private Entry[] _entries = new Entry[64];
    private int[] _moves = new int[64];
    private int _moveCount;
    private int _first;
    private int[] _scratch = new int[64];

    private enum ChangeKind : byte
    {
        Write,
        Remove,
        Put,
        PutBehind,
    }

    /// <summary>How many steps there are.</summary>
    public int Count { get; private set; }

    /// <summary>The steps that fail or change the world, in order.</summary>
    public ReadOnlySpan<int> Moves => _moves.AsSpan(0, _moveCount);

    /// <summary>The steps that test a property: see <see cref="Core.Coverage"/>.</summary>
    public IReadOnlyList<(int Step, int Property)> Tests => _tests;

    /// <summary>The world that the steps lead out of.</summary>
    public ReadOnlySpan<int> World => _world.AsSpan(0, _length);

    /// <summary>Makes ready for the steps out of a world; for starts, out of a world of zeros without tail.</summary>
    public void From(ReadOnlySpan<int> world, Fingerprint fingerprint)
    {
        if (_world.Length < world.Length)
        {
            _world = new int[world.Length * 2];
        }

        world.CopyTo(_world);
        _length = world.Length;
        _fingerprint = fingerprint;
        _used = 0;
        _moveCount = 0;
        _tests.Clear();
        Count = 0;
    }

    /// <summary>Adds a whole step that only writes (slot, value) pairs, and whose effect on the fingerprint the caller knows.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AddStep(int label, int detail, ReadOnlySpan<int> writes, Fingerprint shift, bool hasFailed)
    {
        ref var entry = ref NewEntry(label, detail);
        for (var i = 1; i < writes.Length; i += 2)
        {
            WriteShifted(writes[i - 1], writes[i]);
        }

        entry.Last = _used;
        entry.HasFailed = hasFailed;
        entry.Fingerprint = _fingerprint + shift;
        Close(hasFailed, shift);
    }

    /// <summary>Begins a step.</summary>
    /// <param name="label">The number of its label.</param>
    /// <param name="detail">What the space needs to tell the story of the step.</param>
    public void Begin(int label, int detail)
    {
        _first = _used;
        _sum = _fingerprint;
        _tailChanges = 0;
        NewEntry(label, detail);
    }

    /// <summary>The step tests the property with this index.</summary>
    public void Test(int property) => _tests.Add((Count, property));

    /// <summary>The value of a slot after what the step wrote so far.</summary>
    public int Read(int slot)
    {
        for (var i = _used - 1; i >= _first; i--)
        {
            if (_changes[i].Kind == ChangeKind.Write && _changes[i].Slot == slot)
            {
                return _changes[i].Value;
            }
        }

        return _world[slot];
    }

    /// <summary>The step writes a slot. A later write counts.</summary>
    public void Write(int slot, int value)
    {
        var before = Read(slot);
        if (before != value)
        {
            _sum = _sum - Fingerprint.OfSlot(slot, before) + Fingerprint.OfSlot(slot, value);
            Add(new Change { Kind = ChangeKind.Write, Slot = slot, Value = value });
        }
    }

    /// <summary>The step writes a slot, and the caller accounts for that in <see cref="Shift"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteShifted(int slot, int value) => Add(new Change { Kind = ChangeKind.Write, Slot = slot, Value = value });

    /// <summary>The step takes a token out of the tail.</summary>
    /// <param name="index">Its index in the array of the world, behind the slots.</param>
    public void Remove(int index)
    {
        var token = _world[index];
        _sum -= Fingerprint.OfToken(token);
        _tailChanges++;
        Add(new Change { Kind = ChangeKind.Remove, Slot = index, Value = token });
    }

    /// <summary>The step puts a token into the tail; in lines, at the end of its line.</summary>
    public void Put(int token)
    {
        if (_tail != TailKind.Set || !_world.AsSpan(_space.Slots, _length - _space.Slots).Contains(token))
        {
            _sum += Fingerprint.OfToken(token);
        }

        PutShifted(token);
    }

    /// <summary>The step puts a token into the tail, and the caller accounts for that in <see cref="Shift"/>.</summary>
    public void PutShifted(int token)
    {
        _tailChanges++;
        Add(new Change { Kind = ChangeKind.Put, Value = token });
    }

    /// <summary>The step puts a second copy of a token right behind it.</summary>
    /// <param name="index">Its index in the array of the world.</param>
    public void PutBehind(int index)
    {
        if (_tail == TailKind.Lines)
        {
            Add(new Change { Kind = ChangeKind.PutBehind, Slot = index });
        }
        else
        {
            Put(_world[index]);
        }
    }

    /// <summary>What writes and puts mean for the fingerprint that were not worked out one by one.</summary>
    public void Shift(Fingerprint by) => _sum += by;

    /// <summary>Ends a step.</summary>
    public void End()
    {
        ref var entry = ref _entries[Count];
        entry.Last = _used;

        // In lines a token counts with its place, and a set may lose one and be told it again: that is no sum of changes.
        entry.Fingerprint = _tail == TailKind.Lines || (_tail == TailKind.Set && _tailChanges > 1) ? Slow(Count) : _sum;
        Close(hasFailed: false, entry.Fingerprint - _fingerprint);
    }

    /// <summary>Ends a step that failed: it leads nowhere.</summary>
    public void EndFailed()
    {
        ref var entry = ref _entries[Count];
        entry.Last = _first;
        _used = _first;
        entry.HasFailed = true;
        Close(hasFailed: true, default);
    }

    public int LabelAt(int step) => _entries[step].Label;

    public int DetailAt(int step) => _entries[step].Detail;

    public bool HasFailedAt(int step) => _entries[step].HasFailed;

    /// <summary>Whether a step leaves the world as it is.</summary>
    public bool StaysAt(int step) => !_entries[step].HasFailed && _entries[step].Fingerprint == _fingerprint;

    public Fingerprint FingerprintAt(int step) => _entries[step].Fingerprint;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Add(in Change change)
    {
        if (_used == _changes.Length)
        {
            Array.Resize(ref _changes, _used * 2);
        }

        _changes[_used++] = change;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Entry NewEntry(int label, int detail)
    {
        if (Count == _entries.Length)
        {
            Array.Resize(ref _entries, Count * 2);
            Array.Resize(ref _moves, Count * 2);
        }

        ref var entry = ref _entries[Count];
        entry = new Entry { Label = label, Detail = detail, First = _used };
        return ref entry;
    }

    /// <summary>Has no branch, because the processor cannot predict which steps change the world.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Close(bool hasFailed, Fingerprint shift)
    {
        _moves[_moveCount] = Count++;
        _moveCount += hasFailed | ((shift.High | shift.Low) != 0) ? 1 : 0;
    }

    private struct Change
    {
        public ChangeKind Kind;
        public int Slot;
        public int Value;
    }

    private struct Entry
    {
        public int Label;
        public int Detail;
        public int First;
        public int Last;
        public bool HasFailed;
        public Fingerprint Fingerprint;
    }
}
