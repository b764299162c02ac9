using System.Runtime.CompilerServices;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// The results of a computation over worlds, by the values of the slots that it read, in the order in which it read them: worlds that
/// agree on those have the same result. Results are numbers from 0. One writer, or any number of readers.
/// </summary>
/// <remarks>
/// The whole tree is one array, so a level costs about one cache line. A node is a header and a small hash table of (value, link) pairs.
/// A link is the index of a node, the complement of a result, or 0 for nothing. Cell 0 links to the root.
/// </remarks>
internal sealed class ReadTree
{
    public const int Unknown = -1;

    private const int SlotCell = 0;
    private const int MaskCell = 1;
    private const int CountCell = 2;
    private const int HeaderCells = 3;
    private const int MinPairs = 4;

    private int[] _cells = [0];
    private int _used = 1;

    public long Bytes => (long)_cells.Length * sizeof(int);

    /// <summary>The result in a world, or <see cref="Unknown"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Find(ReadOnlySpan<int> world)
    {
        var cells = _cells;
        var link = cells[0];
        while (link > 0)
        {
            link = cells[PairOf(cells, link, world[cells[link + SlotCell]]) + 1];
        }

        return ~link;
    }

    /// <summary>Records the result in a world that had none.</summary>
    /// <returns>False, with nothing recorded, if an earlier run saw the same values and then read something else: the computation is not deterministic.</returns>
    public bool TryAdd(List<int> reads, ReadOnlySpan<int> world, int result)
    {
        var link = 0;
        foreach (var slot in reads)
        {
            var node = _cells[link] == 0 ? NewNode(slot, MinPairs) : _cells[link];
            if (node < 0 || _cells[node + SlotCell] != slot)
            {
                return false;
            }

            var pair = PairOf(_cells, node, world[slot]);
            if (_cells[pair + 1] == 0)
            {
                node = WithRoom(node);
                pair = Insert(node, world[slot]);
                _cells[link] = node;
            }

            link = pair + 1;
        }

        if (_cells[link] != 0)
        {
            return false;
        }

        _cells[link] = ~result;
        return true;
    }

    public void Clear() => (_cells, _used) = ([0], 1);

    /// <summary>The pair that has a value, or the free one where it belongs. A value is its own hash, so values from 0 up never collide.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int PairOf(int[] cells, int node, int value)
    {
        var mask = cells[node + MaskCell];
        for (var index = value; ; index++)
        {
            var pair = node + HeaderCells + (2 * (index & mask));
            if (cells[pair] == value || cells[pair + 1] == 0)
            {
                return pair;
            }
        }
    }

    private int Insert(int node, int value)
    {
        var pair = PairOf(_cells, node, value);
        _cells[pair] = value;
        _cells[node + CountCell]++;
        return pair;
    }

    /// <summary>The node, or a copy of twice the size if it is three quarters full.</summary>
    private int WithRoom(int node)
    {
        var pairs = _cells[node + MaskCell] + 1;
        if (_cells[node + CountCell] < pairs / 4 * 3)
        {
            return node;
        }

        var larger = NewNode(_cells[node + SlotCell], pairs * 2);
        for (var pair = node + HeaderCells; pair < node + HeaderCells + (2 * pairs); pair += 2)
        {
            if (_cells[pair + 1] != 0)
            {
                _cells[Insert(larger, _cells[pair]) + 1] = _cells[pair + 1];
            }
        }

        return larger;
    }

    private int NewNode(int slot, int pairs)
    {
        var node = _used;
        _used = checked(_used + HeaderCells + (2 * pairs));
        if (_used > _cells.Length)
        {
            Array.Resize(ref _cells, (int)Math.Min(_used * 3L / 2, Array.MaxLength));
        }

        (_cells[node + SlotCell], _cells[node + MaskCell]) = (slot, pairs - 1);
        return node;
    }
}
