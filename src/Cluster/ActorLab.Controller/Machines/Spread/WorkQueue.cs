using System.Diagnostics;

namespace ActorLab.Controller;

/// <summary>Hands out the items 0 to count - 1 in ranges. A range may be handed out again, but each item counts once.</summary>
/// <param name="count">How many items.</param>
/// <param name="patience">After this long an idle core repeats a range, so that a stalled machine cannot hold up the end.</param>
internal sealed class WorkQueue(int count, TimeSpan patience)
{
    private readonly Lock _lock = new();
    private readonly Stack<(int First, int Count)> _waiting = new(count > 0 ? [(0, count)] : []);
    private readonly Dictionary<(int First, int Count), long> _handedOutAt = [];

    /// <summary>Items that are handed out and neither finished nor given back.</summary>
    public int InFlight
    {
        get
        {
            lock (_lock)
            {
                return _handedOutAt.Keys.Sum(range => range.Count);
            }
        }
    }

    public bool IsDone
    {
        get
        {
            lock (_lock)
            {
                return _waiting.Count == 0 && _handedOutAt.Count == 0;
            }
        }
    }

    /// <returns>Null if there is nothing to do now.</returns>
    public (int First, int Count)? Take(int wanted)
    {
        lock (_lock)
        {
            var range = _waiting.Count > 0 ? Cut(wanted) : _handedOutAt.FirstOrDefault(one => Stopwatch.GetElapsedTime(one.Value) >= patience).Key;
            if (range.Count == 0)
            {
                return null;
            }

            _handedOutAt[range] = Stopwatch.GetTimestamp();
            return range;
        }
    }

    /// <returns>Whether this result counts; false if another one does.</returns>
    public bool Finish((int First, int Count) range)
    {
        lock (_lock)
        {
            return _handedOutAt.Remove(range);
        }
    }

    public void GiveBack((int First, int Count) range)
    {
        lock (_lock)
        {
            if (_handedOutAt.Remove(range))
            {
                _waiting.Push(range);
            }
        }
    }

    /// <summary>Ranges shrink towards the end, so that all machines finish at about the same time.</summary>
    private (int First, int Count) Cut(int wanted)
    {
        var (first, left) = _waiting.Pop();
        var taken = Math.Clamp(left / (2 * (_handedOutAt.Count + 1)), 1, wanted);
        if (taken < left)
        {
            _waiting.Push((first + taken, left - taken));
        }

        return (first, taken);
    }
}
