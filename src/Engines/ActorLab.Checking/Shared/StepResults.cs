using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace ActorLab.Checking.Kernel;

/// <summary>The distinct results of steps. A result is all the ways in which a step may end. One writer, or any number of readers.</summary>
/// <remarks>
/// Results are also packed into one array, so that taking a step touches one or two cache lines. A result's number is its index there.
/// It starts with the count of its outcomes. Each has a <see cref="Header"/>, its unread slots, and its writes as (slot, value) pairs.
/// </remarks>
internal sealed class StepResults
{
    private readonly List<int> _cells = [];
    private readonly Dictionary<int, SharedOutcome[]> _outcomes = [];
    private readonly Dictionary<SharedOutcome[], int> _numbers = new(EqualityComparer<SharedOutcome[]>.Create(
        (one, other) => one.AsSpan().SequenceEqual(other), outcomes => outcomes.Aggregate(0, HashCode.Combine)));

    private long _outcomeBytes;

    public long Bytes => _outcomeBytes + ((long)_cells.Capacity * sizeof(int));

    private static int HeaderCells => Unsafe.SizeOf<Header>() / sizeof(int);

    public SharedOutcome[] this[int result] => _outcomes[result];

    /// <summary>The number of a result, which equal results share.</summary>
    public int Add(SharedOutcome[] outcomes)
    {
        if (_numbers.TryGetValue(outcomes, out var result))
        {
            return result;
        }

        _numbers[outcomes] = result = _cells.Count;
        _outcomes[result] = outcomes;
        _cells.Add(outcomes.Length);
        foreach (var outcome in outcomes)
        {
            _outcomeBytes += outcome.Bytes;
            _cells.AddRange(MemoryMarshal.Cast<Header, int>([new(outcome.Shift, outcome.Label, outcome.Error, outcome.Unread.Length, 2 * outcome.Writes.Length)]));
            _cells.AddRange(outcome.Unread);
            foreach (var (slot, value) in outcome.Writes)
            {
                _cells.AddRange(slot, value);
            }
        }

        return result;
    }

    /// <summary>Asks the processor to fetch a result. A stale address is harmless, so nothing is pinned.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public unsafe void Prefetch(int result)
    {
        if (Sse.IsSupported)
        {
            Sse.Prefetch0(Unsafe.AsPointer(ref CollectionsMarshal.AsSpan(_cells)[result]));
        }
    }

    /// <summary>Adds the outcomes of these results to the steps out of a world.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)] // In a larger method, the JIT compiler stops inlining what this one calls.
    public void Take(ReadOnlySpan<int> results, ReadOnlySpan<int> world, Successors into)
    {
        ReadOnlySpan<int> cells = CollectionsMarshal.AsSpan(_cells);
        foreach (var result in results)
        {
            for (int left = cells[result], at = result + 1; left > 0; left--)
            {
                ref readonly var header = ref MemoryMarshal.Cast<int, Header>(cells.Slice(at, HeaderCells))[0];
                var shift = header.Shift;
                foreach (var slot in cells.Slice(at + HeaderCells, header.UnreadCells))
                {
                    shift -= Fingerprint.OfSlot(slot, world[slot]);
                }

                at += HeaderCells + header.UnreadCells;
                into.AddStep(header.Label, header.Error, cells.Slice(at, header.WriteCells), shift, hasFailed: header.Error >= 0);
                at += header.WriteCells;
            }
        }
    }

    private readonly record struct Header(Fingerprint Shift, int Label, int Error, int UnreadCells, int WriteCells);
}
