namespace ActorLab.BrowserPrograms;

/// <summary>The standard input of one process: the lines that the reader has typed, and the code that waits for one.</summary>
internal sealed class ProgramInput
{
    private readonly Queue<string> _typed = new();
    private readonly Queue<TaskCompletionSource<string?>> _waiting = new();

    public bool HasLine => _typed.Count > 0;

    public bool IsAwaited => _waiting.Count > 0;

    /// <summary>A line that was typed before the program asked for it; null if there is none.</summary>
    public string? Ahead => _typed.TryPeek(out var line) ? line : null;

    public Task<string?> NextLine()
    {
        if (_typed.TryDequeue(out var line))
        {
            return Task.FromResult<string?>(line);
        }

        var next = new TaskCompletionSource<string?>();
        _waiting.Enqueue(next);
        return next.Task;
    }

    /// <summary>The process must call this, because the code that waits goes on at once.</summary>
    public void Add(string line)
    {
        if (_waiting.TryDequeue(out var next))
        {
            next.SetResult(line);
        }
        else
        {
            _typed.Enqueue(line);
        }
    }
}
