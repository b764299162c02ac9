using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace ActorLab.Checking;

/// <summary>Makes items on a thread of its own while those before them are used.</summary>
internal static class ReadAhead
{
    private const int BatchSize = 256;

    /// <summary>So many batches wait at most. Each garbage collection copies all that wait.</summary>
    private const int MaxWaiting = 4;

    /// <summary>The same items. What making them throws comes after the last one before it.</summary>
    public static IEnumerable<T> Of<T>(IEnumerable<T> items)
    {
        using var batches = new BlockingCollection<List<T>>(MaxWaiting);
        using var stop = new CancellationTokenSource();
        Exception? failure = null;
        var thread = new Thread(() => failure = Make(items, batches, stop.Token)) { IsBackground = true, Name = nameof(ReadAhead) };
        thread.Start();
        try
        {
            foreach (var batch in batches.GetConsumingEnumerable())
            {
                foreach (var item in batch)
                {
                    yield return item;
                }
            }
        }
        finally
        {
            stop.Cancel(); // whoever uses the items may want no more
            thread.Join();
        }

        if (failure is not null)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }

    private static Exception? Make<T>(IEnumerable<T> items, BlockingCollection<List<T>> batches, CancellationToken stop)
    {
        try
        {
            var batch = new List<T>(BatchSize);
            try
            {
                foreach (var item in items)
                {
                    batch.Add(item);
                    if (batch.Count == BatchSize)
                    {
                        (var full, batch) = (batch, new List<T>(BatchSize));
                        batches.Add(full, stop);
                    }
                }
            }
            finally
            {
                batches.Add(batch, stop);
            }

            return null;
        }
        catch (Exception error)
        {
            return error; // Also a lack of memory: on this thread it would end the process.
        }
        finally
        {
            batches.CompleteAdding();
        }
    }
}
