using System.Collections;
using System.Numerics;

namespace ActorLab.Checking;

/// <summary>
/// The answer to a read of a set, with one bit for each small natural number. A minute of reads can show half a billion elements.
/// </summary>
/// <param name="bits">The numbers.</param>
/// <param name="others">Elements that nobody can have added.</param>
/// <param name="doubled">The first number that was there twice; null if none was.</param>
public sealed class PackedSet(ulong[] bits, Edn[] others, int? doubled) : IEnumerable<Edn>
{
    private readonly ulong[] _bits = bits;

    /// <summary>All numbers are below it.</summary>
    public int Size => _bits.Length * 64;

    public Edn[] Others => others;

    public int? Doubled => doubled;

    /// <summary>For each number below a size, the index of the first set that shows it, or that lacks it; the count if none does.</summary>
    public static int[] FirstThat(bool shows, List<PackedSet> sets, int size)
    {
        var (first, found) = (new int[size], new ulong[size / 64]);
        Array.Fill(first, sets.Count);
        foreach (var (index, set) in sets.Index())
        {
            for (var i = 0; i < found.Length; i++)
            {
                var word = i < set._bits.Length ? set._bits[i] : 0;
                for (var fresh = (shows ? word : ~word) & ~found[i]; fresh != 0; fresh &= fresh - 1)
                {
                    first[(i * 64) + BitOperations.TrailingZeroCount(fresh)] = index;
                    found[i] |= fresh;
                }
            }
        }

        return first;
    }

    /// <summary>In rising order, with the doubled one twice.</summary>
    public IEnumerable<int> Numbers()
    {
        for (var i = 0; i < _bits.Length; i++)
        {
            for (var rest = _bits[i]; rest != 0; rest &= rest - 1)
            {
                var number = (i * 64) + BitOperations.TrailingZeroCount(rest);
                yield return number;
                if (number == doubled)
                {
                    yield return number;
                }
            }
        }
    }

    public IEnumerator<Edn> GetEnumerator() => others.Concat(Numbers().Select(number => new Edn.Whole(number))).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public override string ToString() => PlainValue.Of(this).Brief();
}
