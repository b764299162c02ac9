// A producer hands a slow worker only as many jobs as it has credits. Each line of input makes four jobs.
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
record Credit;

class Producer : ReceiveActor
{
    private int _credits = 3;
    private int _refused;

    public Producer()
    {
        Receive<Job>(job =>
        {
            if (_credits == 0)
            {
                _refused++;
                return;
            }

            _credits--;
            Context.ActorSelection("/user/worker").Tell(job);
        });
        Receive<Credit>(_ => _credits++);
    }
}

class Worker : ReceiveActor
{
    private int _done;

    public Worker() => ReceiveAsync<Job>(async _ =>
    {
        await Task.Delay(TimeSpan.FromSeconds(2));
        _done++;
        Sender.Tell(new Credit());
    });
}
