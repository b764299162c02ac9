// Three users repeat a request until it is answered. Type "ask" or "freeze".
#:package Akka
#:property PublishAot=false
using Akka.Actor;

using var system = ActorSystem.Create("demo");
var users = new[] { "ann", "bob", "eve" }.Select(name => system.ActorOf<User>(name)).ToList();
var server = system.ActorOf<Server>("server");
while (Console.ReadLine() is { } line)
{
    if (line == "freeze")
    {
        server.Tell(new Freeze());
    }
    else
    {
        users.ForEach(user => user.Tell(new Click()));
    }
}

record Click;
record Freeze;
record Retry;
record Request;
record Answer;

class User : ReceiveActor, IWithTimers
{
    private int _tries;

    public User()
    {
        Receive<Click>(_ => Send(), _ => _tries == 0);
        Receive<Click>(_ => { }); // A user who is waiting does not ask again.
        Receive<Retry>(_ => Send());
        Receive<Answer>(_ =>
        {
            _tries = 0;
            Timers.CancelAll();
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private void Send()
    {
        _tries++;
        Context.ActorSelection("/user/server").Tell(new Request());
        var pause = TimeSpan.FromSeconds(1);
        Timers.StartSingleTimer("retry", new Retry(), pause);
    }
}

class Server : ReceiveActor
{
    private int _answered;

    public Server()
    {
        Receive<Request>(_ =>
        {
            _answered++;
            Sender.Tell(new Answer());
        });
        ReceiveAsync<Freeze>(_ => Task.Delay(TimeSpan.FromHours(1)));
    }
}
