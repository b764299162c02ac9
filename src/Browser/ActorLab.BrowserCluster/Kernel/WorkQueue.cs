namespace ActorLab.BrowserCluster;

/// <summary>One step of an <see cref="EventLoop"/>.</summary>
/// <param name="Owner">The process that takes it.</param>
/// <param name="Item">An <see cref="Action"/>, a task or an item of the thread pool.</param>
/// <param name="Cause">Its cause in the record of messages.</param>
internal sealed record Work(LoopProcess Owner, object Item, int Cause);

/// <summary>The work that is ready. It is taken in first-come order, unless a seed or a <see cref="RunVariation"/> gives another.</summary>
internal sealed class WorkQueue
{
    private readonly Queue<Work> _ready = new();
    private readonly Stack<Work> _depthFirst = new();
    private ShuffledWork? _shuffled;

    public bool IsShuffled => _shuffled is not null;

    public void Shuffle(long seed) => _shuffled = new ShuffledWork(seed) { Ready = _shuffled?.Ready ?? [] };

    public void Add(Work work, bool mayShuffle = false)
    {
        if (mayShuffle && _shuffled is not null)
        {
            _shuffled.Ready.Add(work);
        }
        else
        {
            _ready.Enqueue(work);
        }
    }

    /// <returns>Null if no work is ready.</returns>
    public Work? Take(RunVariation? variation)
    {
        if (variation is { IsDepthFirst: true })
        {
            foreach (var made in variation.IsReversed ? _ready : _ready.Reverse())
            {
                _depthFirst.Push(made);
            }

            _ready.Clear();
        }

        return _depthFirst.TryPop(out var work) || _ready.TryDequeue(out work) ? work : _shuffled?.Take();
    }
}
