namespace ActorLab.BrowserCluster;

/// <summary>
/// Ends a run in which a reader's code would keep the page's only thread. The compiler adds the calls of the public methods. The limits
/// count work and virtual time, so a run ends at the same place in every browser.
/// </summary>
public static class CodeGuard
{
    private const int MaxRoundsInStep = 5_000_000;
    private const int MaxBlockedSeconds = 20;

    private const string WithThreads = "; lab play runs it as it is";
    private const string InsteadOfBlocking = $"use await in an async handler, or PipeTo{WithThreads}";

    /// <summary>The interpreter's stack has a megabyte.</summary>
    private const int MaxStackBytes = 400_000;

    /// <summary>The line and the file of the reader's last statement, with a space between them. A call would cost too much.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2211", Justification = "Compiled code stores it directly.")]
    public static string? Statement;

    private static (string File, int Line) _place = ("", 0);
    private static string? _ending;
    private static TimeSpan _momentEnd;
    private static long _stackStart;
    private static int _rounds;

    /// <summary>Whether the run ends after the present step.</summary>
    public static bool IsStopped => _ending is not null;

    /// <summary>Whether the present step has run any of the reader's code.</summary>
    internal static bool HasRunInStep { get; private set; }

    /// <summary>How many of the reader's methods the present step has entered.</summary>
    internal static int CallsInStep { get; private set; }

    /// <summary>The virtual time at which the reader's code last ran.</summary>
    public static TimeSpan LastRun { get; private set; }

    /// <summary>Where the reader's code was last seen in the present step; null if it has not run.</summary>
    internal static (string File, int Line)? Place => HasRunInStep ? _place : null;

    /// <summary>Such as <c>line 7 of Program.cs</c>.</summary>
    internal static string PlaceInWords => $"line {_place.Line} of {_place.File}";

    /// <summary>Told the place of each <see cref="MayHandle"/>.</summary>
    internal static Action<string, int>? Handling { get; set; }

    public static void Enter(string file, int line)
    {
        MayBlock(file, line);
        CallsInStep++;
        if (Math.Abs(StackPosition() - _stackStart) > MaxStackBytes)
        {
            Halt(_place, "has filled the stack: look for a method that calls itself without end");
        }
    }

    /// <summary>A method begins that could be a handler.</summary>
    public static void MayHandle(string file, int line) => Handling?.Invoke(file, line);

    public static void Repeat(string file, int line)
    {
        if (++_rounds > MaxRoundsInStep || _ending is not null)
        {
            Halt((file, line), $"is still in a loop after {MaxRoundsInStep:N0} rounds, on the page's only thread: pace it with a timer");
        }
    }

    public static void MayBlock(string file, int line)
    {
        _place = (file, line);
        HasRunInStep = true;
    }

    public static void ReadClock(string file, int line)
    {
        EventLoop.Current.IsClockRead = true;
        EventLoop.Current.TakeTime();
    }

    /// <summary>Gets a fact of the machine, such as the number of a thread, which is another in each <see cref="RunVariation"/>.</summary>
    public static int Vary(int fact) => unchecked(fact + (EventLoop.Current.Variation?.Salt ?? 0));

    /// <inheritdoc cref="Vary(int)"/>
    public static long Vary(long fact) => fact + (fact / 8 * (EventLoop.Current.Variation?.Salt ?? 0));

    /// <inheritdoc cref="Vary(int)"/>
    public static string? Vary(string? fact) => EventLoop.Current.Variation is { } variation ? $"other{variation.Salt}" : fact;

    public static void StartThread(string file, int line) =>
        Halt((file, line), $"starts a thread, which a browser cannot do: use a child actor, or Task.Run with PipeTo{WithThreads}");

    public static void BeginMoment(TimeSpan end)
    {
        _momentEnd = end;
        _ending = null;
        _stackStart = StackPosition();
        CallsInStep = 0;
        HasRunInStep = false;
    }

    /// <summary>Akka catches what an actor throws, so the event loop must ask.</summary>
    /// <param name="now">The time.</param>
    /// <param name="blocked">The reader's code that waits while these steps run, if any does.</param>
    internal static void BetweenSteps(TimeSpan now, (string File, int Line)? blocked)
    {
        if (_ending is not null)
        {
            throw new CodeHalted(_ending);
        }

        if (HasRunInStep)
        {
            LastRun = now;
        }

        if (blocked is { } place)
        {
            RequireNotBlockedLong(now, place);
        }

        _rounds = 0;
        CallsInStep = 0;
        HasRunInStep = false;
    }

    internal static void RequireNotBlockedLong(TimeSpan now, (string File, int Line) place)
    {
        if ((now - _momentEnd).TotalSeconds > MaxBlockedSeconds)
        {
            Halt(place, $"has blocked the page's only thread for {MaxBlockedSeconds} s: {InsteadOfBlocking}");
        }
    }

    /// <summary>After a wait, the code that has waited is the one that runs.</summary>
    internal static void GoOnAt((string File, int Line)? blocked, string? statement)
    {
        if (blocked is var (file, line))
        {
            MayBlock(file, line);
            Statement = statement;
        }
    }

    internal static void RefuseToStayBusy() => Halt(
        _place, $"is in a loop of messages or restarts, with no rest in {BusySpans.MaxUnwatched * BusySpans.Units:N0} of them: "
        + "pace it with a timer");

    internal static void RefuseToBlockWhileBusy((string File, int Line) place) => Halt(
        place, $"has blocked the page's only thread for {BusySpans.MaxUnwatched * BusySpans.Units:N0} messages: {InsteadOfBlocking}");

    internal static void RefuseToWaitForThread()
    {
        if (Place is { } place)
        {
            Halt(place, $"blocks until another thread signals, and a browser has none: wait for a message, or await a task{WithThreads}");
        }
    }

    internal static void RefuseToOverlap((string File, int Line) outer, (string File, int Line) inner) => Halt(
        outer, $"should go on while line {inner.Line} of {inner.File} blocks, and the page has one thread for both{WithThreads}");

    /// <inheritdoc cref="Refuse"/>
    internal static void RefuseThreads(string reason) => Refuse(reason + WithThreads);

    /// <param name="reason">What the last line of the reader's code does, as the rest of a sentence.</param>
    public static void Refuse(string reason) => Halt(_place, reason);

    /// <summary>Ends the run after the present step, which goes on.</summary>
    /// <param name="reason">The rest of a sentence after "because".</param>
    public static string Stop(string reason) => _ending ??= $"The run was stopped, because {reason}.";

    private static void Halt((string File, int Line) place, string reason) =>
        throw new CodeHalted(Stop($"line {place.Line} of {place.File} {reason}"));

    private static unsafe long StackPosition()
    {
        byte local = 0;
        return (long)&local;
    }
}

/// <summary>Its message says why <see cref="CodeGuard"/> has ended the run.</summary>
public sealed class CodeHalted(string message) : Exception(message);
