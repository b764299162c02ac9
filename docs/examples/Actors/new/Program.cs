#:package Akka
#:property PublishAot=false
using Akka.Actor;

using var system = ActorSystem.Create("demo");
var counter = system.ActorOf(Props.Create(() => new Counter()), "counter");

for (var amount = 1; ; amount++)
{
    var total = await counter.Ask<int>(new Add(amount), TimeSpan.FromSeconds(3));
    Console.WriteLine($"Added {amount}, which makes {total}.");
    await Task.Delay(TimeSpan.FromSeconds(1));
}

record Add(int Amount);

class Counter : ReceiveActor
{
    private int _total;

    public Counter() => Receive<Add>(add => Sender.Tell(_total += add.Amount));
}
