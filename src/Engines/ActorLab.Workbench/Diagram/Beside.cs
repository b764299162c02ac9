using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;

namespace ActorLab.Workbench;

/// <summary>Does something with each item on a thread of its own, in the order in which they come, while whoever makes them goes on.</summary>
/// <remarks>A browser has one thread: there, each item is handled as it is added.</remarks>
internal sealed class Beside<T> : IDisposable
{
    /// <summary>So many items wait at most: then whoever makes them waits too.</summary>
    private const int MaxWaiting = 4_096;

    private readonly BlockingCollection<T> _items = new(MaxWaiting);
    private readonly Action<T> _action;
    private readonly Thread? _thread;
    private Exception? _failure;

    /// <param name="action">Called on that thread alone.</param>
    public Beside(Action<T> action)
    {
        _action = action;
        if (!OperatingSystem.IsBrowser())
        {
            _thread = new Thread(Work) { IsBackground = true, Name = typeof(T).Name };
            _thread.Start();
        }
    }

    public void Add(T item)
    {
        if (_thread is null)
        {
            _action(item);
        }
        else
        {
            _items.Add(item);
        }
    }

    /// <summary>Waits until all is done, and throws what the action threw.</summary>
    public void Finish()
    {
        Dispose();
        if (_failure is not null)
        {
            ExceptionDispatchInfo.Throw(_failure);
        }
    }

    public void Dispose()
    {
        if (!_items.IsAddingCompleted)
        {
            _items.CompleteAdding();
            _thread?.Join();
        }
    }

    private void Work()
    {
        foreach (var item in _items.GetConsumingEnumerable())
        {
            try
            {
                if (_failure is null) // after a failure items are only taken away
                {
                    _action(item);
                }
            }
            catch (Exception error)
            {
                _failure = error;
            }
        }
    }
}
