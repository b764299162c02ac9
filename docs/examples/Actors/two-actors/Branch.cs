using Akka.Actor;

namespace ActorLab.Bank;

/// <summary>Each node calls Open when it starts.</summary>
public sealed class Branch
{
    public static Task<Branch> Open(ActorSystem system)
    {
        system.ActorOf(Props.Create(() => new Ponger()), "ponger");
        system.ActorOf(Props.Create(() => new Pinger()), "pinger");
        return Task.FromResult(new Branch());
    }
}
