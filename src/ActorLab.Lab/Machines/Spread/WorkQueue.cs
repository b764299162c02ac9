namespace ActorLab.Lab;

/// <summary>Hands out the items 0 to count - 1 in ranges. A range that is given back is handed out again, so each item counts once.</summary>
internal sealed class WorkQueue(int count)
{
    private readonly Lock _lock = new();
    private readonly Stack<(int First, int Count)> _waiting = new(count > 0 ? [(0, count)] : []);
    private int _lanes;

    /// <summary>Items that are handed out and neither finished nor given back.</summary>
    public int InFlight { get; private set; }

    public bool IsDone
    {
        get
        {
            lock (_lock)
            {
                return _waiting.Count == 0 && InFlight == 0;
            }
        }
    }

    /// <summary>Ranges shrink towards the end, so that all machines finish at about the same time.</summary>
    /// <returns>Null if nothing is waiting now.</returns>
    public (int First, int Count)? Take(int wanted)
    {
        lock (_lock)
        {
            if (!_waiting.TryPop(out var range))
            {
                return null;
            }

            var taken = Math.Clamp(range.Count / (2 * ++_lanes), 1, wanted);
            if (taken < range.Count)
            {
                _waiting.Push((range.First + taken, range.Count - taken));
            }

            InFlight += taken;
            return (range.First, taken);
        }
    }

    public void Finish((int First, int Count) range)
    {
        lock (_lock)
        {
            (InFlight, _lanes) = (InFlight - range.Count, _lanes - 1);
        }
    }

    public void GiveBack((int First, int Count) range)
    {
        lock (_lock)
        {
            _waiting.Push(range);
            Finish(range);
        }
    }
}
