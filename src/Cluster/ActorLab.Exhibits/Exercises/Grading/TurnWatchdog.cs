using System.Collections.Concurrent;
using ActorLab.Core;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Exhibits;

/// <summary>Notices a handler that does not return. .NET cannot stop its thread, so the grader leaves it behind.</summary>
public sealed class TurnWatchdog(int patience = TurnWatchdog.UsualPatience)
{
    /// <summary>Counted in polls, not seconds: a busy machine or a long garbage collection delays polls and handler alike.</summary>
    private const int UsualPatience = 50;

    /// <summary>A loop that sends or collects must be stopped sooner, before it has taken all memory.</summary>
    private const long MaxBytes = 1L << 30;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<long, (Address Where, object? Cause)> _running = new();
    private long _turns;

    public RoleBinding Around(RoleBinding role) => new Watched(role, this);

    /// <summary>Waits for the work to end.</summary>
    /// <returns>Null if it did; otherwise a sentence that names the handler.</returns>
    public async Task<string?> Await(Task work)
    {
        var oldest = 0L;
        var polls = 0;
        while (await Task.WhenAny(work, Task.Delay(PollInterval)).ConfigureAwait(false) != work)
        {
            var (number, (where, cause)) = _running.OrderBy(turn => turn.Key).FirstOrDefault();
            polls = number != 0 && number == oldest ? polls + 1 : 0;
            oldest = number;
            if (polls >= patience || (polls > patience / 10 && GC.GetTotalMemory(forceFullCollection: false) > MaxBytes))
            {
                var handler = cause switch
                {
                    null => "Boot",
                    Timer timer => $"Expire for the timer {timer.Name}",
                    Invoke invoke => $"Serve for {Canonical.Text(invoke.Command)}",
                    _ => $"Receive for {Canonical.Text(cause)}",
                };
                return $"{where.Node} does not return from {SafeText.Shorten(handler, 200)}: look there for a loop that never ends.";
            }
        }

        return null;
    }

    private Step Watch(Address where, object? cause, Func<Step> turn)
    {
        var number = Interlocked.Increment(ref _turns);
        _running[number] = (where, cause);
        try
        {
            return turn();
        }
        finally
        {
            _running.TryRemove(number, out _);
        }
    }

    private sealed class Watched(RoleBinding role, TurnWatchdog watch) : WrappingBinding(role)
    {
        public override Type RoleType => Loyal.RoleType;

        public override Type StateType => Loyal.StateType;

        public override Step Boot(object disk, TurnContext context) => watch.Watch(context.Self, null, () => Loyal.Boot(disk, context));

        public override Step Receive(object state, Address sender, object message, TurnContext context) =>
            watch.Watch(context.Self, message, () => Loyal.Receive(state, sender, message, context));

        public override Step Expire(object state, Timer timer, TurnContext context) =>
            watch.Watch(context.Self, timer, () => Loyal.Expire(state, timer, context));

        public override object DiskOf(object state) => Loyal.DiskOf(state);
    }
}
