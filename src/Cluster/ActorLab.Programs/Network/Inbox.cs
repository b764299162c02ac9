using ActorLab.Cluster;

namespace ActorLab.Programs;

/// <summary>The messages for one node or service, in the order of their due times. One thread takes them.</summary>
public sealed class Inbox
{
    private readonly PriorityQueue<Parcel, (long Due, long Place)> _waiting = new();
    private long _places;
    private long _bytes;
    private bool _isClosed;

    public long Bytes => Interlocked.Read(ref _bytes);

    /// <returns>False if its owner is down.</returns>
    public bool Put(Parcel parcel)
    {
        lock (_waiting)
        {
            if (_isClosed)
            {
                return false;
            }

            var isNext = !_waiting.TryPeek(out _, out var first) || parcel.Due < first.Due;
            _waiting.Enqueue(parcel, (parcel.Due, _places++));
            _bytes += parcel.Message.Weight;
            if (isNext)
            {
                Monitor.Pulse(_waiting);
            }

            return true;
        }
    }

    /// <returns>Null if none is due.</returns>
    public Parcel? TakeDue()
    {
        lock (_waiting)
        {
            if (!_waiting.TryPeek(out var parcel, out _) || parcel.Due > TraceRing.Now)
            {
                return null;
            }

            _bytes -= _waiting.Dequeue().Message.Weight;
            return parcel;
        }
    }

    /// <summary>Blocks until a message is due.</summary>
    /// <returns>False once it is closed.</returns>
    public bool Wait()
    {
        lock (_waiting)
        {
            while (!_isClosed)
            {
                var micros = _waiting.TryPeek(out var parcel, out _) ? parcel.Due - TraceRing.Now : long.MaxValue;
                if (micros <= 0)
                {
                    return true;
                }

                Monitor.Wait(_waiting, (int)Math.Min(int.MaxValue, ((micros - 1) / 1000) + 1));
            }

            return false;
        }
    }

    /// <returns>What was still waiting.</returns>
    public List<Message> Close()
    {
        lock (_waiting)
        {
            List<Message> left = [.. _waiting.UnorderedItems.Select(item => item.Element.Message)];
            (_isClosed, _bytes) = (true, 0);
            _waiting.Clear();
            _waiting.TrimExcess();
            Monitor.Pulse(_waiting);
            return left;
        }
    }
}

/// <param name="Message">What waits.</param>
/// <param name="Due">In microseconds since the Unix epoch.</param>
/// <param name="WasHeld">Somebody held it, and has let it go.</param>
public readonly record struct Parcel(Message Message, long Due, bool WasHeld = false);
