namespace ActorLab.Seeded;

/// <summary>The asynchronous calls that wait for one direction of a socket, oldest first. Each completes in a step of its own.</summary>
/// <param name="socket">Its process takes those steps.</param>
/// <param name="isReady">Whether the oldest call can get further.</param>
public sealed class PendingCalls(SimulatedSocket socket, Func<bool> isReady) : IThreadPoolWorkItem
{
    private readonly List<Func<Action?>> _calls = [];
    private bool _isPosted;

    public bool IsEmpty => _calls.Count == 0;

    /// <param name="call">Makes an attempt. Returns what completes the call, or null if it must go on waiting.</param>
    public void Add(Func<Action?> call) => _calls.Add(call);

    /// <returns>False if it has completed already.</returns>
    public bool Remove(Func<Action?> call) => _calls.Remove(call);

    public void Wake()
    {
        if (!_isPosted && !IsEmpty && isReady())
        {
            _isPosted = true;
            World.Current.Post(socket.Owner, this);
        }
    }

    public void Execute()
    {
        _isPosted = false;
        if (_calls is [var oldest, ..] && oldest() is { } complete)
        {
            _calls.RemoveAt(0);
            Wake();
            complete();
        }
    }
}
