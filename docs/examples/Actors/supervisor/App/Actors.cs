using Akka.Actor;
using Akka.Event;

namespace Jobs;

public sealed record Job(int Number);

public sealed record GetDone;

/// <summary>Gives its child a job each second, and decides what happens when the child throws.</summary>
public sealed class Supervisor : ReceiveActor, IWithTimers
{
    private int _jobs;

    public Supervisor()
    {
        var worker = Context.ActorOf(Props.Create(() => new Worker()), "worker");
        Receive<Tick>(_ => worker.Tell(new Job(++_jobs)));
        Receive<GetDone>(worker.Forward);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        Timers.StartPeriodicTimer("tick", new Tick(), TimeSpan.FromSeconds(1));

    // Try Resume, which keeps the worker's count, or Stop.
    protected override SupervisorStrategy SupervisorStrategy() =>
        new OneForOneStrategy(_ => Directive.Restart);

    private sealed record Tick;
}

public sealed class Worker : ReceiveActor
{
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private int _done;

    public Worker()
    {
        Receive<Job>(Work);
        Receive<GetDone>(_ => Sender.Tell(_done));
    }

    private void Work(Job job)
    {
        if (job.Number % 5 == 0)
        {
            throw new InvalidOperationException($"Job {job.Number} has failed.");
        }

        _log.Info("Job {0} is done: {1} since I started", job.Number, ++_done);
    }
}
