namespace ActorLab.Seeded;

// What the user's methods do is a list of acts. What actors do is in the agent's record of messages, whose types are not shared between
// a program and the lab. The two are joined through their causes: an act of the kind Message stands for a hop of that record.

public enum ActKind
{
    /// <summary>A client's operation begins. It has no cause.</summary>
    Operation,

    /// <summary>It stands for a hop in a chain of causes, and has nothing else to say.</summary>
    Message,

    /// <summary>The user's code calls a library.</summary>
    Call,

    /// <summary>A call has led to a method of the user's, such as an endpoint or a grain's.</summary>
    Entry,

    /// <summary>Code outside the actors catches an exception, or ends with one.</summary>
    Failure,

    /// <summary>Code outside the actors throws. The code may be a library's, which catches the exception again.</summary>
    Throw,

    /// <summary>A stream fails, or a background service returns after an exception.</summary>
    End,

    /// <summary>The user's code makes a choice for the whole run, such as that of its journal.</summary>
    SetUp,
}

/// <summary>What a program chooses for a whole run.</summary>
public enum SetUpTopic
{
    Seeds,
    Downing,
    Journal,
    Query,
}

/// <summary>A line of the user's code.</summary>
/// <param name="File">Its full path, as it was compiled.</param>
/// <param name="Line">From 1.</param>
public sealed record SourceLine(string File, int Line)
{
    /// <summary>Whether a tool has written it, as with the proxies of Orleans and the messages of gRPC.</summary>
    public bool IsGenerated() =>
        File.EndsWith(".g.cs", StringComparison.Ordinal) || File.Replace('\\', '/').Contains("/obj/", StringComparison.Ordinal);

    public override string ToString() => $"{Caller.FileName(File)}:{Line}";
}

/// <summary>Something that a program's code has done, with its cause.</summary>
/// <param name="kind">What it is.</param>
/// <param name="text">A clause, or the name of what is called.</param>
/// <param name="cause">Null if it is not known.</param>
public sealed class Act(ActKind kind, string text, Act? cause = null)
{
    private readonly Act? _operation = cause?.Operation;
    private readonly Act? _request = cause?.Request;

    public ActKind Kind => kind;

    public string Text { get; set; } = text;

    public Act? Cause { get; } = cause;

    public TimeSpan At { get; } = World.Current.Now;

    /// <summary>How many steps the record of messages had by then.</summary>
    public int Order { get; } = World.Current.Acts?.Steps ?? 0;

    public string Node { get; } = World.Current.Process.Name;

    /// <summary>The same on all nodes, such as <c>Basket basket-1</c>. Empty for code outside the actors.</summary>
    public string Actor { get; init; } = "";

    /// <summary>Of code outside the actors: the user's method, such as <c>Hits.Add</c>. Empty if it is not known.</summary>
    public string Method { get; set; } = "";

    /// <summary>Of a call or an entry: its values.</summary>
    public CallValues? Call { get; init; }

    /// <summary>Of a set-up: what is chosen.</summary>
    public SetUpTopic? Topic { get; init; }

    /// <summary>Null if no code of the user's was running.</summary>
    public SourceLine? Source { get; set; }

    /// <summary>Of a failure or a throw: its exception.</summary>
    public Exception? Thrown { get; set; }

    /// <summary>Of a call in a helper: the line in another file that has called the helper. Otherwise null.</summary>
    public SourceLine? CalledFrom { get; init; }

    /// <summary>Those of <see cref="Source"/> and <see cref="CalledFrom"/> that it has.</summary>
    public IReadOnlyList<SourceLine> Sources => [.. new[] { Source, CalledFrom }.OfType<SourceLine>()];

    /// <summary>The id of the hop that it stands for, or else of the last one that has led to it; 0 if none has.</summary>
    public int Hop { get; init; } = cause?.Hop ?? 0;

    /// <summary>Of a message between nodes: equal for those whose order Akka keeps.</summary>
    public string? Lane { get; init; }

    /// <summary>Of an operation: what its client has sent.</summary>
    public object? Sent { get; init; }

    /// <summary>Of an operation: the first hop of the program's that it has led to; 0 while there is none.</summary>
    public int FirstHop { get; set; }

    /// <summary>The operation that has led to it; null if none has.</summary>
    public Act? Operation => kind == ActKind.Operation ? this : _operation;

    /// <summary>The last HTTP request that has led to it; null if none has.</summary>
    public Act? Request => Call is { IsRequest: true } ? this : _request;

    /// <summary>Of a throw: whether its <see cref="Request"/> had no answer yet, so that it is the server's and not the client's.</summary>
    public bool IsWithinRequest { get; init; }
}
