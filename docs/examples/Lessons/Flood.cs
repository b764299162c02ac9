// A producer hands jobs to a slow worker. Each line of input makes four jobs.
#:package Akka
#:property PublishAot=false
using Akka.Actor;

using var system = ActorSystem.Create("demo");
var producer = system.ActorOf<Producer>("producer");
system.ActorOf<Worker>("worker");
while (Console.ReadLine() is not null)
{
    for (var job = 0; job < 4; job++)
    {
        producer.Tell(new Job());
    }
}

record Job;

class Producer : ReceiveActor
{
    private int _sent;

    public Producer() => Receive<Job>(job =>
    {
        _sent++;
        Context.ActorSelection("/user/worker").Tell(job);
    });
}

class Worker : ReceiveActor
{
    private int _done;

    public Worker() => ReceiveAsync<Job>(async _ =>
    {
        await Task.Delay(TimeSpan.FromSeconds(2));
        _done++;
    });
}
