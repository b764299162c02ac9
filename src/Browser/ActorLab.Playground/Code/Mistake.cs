using Microsoft.CodeAnalysis;

namespace ActorLab.Playground;

/// <summary>An error or a warning of the compiler. Lines and columns count from 1.</summary>
public sealed record Mistake(string File, int Line, int Column, int EndLine, int EndColumn, string Text)
{
    public bool IsWarning { get; init; }

    /// <summary>Whether the code may be right, and the tab lacks what it needs.</summary>
    public bool IsOfTab { get; init; }

    /// <summary>Such as CS0103 or AK1004. The lab's own sentences have none.</summary>
    public string? Id { get; init; }

    public static Mistake Of(Diagnostic diagnostic)
    {
        var span = diagnostic.Location.GetMappedLineSpan();
        var (start, end) = (span.StartLinePosition, span.EndLinePosition);
        return new Mistake(span.Path ?? "", start.Line + 1, start.Character + 1, end.Line + 1, end.Character + 1, diagnostic.GetMessage())
        {
            IsWarning = diagnostic.Severity != DiagnosticSeverity.Error,
            Id = diagnostic.Id,
        };
    }

    /// <summary>A mistake that concerns a whole line.</summary>
    public static Mistake At(string file, int line, string text) => new(file, line, 1, line, 1_000, text);
}
