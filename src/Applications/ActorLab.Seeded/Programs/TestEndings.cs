namespace ActorLab.Seeded;

/// <summary>A failure as a test framework reports it. The exception itself stays in the framework.</summary>
/// <param name="kind">The name of the exception's type; empty if the framework does not say it.</param>
/// <param name="message">Its message.</param>
/// <param name="stack">Its stack trace.</param>
public sealed class TestFailed(string kind, string message, string stack) : Exception(message)
{
    public string Kind => kind;

    public override string StackTrace => stack;

    public override string ToString() => $"{kind}: {Message}\n{stack}".TrimStart(':', ' ');
}

/// <summary>The test's framework has skipped it, for this reason.</summary>
public sealed class TestSkipped(string reason) : Exception(reason);
