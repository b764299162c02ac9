using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorLab.Checking.Kernel;

/// <summary>A map from 64-bit keys to numbers from 0: open addressing, one writer, any number of readers between writes.</summary>
internal sealed class LongMap
{
    private Slot[] _slots;

    /// <param name="expected">How many keys fit before the map has to grow.</param>
    public LongMap(int expected = 0) => _slots = new Slot[BitOperations.RoundUpToPowerOf2((uint)Math.Max(32, expected) * 2)];

    public int Count { get; private set; }

    public long Bytes => _slots.LongLength * (sizeof(ulong) + sizeof(int));

    /// <summary>The value of a key; -1 if it has none.</summary>
    public int this[ulong key] => Locate(key).Stored - 1;

    public static ulong Key(int high, int low) => ((ulong)(uint)high << 32) | (uint)low;

    /// <summary>Adds a key that is not there.</summary>
    public void Add(ulong key, int value)
    {
        if (++Count * 2 > _slots.Length)
        {
            Grow();
        }

        Locate(key) = new Slot(key, value + 1);
    }

    public IEnumerable<(ulong Key, int Value)> Entries()
    {
        foreach (var slot in _slots)
        {
            if (slot.Stored != 0)
            {
                yield return (slot.Key, slot.Stored - 1);
            }
        }
    }

    /// <summary>The slot that has a key, or the free one where it belongs.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref Slot Locate(ulong key)
    {
        var slots = _slots;
        for (var index = (int)((key * 0x9e37_79b9_7f4a_7c15) >> 32); ; index++)
        {
            ref var slot = ref slots[index & (slots.Length - 1)];
            if (slot.Key == key || slot.Stored == 0)
            {
                return ref slot;
            }
        }
    }

    private void Grow()
    {
        var old = _slots;
        _slots = new Slot[old.Length * 2];
        foreach (var slot in old)
        {
            if (slot.Stored != 0)
            {
                Locate(slot.Key) = slot;
            }
        }
    }

    /// <summary>A key beside its value plus one, so that a look-up costs one cache miss. A free slot stores 0.</summary>
    [StructLayout(LayoutKind.Sequential, Pack = sizeof(int))]
    private readonly record struct Slot(ulong Key, int Stored);
}
