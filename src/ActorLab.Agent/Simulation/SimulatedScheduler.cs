using ActorLab.Seeded;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Akka's timers in virtual time. As on its own wheel, a timer fires at the first tick after it is due.</summary>
internal sealed class SimulatedScheduler(Config config, ILoggingAdapter log) : SchedulerBase(config, log), IDisposable
{
    private readonly World _world = World.Current;
    private readonly SimulatedProcess _process = World.Current.Process;
    private readonly TimeSpan _tick = config.GetTimeSpan("akka.scheduler.tick-duration");
    private readonly TimeSpan _began = World.Current.Now - TimeSpan.FromMicroseconds(Random.Shared.Next(1_000_000));
    private bool _isStopped;

    public override TimeSpan MonotonicClock => _world.Now;

    public override TimeSpan HighResMonotonicClock => _world.Now;

    protected override DateTimeOffset TimeNow => DateTimeOffset.Now;

    public void Dispose() => _isStopped = true;

    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        Start(delay, default, () => receiver.Tell(message, sender), cancelable);

    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        Start(initialDelay, interval, () => receiver.Tell(message, sender), cancelable);

    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable cancelable) =>
        Start(delay, default, action, cancelable);

    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable cancelable) =>
        Start(delay, default, action.Run, cancelable);

    protected override void InternalScheduleRepeatedly(TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable cancelable) =>
        Start(initialDelay, interval, action, cancelable);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable cancelable) =>
        Start(initialDelay, interval, action.Run, cancelable);

    private void Start(TimeSpan delay, TimeSpan interval, Action action, ICancelable? cancelable) =>
        Arm(delay, new Timer(this, interval, action, cancelable));

    private void Arm(TimeSpan delay, Timer timer) =>
        _world.After(delay + _tick - new TimeSpan((_world.Now + delay - _began).Ticks % _tick.Ticks), _process, timer);

    private sealed class Timer(SimulatedScheduler owner, TimeSpan interval, Action action, ICancelable? cancelable) : Alarm
    {
        public override bool IsOff => owner._isStopped || cancelable is { IsCancellationRequested: true };

        /// <summary>Akka's own scheduler also logs what an action throws, and goes on.</summary>
        public override void Execute()
        {
            if (IsOff)
            {
                return;
            }

            if (interval > TimeSpan.Zero)
            {
                owner.Arm(interval, this);
            }

            try
            {
                action();
            }
            catch (Exception e) when (e is not ProcessEnded)
            {
                owner.Log.Error(e, "Error while executing a scheduled task");
            }
        }
    }
}
