namespace ActorLab.Seeded;

public enum ActKind
{
    /// <summary>A client's operation begins. It has no cause.</summary>
    Operation,
    Send,

    /// <summary>A handler begins, or an answer reaches code that has asked. Its cause is the sending.</summary>
    Receive,
    Persist,

    /// <summary>An actor hears that its event is stored, or that it is not.</summary>
    Confirmation,

    /// <summary>The user's code calls a library.</summary>
    Call,

    /// <summary>A call has led to a method of the user's, such as an endpoint or a grain's.</summary>
    Entry,

    /// <summary>Code outside the actors catches an exception, or ends with one.</summary>
    Failure,

    /// <summary>Code outside the actors throws. The code may be a library's, which catches the exception again.</summary>
    Throw,

    /// <summary>An actor starts, recovers, throws or stops.</summary>
    Life,

    /// <summary>The user's code makes a choice for the whole run, such as that of its journal.</summary>
    SetUp,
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

/// <summary>Something that a program has done, with its cause.</summary>
/// <param name="kind">What it is.</param>
/// <param name="text">A message or an event, or else a clause.</param>
public sealed class Act(ActKind kind, string text)
{
    public ActKind Kind => kind;

    /// <summary>Of a confirmation or an event in an actor's life, which have no text: what happened. Of a set-up: its topic.</summary>
    public ActDetail? Detail { get; init; }

    public string Text { get; set; } = text;

    public TimeSpan At { get; } = World.Current.Now;

    public string Node { get; } = World.Current.Process.Name;

    /// <summary>The same on all nodes, such as <c>Basket basket-1</c>. Empty for code outside the actors.</summary>
    public string Actor { get; init; } = "";

    /// <summary>Of code outside the actors: the user's method, such as <c>Hits.Add</c>. Empty if it is not known.</summary>
    public string Method { get; set; } = "";

    /// <summary>Of a call or an entry: its values. The act's text is then the name of what is called.</summary>
    public CallValues? Call { get; init; }

    /// <summary>Null if no code of the user's was running.</summary>
    public SourceLine? Source { get; set; }

    /// <summary>Of a failure or a throw: its exception.</summary>
    public Exception? Thrown { get; set; }

    /// <summary>Of a call in a helper: the line in another file that has called the helper. Otherwise null.</summary>
    public SourceLine? CalledFrom { get; init; }

    /// <summary>Those of <see cref="Source"/> and <see cref="CalledFrom"/> that it has.</summary>
    public IReadOnlyList<SourceLine> Sources => [.. new[] { Source, CalledFrom }.OfType<SourceLine>()];

    /// <summary>Null if it is not known.</summary>
    public Act? Cause { get; init; }

    /// <summary>The operation that has led to it; null if none has.</summary>
    public Act? Operation => kind == ActKind.Operation ? this : field ??= Cause?.Operation;

    /// <summary>The last HTTP request that has led to it; null if none has.</summary>
    public Act? Request => Call is { IsRequest: true } ? this : field ??= Cause?.Request;

    /// <summary>Of a throw: whether its <see cref="Request"/> had no answer yet, so that it is the server's and not the client's.</summary>
    public bool IsWithinRequest { get; init; }

    /// <summary>Of a sending: whom the code has named. Of an event: its journal.</summary>
    public string Target { get; set; } = "";

    /// <summary>Of a sending: whether the code waits for an answer.</summary>
    public bool IsQuestion { get; init; }

    /// <summary>Of a sending: whether it goes to code that has asked.</summary>
    public bool IsAnswer { get; init; }

    /// <summary>Of a sending or an event: where it got stuck, as a clause. Null once it has been handled or confirmed.</summary>
    public Func<string>? Fate { get; set; }

    /// <summary>Of a sending: the node for which it has last left a process. Null if it has stayed in its own.</summary>
    public string? LeftFor { get; set; }

    /// <summary>Of an answer's receipt: the sending of the question.</summary>
    public Act? Question { get; init; }
}

/// <summary>The acts of all processes of a run, in their order. Adding to it takes no step and draws no dice.</summary>
public sealed class ActLog
{
    private const int MaxKept = 200_000;

    private readonly List<Act> _all = [];

    public IReadOnlyList<Act> All => _all;

    /// <summary>The messages that have left for another process, each with what its receiver knows it by.</summary>
    public List<(Act Sending, string Type, string Sender, string Recipient)> InFlight { get; } = [];

    /// <summary>From this time on, the first handler of the user's stops in the debugger. Null for none.</summary>
    public TimeSpan? BreaksAt { get; set; }

    public Act Add(Act act)
    {
        if (_all.Count < MaxKept)
        {
            _all.Add(act);
        }

        return act;
    }
}
