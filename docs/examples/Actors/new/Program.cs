#:package Akka
#:property PublishAot=false
using Akka.Actor;

using var system = ActorSystem.Create("demo");
var counter = system.ActorOf<Counter>("counter");

for (var amount = 1; ; amount++)
{
    var total = await counter.Ask<int>(new Add(amount));
    Console.WriteLine($"The total is {total}.");
    await Task.Delay(TimeSpan.FromSeconds(1));
}

record Add(int Amount);

class Counter : ReceiveActor
{
    private int _total;

    public Counter() => Receive<Add>(add =>
    {
        _total += add.Amount;
        Sender.Tell(_total);
    });
}
