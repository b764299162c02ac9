namespace ActorLab.Playground;

/// <summary>Collects the lines of handlers as they run. Only assemblies that <c>LineMarks</c> has rewritten report them.</summary>
public static class RanLines
{
    /// <summary>A handler that loops for ever must not fill the memory through us.</summary>
    private const int MaxLines = 400;

    [ThreadStatic]
    private static List<SourceLine>? _lines;

    public static void Ran(string file, int line)
    {
        if (_lines is { Count: < MaxLines })
        {
            _lines.Add(new SourceLine(file, line));
        }
    }

    /// <summary>The lines that ran during an action, in order.</summary>
    public static IReadOnlyList<SourceLine> During(Action action)
    {
        var lines = _lines = [];
        try
        {
            action();
            return lines;
        }
        finally
        {
            _lines = null;
        }
    }
}
