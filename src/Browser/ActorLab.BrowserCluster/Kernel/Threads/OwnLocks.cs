using System.Runtime.CompilerServices;
using ActorLab.Playground;
using Akka.Actor.Internal;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The locks of a reader's code, which the compiler makes call this class in the place of <see cref="Monitor"/> and <see cref="Lock"/>.
/// Those would let everybody in, because all code runs on one real thread. Here a lock belongs to a <see cref="VirtualThread"/>.
/// </summary>
public static class OwnLocks
{
    /// <summary>By process, because processes here share such objects as strings and types.</summary>
    private static readonly ConditionalWeakTable<object, Dictionary<object, Held>> ByProcess = [];

    private static readonly ConditionalWeakTable<VirtualThread, Stack<object>> Scopes = [];

    private static VirtualThread Thread => EventLoop.Current.Thread;

    private static Dictionary<object, Held> Locks =>
        ByProcess.GetValue(Waits.RunningProcess() ?? EventLoop.Current, _ => new(ReferenceEqualityComparer.Instance));

    public static void Enter(object gate) => TryEnter(gate, Timeout.Infinite);

    public static void Enter(object gate, ref bool isTaken) => isTaken = TryEnter(gate, Timeout.Infinite);

    public static bool TryEnter(object gate) => TryEnter(gate, 0);

    public static void TryEnter(object gate, ref bool isTaken) => isTaken = TryEnter(gate, 0);

    public static bool TryEnter(object gate, TimeSpan timeout) => TryEnter(gate, (int)timeout.TotalMilliseconds);

    public static void TryEnter(object gate, TimeSpan timeout, ref bool isTaken) => isTaken = TryEnter(gate, timeout);

    public static void TryEnter(object gate, int millis, ref bool isTaken) => isTaken = TryEnter(gate, millis);

    public static bool TryEnter(object gate, int millis)
    {
        if (Request(gate, isForGood: millis == Timeout.Infinite) is not { } waiter || waiter.Turn.Task.Wait(millis))
        {
            return true;
        }

        Locks[gate].Waiters.Remove(waiter);
        return false;
    }

    public static void Exit(object gate)
    {
        RequireEntered(gate);
        var held = Locks[gate];
        if (--held.Depth > 0)
        {
            return;
        }

        if (held.Waiters is [var next, ..])
        {
            Locks[gate] = new Held(next.Thread, held.Waiters[1..]);
            next.Turn.SetResult();
        }
        else
        {
            Locks.Remove(gate);
        }
    }

    public static bool IsEntered(object gate) => Locks.GetValueOrDefault(gate)?.Owner == Thread;

    public static bool IsHeldByCurrentThread(object gate) => IsEntered(gate);

    /// <summary>Nobody waits for it, because <see cref="Monitor.Wait(object)"/> stops the run.</summary>
    public static void Pulse(object gate) => RequireEntered(gate);

    /// <inheritdoc cref="Pulse"/>
    public static void PulseAll(object gate) => RequireEntered(gate);

    public static Lock.Scope EnterScope(object gate)
    {
        Enter(gate);
        Scopes.GetOrCreateValue(Thread).Push(gate);
        return default;
    }

    public static void Dispose(ref Lock.Scope scope) => Exit(Scopes.GetOrCreateValue(Thread).Pop());

    internal static async Task<IDisposable> Take(object gate, bool canYield)
    {
        if (!canYield)
        {
            Enter(gate);
        }
        else if (Request(gate, isForGood: true) is { } waiter)
        {
            await waiter.Turn.Task.ConfigureAwait(false);
        }

        return new Leaving(gate);
    }

    private static void RequireEntered(object gate)
    {
        if (!IsEntered(gate))
        {
            throw new SynchronizationLockException();
        }
    }

    /// <returns>Null if this thread has the lock now.</returns>
    private static Waiter? Request(object gate, bool isForGood)
    {
        ArgumentNullException.ThrowIfNull(gate);
        if (!Locks.TryGetValue(gate, out var held))
        {
            Locks[gate] = new Held(Thread, []);
            return null;
        }

        if (held.Owner == Thread)
        {
            held.Depth++;
            return null;
        }

        var name = InternalCurrentActorCellKeeper.Current?.Self.Path.Name ?? "a thread";
        var waiter = new Waiter(Thread, name, CodeGuard.PlaceInWords, isForGood);
        held.Waiters.Add(waiter);
        ReportIfCircle(waiter);
        return waiter;
    }

    private static void ReportIfCircle(Waiter first)
    {
        var waits = Locks.Values.SelectMany(held => held.Waiters.Select(waiter => (Waiter: waiter, held.Owner)))
            .Where(wait => wait.Waiter.IsForGood).ToDictionary(wait => wait.Waiter.Thread);
        var circle = new List<string>();
        var thread = first.Thread;
        while (waits.TryGetValue(thread, out var wait) && waits.TryGetValue(wait.Owner, out var next) && circle.Count < waits.Count)
        {
            circle.Add($"{wait.Waiter.Name} waits at {wait.Waiter.Place} for a lock that {next.Waiter.Name} has");
            thread = wait.Owner;
            if (thread == first.Thread)
            {
                EventLoop.Current.Deadlocked?.Invoke($"This is a deadlock: {string.Join("; ", circle)}.");
                return;
            }
        }
    }

    private sealed record Held(VirtualThread Owner, List<Waiter> Waiters)
    {
        public int Depth { get; set; } = 1;
    }

    private sealed record Waiter(VirtualThread Thread, string Name, string Place, bool IsForGood)
    {
        public TaskCompletionSource Turn { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private sealed class Leaving(object gate) : IDisposable
    {
        public void Dispose() => Exit(gate);
    }
}
