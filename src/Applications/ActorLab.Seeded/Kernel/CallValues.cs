namespace ActorLab.Seeded;

/// <summary>An argument of a call.</summary>
/// <param name="Name">Its parameter's; empty if that is not known.</param>
/// <param name="Text">Its value, in which secrets are not masked yet. Null for one that says nothing.</param>
/// <param name="NeedsName">Whether the value alone would not say what it is.</param>
public sealed record CallArgument(string Name, string? Text, bool NeedsName = false);

/// <summary>How a call has ended.</summary>
public abstract record CallOutcome
{
    private CallOutcome()
    {
    }

    /// <param name="Value">Null for none, and for one that says nothing.</param>
    public sealed record Returned(string? Value) : CallOutcome;

    public sealed record Failed(string Exception) : CallOutcome;

    /// <summary>Its task never finished.</summary>
    public sealed record Open : CallOutcome;
}

/// <summary>The values of a call, in words.</summary>
public sealed class CallValues(IReadOnlyList<CallArgument> arguments)
{
    public IReadOnlyList<CallArgument> Arguments => arguments;

    /// <summary>What is called, such as a file or a grain; null if the method's name says enough.</summary>
    public string? Target { get; init; }

    /// <summary>Whether it is seen from inside the method that is called.</summary>
    public bool IsEntry { get; init; }

    /// <summary>Whether it is an HTTP request on its way to the network. One call of the user's may make several.</summary>
    public bool IsRequest { get; init; }

    /// <summary>Of a request: whether it repeats an earlier one of the same call.</summary>
    public bool IsRetry { get; init; }

    /// <summary>Whether the code throws away the task that the call returns.</summary>
    public bool IsDropped { get; init; }

    /// <summary>The commands that a Redis client has sent for it, such as <c>GET</c>.</summary>
    public List<string> Commands { get; } = [];

    /// <summary>Whether a statement has reached the lab's PostgreSQL for it.</summary>
    public bool HasSentSql { get; set; }

    /// <summary>It is asked later, because waiting for a task would change the steps. Null until the call has returned.</summary>
    public Func<CallOutcome>? End { get; set; }

    /// <summary>How long the code has waited for it; null if that is not known.</summary>
    public TimeSpan? Took { get; set; }
}
