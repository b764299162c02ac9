using ActorLab.Agent;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;

namespace ActorLab.BrowserCluster;

/// <summary>Akka's timers in virtual time. As with Akka's own scheduler, one is never early, and at most one tick late.</summary>
public sealed class LoopScheduler(Config config, ILoggingAdapter log) : SchedulerBase(config, log), IDisposable
{
    private readonly EventLoop _loop = EventLoop.Current;
    private readonly TimeSpan _startedAt = EventLoop.Current.Now;
    private readonly long _tick = Math.Max(config.GetTimeSpan("akka.scheduler.tick-duration").Ticks, TimeSpan.TicksPerMillisecond);
    private bool _isStopped;

    /// <summary>The one that runs its actor system.</summary>
    public LoopProcess Process { get; } = EventLoop.Current.Process;

    public override TimeSpan MonotonicClock => _loop.Now;

    public override TimeSpan HighResMonotonicClock => _loop.Now;

    protected override DateTimeOffset TimeNow => DateTimeOffset.UtcNow;

    public void Dispose() => _isStopped = true;

    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        InternalScheduleTellRepeatedly(delay, TimeSpan.Zero, receiver, message, sender, cancelable);

    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        Arm(initialDelay, new Scheduled(this, () => Tell(receiver, message, sender), interval, cancelable)
        {
            Message = new ScheduledMessage(receiver, message),
        });

    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable cancelable) =>
        InternalScheduleOnce(delay, action.Run, cancelable);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable cancelable) =>
        InternalScheduleRepeatedly(initialDelay, interval, action.Run, cancelable);

    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable cancelable) =>
        Arm(delay, new Scheduled(this, action, TimeSpan.Zero, cancelable));

    protected override void InternalScheduleRepeatedly(TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable cancelable) =>
        Arm(initialDelay, new Scheduled(this, action, interval, cancelable));

    private void Tell(ICanTell receiver, object message, IActorRef sender)
    {
        _loop.Recorded.IsInTimer = true;
        try
        {
            receiver.Tell(message, sender);
        }
        finally
        {
            _loop.Recorded.IsInTimer = false;
        }
    }

    private void Arm(TimeSpan delay, Scheduled scheduled)
    {
        var pastTick = (_loop.Now - _startedAt + delay).Ticks % _tick;
        _loop.After(delay + new TimeSpan(_tick - pastTick), Process, scheduled);
    }

    private sealed class Scheduled(LoopScheduler scheduler, Action action, TimeSpan interval, ICancelable? cancelable) : Alarm
    {
        public ScheduledMessage? Message { get; init; }

        public override bool IsOff => scheduler._isStopped || cancelable is { IsCancellationRequested: true };

        public override bool Repeats => interval > TimeSpan.Zero;

        public override object Purpose => (object?)Message ?? action;

        public override void Execute()
        {
            if (IsOff)
            {
                return;
            }

            if (Repeats)
            {
                scheduler._loop.Recorded.Cause = 0; // What has started it is no cause of each tick.
                scheduler.Arm(interval, this);
            }

            try
            {
                action();
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                scheduler.Log.Error(error, "A scheduled task threw.");
            }
        }
    }
}
