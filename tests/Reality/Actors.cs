using System.Diagnostics;
using Akka.Actor;

namespace Reality;

/// <summary>Akka's scheduler, dispatchers and transport.</summary>
public static class Actors
{
    private const string Quiet = "akka { loglevel = OFF, stdout-loglevel = OFF }\n";

    public static async Task<string> A_repeating_action_stops_when_it_throws()
    {
        using var system = ActorSystem.Create("s", Quiet);
        var every = TimeSpan.FromMilliseconds(10);
        var (calls, laterTicks) = (0, 0);
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        system.Scheduler.Advanced.ScheduleRepeatedly(every, every, () => ArgumentOutOfRangeException.ThrowIfEqual(++calls, 3));
        system.Scheduler.Advanced.ScheduleRepeatedly(every, every, () => _ = calls >= 3 && ++laterTicks == 5 && done.TrySetResult());
        await done.Task;
        return $"{calls}";
    }

    /// <summary>A scheduler that counted each interval from the last tick would take twice as long, and could never catch up.</summary>
    public static async Task<string> A_repeating_timer_does_not_drift()
    {
        using var system = ActorSystem.Create("s", Quiet + "akka.scheduler.tick-duration = 20ms");
        var every = TimeSpan.FromMilliseconds(25);
        var (watch, calls) = (Stopwatch.StartNew(), 0);
        var onTime = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        system.Scheduler.Advanced.ScheduleRepeatedly(every, every, () =>
        {
            var isOnTime = ++calls >= 10 && watch.Elapsed < 1.4 * calls * every;
            _ = (isOnTime || calls == 1_000) && onTime.TrySetResult(isOnTime);
        });
        return $"{await onTime.Task}";
    }

    public static async Task<string> A_timer_that_is_not_due_runs_at_termination()
    {
        var system = ActorSystem.Create("s", Quiet);
        var ran = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        system.Scheduler.Advanced.ScheduleOnce(TimeSpan.FromHours(1), () => ran.SetResult());
        await system.Terminate();
        return $"{await Task.WhenAny(ran.Task, Task.Delay(TimeSpan.FromSeconds(30))) == ran.Task}";
    }

    public static async Task<string> A_blocking_ask_starves_a_dispatcher_with_one_thread()
    {
        using var system = ActorSystem.Create("s", Quiet + "one { type = ForkJoinDispatcher, dedicated-thread-pool.thread-count = 1 }");
        var echo = system.ActorOf(Props.Create<Echo>().WithDispatcher("one"));
        return $"answered: {await system.ActorOf(Props.Create<Blocker>(echo).WithDispatcher("one")).Ask<bool>("go")}";
    }

    public static async Task<string> Two_systems_talk_over_DotNetty()
    {
        const string remote = Quiet + "akka.actor.provider = remote\nakka.remote.dot-netty.tcp { hostname = \"127.0.0.1\", port = 0 }";
        using var near = ActorSystem.Create("near", remote);
        using var far = ActorSystem.Create("far", remote);
        far.ActorOf<Echo>("echo");
        return await near.ActorSelection($"{((ExtendedActorSystem)far).Provider.DefaultAddress}/user/echo").Ask<string>("hello");
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }

    private sealed class Blocker : ReceiveActor
    {
        public Blocker(IActorRef other) => ReceiveAny(message => Sender.Tell(other.Ask(message).Wait(50)));
    }
}
