namespace ActorLab.Applications;

/// <summary>The last lines that a process has printed. Safe for any thread.</summary>
internal sealed class LastWords
{
    /// <summary>Enough for an exception with its causes, and a host's lines after it.</summary>
    private const int MaxLines = 150;

    private readonly System.Collections.Concurrent.ConcurrentQueue<string> _lines = [];

    /// <summary>Whether .NET has printed the line as part of a stack trace.</summary>
    public static bool IsOfStack(string line) =>
        line.StartsWith("   at ", StringComparison.Ordinal) || line.TrimStart().StartsWith("--- ", StringComparison.Ordinal);

    public void Add(string line)
    {
        _lines.Enqueue(line);
        if (_lines.Count > MaxLines)
        {
            _lines.TryDequeue(out _);
        }
    }

    public override string ToString() => string.Join('\n', _lines);
}
