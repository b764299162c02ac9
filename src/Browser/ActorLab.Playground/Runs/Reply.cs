namespace ActorLab.Playground;

/// <summary>The output of one command. A command that needs simulated time to pass leaves a condition here, and goes on later.</summary>
public sealed class Reply(string id)
{
    private Func<bool>? _isReady;
    private Action? _resume;

    /// <summary>The same in every replay of the run.</summary>
    public string Id => id;

    public List<Output> Outputs { get; } = [];

    /// <summary>What the command waits for, such as <c>n1</c>.</summary>
    public string Awaited { get; private set; } = "";

    public TimeSpan Deadline { get; private set; }

    /// <summary>Why the command failed after it had begun; null if it has not.</summary>
    public Exception? Failure { get; private set; }

    public bool IsWaiting => _resume is not null;

    /// <summary>Calls <paramref name="resume"/> when the condition holds, or at the deadline.</summary>
    public void Await(string awaited, TimeSpan deadline, Func<bool> isReady, Action resume)
    {
        Awaited = awaited;
        Deadline = deadline;
        _isReady = isReady;
        _resume = resume;
    }

    public void Poll(TimeSpan now)
    {
        try
        {
            if (_resume is { } resume && (_isReady!() || now >= Deadline))
            {
                _resume = null;
                resume();
            }
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // A form that cannot print an answer must not stop the run.
            _resume = null;
            Failure = error;
        }
    }
}
