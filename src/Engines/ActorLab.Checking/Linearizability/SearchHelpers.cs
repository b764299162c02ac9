namespace ActorLab.Checking;

/// <summary>The judgement of one object, how many configurations its search entered, and how many answers it judged and ignored.</summary>
internal sealed record SearchResult(ObjectJudgement Judgement, int Configurations, int Judged, int Ignored);

/// <summary>
/// Threads that search objects from the last one backwards, while the caller goes forwards. They hand over linearizable objects only.
/// The caller meets every violation, limit and exception by itself and in order, so the threads only change how far it gets in time.
/// </summary>
internal sealed class SearchHelpers : IDisposable
{
    private const int MaxHelpers = 7;

    /// <summary>A search that needs more is left to the caller, so that helpers add little to the memory limit.</summary>
    private const long MaxBytes = 16 << 20;

    private readonly SearchResult?[] _results;
    private readonly List<Thread> _threads = [];
    private readonly CancellationTokenSource _stop;
    private volatile int _front;
    private int _back;

    public SearchHelpers(int objects, LinearizabilityOptions options, Func<int, SearchLimits, SearchResult> search)
    {
        (_results, _back) = (new SearchResult?[objects], objects);
        _stop = CancellationTokenSource.CreateLinkedTokenSource(options.Cancellation);
        for (var i = 1; i < Math.Min(options.Threads, objects) && i <= MaxHelpers; i++)
        {
            var limits = new SearchLimits(options.TimeLimit, Math.Min(options.MemoryBytes, MaxBytes), _stop.Token);
            _threads.Add(new Thread(() => Help(search, limits)) { IsBackground = true, Name = $"judge {i}" });
            _threads[^1].Start();
        }
    }

    /// <summary>The result for the caller's next object; null if the caller has to search it.</summary>
    public SearchResult? Take(int index)
    {
        _front = index;
        return Volatile.Read(ref _results[index]);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _threads.ForEach(thread => thread.Join());
        _stop.Dispose();
    }

    private void Help(Func<int, SearchLimits, SearchResult> search, SearchLimits limits)
    {
        try
        {
            while (!_stop.IsCancellationRequested && Interlocked.Decrement(ref _back) is var index && index > _front)
            {
                if (search(index, limits) is { Judgement.Verdict: VerdictKind.Holds } result)
                {
                    Volatile.Write(ref _results[index], result);
                }
            }
        }
        catch (Exception)
        {
            // The caller gets the same exception if it comes as far as this object.
        }
    }
}
