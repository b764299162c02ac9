using System.Reflection;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>A timer of any code in the process.</summary>
/// <param name="Work">One of .NET's timers, a delegate, or a <see cref="ScheduledMessage"/>.</param>
/// <param name="DueIn">The time until it fires.</param>
/// <param name="Repeats">Whether it sets itself again.</param>
public sealed record SetTimer(object Work, TimeSpan DueIn, bool Repeats);

/// <summary>What Akka's scheduler will send.</summary>
public sealed record ScheduledMessage(ICanTell Receiver, object Message);

/// <summary>
/// Finds the timers that the program's own code waits for: those of Akka's scheduler, <c>Task.Delay</c>, and .NET's timer classes. It only
/// reads, so it adds no step to a simulation.
/// </summary>
internal sealed class ProgramTimers(NodeAgent node)
{
    private const BindingFlags OwnField = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>Enough for a delay inside a library that the program awaits, such as one that retries.</summary>
    private const int MaxLinks = 8;

    /// <summary>The private fields of .NET that lead from a timer, through tasks and continuations, to the code that it wakes.</summary>
    private static readonly string[] Links =
        ["_timerCallback", "_state", "StateMachine", "m_action", "m_task", "m_continuationObject", "_mrvtsc", "_continuationState"];

    /// <summary>The timers that .NET keeps in a real process.</summary>
    public static IEnumerable<SetTimer> OfDotNet()
    {
        var queues = Type.GetType("System.Threading.TimerQueue")?.GetProperty("Instances")?.GetValue(null) as object[] ?? [];
        var firsts = queues.SelectMany(queue => new[] { Field(queue, "_shortTimers"), Field(queue, "_longTimers") });
        foreach (var timer in firsts.SelectMany(first => Chain(first, timer => Field(timer, "_next"))))
        {
            if ((Field(timer, "_startTicks"), Field(timer, "_dueTime"), Field(timer, "_period")) is (long start, uint due, uint period))
            {
                var dueIn = TimeSpan.FromMilliseconds(start + due - Environment.TickCount64);
                yield return new SetTimer(timer, dueIn, Repeats: period != uint.MaxValue);
            }
        }
    }

    /// <summary>For each owner, its last timer of each minute within this time, and its first one beyond.</summary>
    public List<PendingTimer> Summarize(TimeSpan within) =>
    [
        .. from timer in Pending()
           let isNear = timer.DueIn <= within
           group timer by (timer.Owner, timer.Recurs, IsNear: isNear, Minute: isNear ? (int)timer.DueIn.TotalMinutes : 0) into alike
           orderby alike.Key.Owner, alike.Key.Recurs, alike.Key.IsNear, alike.Key.Minute
           select alike.Key.IsNear ? alike.MaxBy(timer => timer.DueIn)! : alike.MinBy(timer => timer.DueIn)!,
    ];

    private static IEnumerable<SetTimer> OfAkka(IScheduler? scheduler)
    {
        if (Inspected.Wheel.Peek(scheduler) is not object[] wheel || Inspected.WheelStart.Peek(scheduler) is not long start)
        {
            yield break;
        }

        var now = scheduler!.HighResMonotonicClock.Ticks - start;
        foreach (var entry in wheel.SelectMany(bucket => Chain(Inspected.FirstTimer.Peek(bucket), one => Inspected.NextTimer.Peek(one))))
        {
            var action = Inspected.TimerAction.Peek(entry);
            var work = Inspected.TimerReceiver.Peek(action) is ICanTell receiver
                ? new ScheduledMessage(receiver, Inspected.TimerMessage.Peek(action)!)
                : Inspected.RunnableAction.Peek(action) ?? action;
            if (work is not null && Inspected.TimerIsCancelled.Peek(entry) is false && Inspected.TimerDeadline.Peek(entry) is long deadline)
            {
                yield return new SetTimer(work, TimeSpan.FromTicks(deadline - now), Inspected.TimerRepeats.Peek(entry) is true);
            }
        }
    }

    /// <summary>Walks a linked list that another thread may be changing, and so stops at an item that it has seen.</summary>
    private static IEnumerable<object> Chain(object? first, Func<object, object?> next)
    {
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        for (var item = first; item is not null && seen.Add(item); item = next(item))
        {
            yield return item;
        }
    }

    private static object? Field(object owner, string name)
    {
        for (var type = owner.GetType(); type is not null; type = type.BaseType)
        {
            if (type.GetField(name, OwnField) is { } field)
            {
                return field.GetValue(owner);
            }
        }

        return null;
    }

    /// <summary>The compiler puts lambdas and asynchronous methods into nested types.</summary>
    private static string NameOf(Type type) => type is { Name: ['<', ..], DeclaringType: { } outer } ? NameOf(outer) : type.Name;

    private IEnumerable<PendingTimer> Pending()
    {
        foreach (var timer in OfAkka((node.System ?? node.LocalSystem)?.Scheduler).Concat(node.HostTimers()))
        {
            if (OwnerOf(timer.Work, MaxLinks) is { } owner)
            {
                var recurs = timer.Repeats || (timer.Work is ScheduledMessage { Message: var message } && IsReceiveTimeout(message));
                yield return new PendingTimer(NameOf(owner), timer.DueIn, recurs);
            }
        }

        static bool IsReceiveTimeout(object message) => WrappedMessage.Unwrap(message) is ReceiveTimeout;
    }

    /// <returns>The program's type that this work leads to; null if it leads to none.</returns>
    private static Type? OwnerOf(object? work, int links) => work switch
    {
        null => null,
        ScheduledMessage(var receiver, var message) =>
            IfOfProgram(ActorTree.InstanceOf(receiver as IActorRef)?.GetType()) ?? IfOfProgram(UserMessages.Within(message)?.GetType()),
        Delegate code => IfOfProgram(code.Method.DeclaringType) ?? OwnerOf(code.Target as Task, links),
        _ when links == 0 || work.GetType().Assembly != typeof(Task).Assembly => IfOfProgram(work.GetType()),
        _ => Links.Select(link => OwnerOf(Field(work, link), links - 1)).FirstOrDefault(owner => owner is not null),
    };

    private static Type? IfOfProgram(Type? type) => type is not null && CurrentProcess.IsOfProgram(type.Assembly) ? type : null;
}
