namespace ActorLab.Seeded;

/// <summary>Names a step in a way that stays the same when other steps change their order.</summary>
/// <param name="Lane">Its mailbox, thread or asynchronous method.</param>
/// <param name="Number">How many steps that lane has queued before it.</param>
/// <param name="Round">How often it has been stalled or has lost its turn, and was ready again.</param>
public readonly record struct StepName(string Lane, int Number, int Round);

public enum DepartureKind
{
    /// <summary>Younger work goes first. That takes no time, so it changes only the order.</summary>
    Wait,

    /// <summary>The step is late by some time, in which timers fire.</summary>
    Stall,

    /// <summary>Its thread loses its turn in the middle of the step.</summary>
    Switch,
}

/// <summary>One way in which a run differs from first-come order. A list of them is a whole schedule, and can be shrunk.</summary>
public sealed record Departure(DepartureKind Kind, StepName Step)
{
    /// <summary>Of a wait: the last step that goes first; null to wait until nothing else is ready.</summary>
    public StepName? Until { get; init; }

    /// <summary>Of a stall: how long it is.</summary>
    public TimeSpan Time { get; init; }

    /// <summary>Of a switch: the place in the code, as for <see cref="World.MayPreempt"/>.</summary>
    public int Place { get; init; }

    /// <summary>Of a switch: how often the step has passed that place before.</summary>
    public int Visit { get; init; }
}

/// <summary>The kinds of moment at which a run in first-come order could do something else.</summary>
public enum SchedulingPoint
{
    /// <summary>A step begins that is more than the tick of a timer.</summary>
    Step,

    /// <summary>The same, while another step is ready.</summary>
    Choice,

    /// <summary>A thread has sent a message.</summary>
    Send,

    /// <summary>A thread is about to send a message that a test may be waiting for.</summary>
    Answer,

    /// <summary>A thread is at a lock or an atomic operation.</summary>
    Lock,

    /// <summary>Any step has ended. A stall there holds back all work that is ready, as a starved pool does.</summary>
    Pause,
}

/// <summary>Holds back the work that is due at one scheduling point (Emmi and others, "Delay-Bounded Scheduling", 2011).</summary>
/// <param name="At">The kind of point.</param>
/// <param name="Number">How many of that kind come before it.</param>
/// <param name="Stall">For how long; zero for until nothing else is ready.</param>
public sealed record Delay(SchedulingPoint At, int Number, TimeSpan Stall);

/// <summary>How many scheduling points of one kind a run has had: before the test's own code, up to its end, and in all.</summary>
public sealed record PointCount(int BeforeBody, int AfterBody, int All);

/// <summary>A schedule in first-come order, but for what is listed.</summary>
public sealed record FirstCome(IReadOnlyList<Departure> Departures, IReadOnlyList<Delay> Delays)
{
    public static readonly FirstCome Plain = new([], []);
}
