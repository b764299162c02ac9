namespace ActorLab.Seeded;

/// <summary>The steps of one mailbox, thread or asynchronous method, or those that such a lane starts in one way.</summary>
/// <param name="name">Unique in its run.</param>
/// <param name="title">What a sentence calls it.</param>
public sealed class Lane(string name, string title)
{
    private Dictionary<string, Lane>? _branches;
    private int _steps;

    public string Title => title;

    public bool IsOfActor { get; init; }

    /// <summary>Of a mailbox: how many messages are in it.</summary>
    public Func<int>? Waiting { get; set; }

    public ulong Hash { get; } = Dice.Fold(name);

    private Lane? Trunk { get; init; }

    public Ticket Issue() => new(this, new StepName(name, _steps++, Round: 0));

    /// <summary>Branches do not branch again, so a timer that arms itself stays in one lane.</summary>
    /// <param name="kind">Tells it from the other branches.</param>
    /// <param name="prefix">Stands before the trunk's title.</param>
    public Lane Branch(string kind, string prefix)
    {
        if (Trunk is not null)
        {
            return Trunk.Branch(kind, prefix);
        }

        _branches ??= [];
        return _branches.GetValueOrDefault(kind)
            ?? (_branches[kind] = new Lane($"{name}>{kind}", prefix + title) { Trunk = this, IsOfActor = IsOfActor });
    }
}

/// <summary>What a <see cref="Trail"/> knows of one piece of work, from when it is queued until its step is over.</summary>
public sealed class Ticket(Lane lane, StepName name)
{
    public Lane Lane => lane;

    public StepName Name => name;

    public int TimesOvertaken { get; set; }

    public Ticket? LastOvertaker { get; set; }

    // The rest is kept only in a run that is told.
    public List<StepName>? Overtakers { get; set; }

    /// <summary>The actor that runs in it, and the message that it handles.</summary>
    public (string Actor, string? Message)? Handles { get; set; }

    /// <summary>The first message that it sends.</summary>
    public Delivery? Sends { get; set; }

    /// <summary>The first line of the user's code that it was seen at.</summary>
    public string? Line { get; set; }

    /// <summary>The line of the user's code at which its thread was stopped before it.</summary>
    public string? ResumesAt { get; set; }

    /// <summary>Names a task or a timer by the line of the user's code that has started it.</summary>
    public string? StartedAt { get; set; }

    /// <summary>Whether it goes on with a step whose thread has lost its turn.</summary>
    public bool IsAfterSwitch { get; set; }

    /// <summary>The step as the subject of a sentence.</summary>
    public override string ToString()
    {
        var line = ResumesAt ?? Line;
        var where = line is null ? "" : $" ({line})";
        var sends = Sends is null ? "" : $" sending {Sends.Message} to {Sends.To}";
        var rest = IsAfterSwitch ? "the rest of " : "";
        return Handles switch
        {
            (var actor, { } message) => $"{rest}{actor} handling {message}{where}",
            (var actor, null) => $"{actor}{(Sends is null ? " handling a system message" : sends)}{where}",
            _ when StartedAt is not null => StartedAt,
            _ when line is null => $"{lane.Title}{sends}",
            _ => $"the code {(ResumesAt is null ? "at" : "that goes on from")} {line}",
        };
    }
}

/// <summary>A message that is put into a mailbox. All parts are words for a sentence.</summary>
/// <param name="Message">Its type, or its value if that is plain.</param>
/// <param name="From">The actor that sends it; null for other code.</param>
/// <param name="To">The actor that gets it.</param>
/// <param name="IsUsers">Whether the receiver is the user's own actor or a probe of the test.</param>
public sealed record Delivery(string Message, string? From, string To, bool IsUsers)
{
    /// <summary>The line of the user's code that sends it; null if a library does.</summary>
    public string? Line { get; init; }
}
