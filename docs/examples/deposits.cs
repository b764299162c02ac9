#:package Akka.TestKit.Xunit2
// lab simulate --app docs/examples/deposits.cs --test Two_deposits_add_up --runs 1000
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Xunit;

public sealed class DepositTests : TestKit
{
    /// <summary>It passes if one teller is done before the other begins. But both may read before either writes.</summary>
    [Fact]
    public void Two_deposits_add_up()
    {
        var account = Sys.ActorOf<Account>("account");
        Sys.ActorOf(Props.Create(() => new Teller(account)), "ann").Tell(new Deposit(10));
        Sys.ActorOf(Props.Create(() => new Teller(account)), "bob").Tell(new Deposit(5));
        ReceiveN(2);

        account.Tell(new Read());
        ExpectMsg(new Balance(15));
    }
}

public sealed class Account : ReceiveActor
{
    private int _cents;

    public Account()
    {
        Receive<Read>(_ => Sender.Tell(new Balance(_cents)));
        Receive<Write>(write => Sender.Tell(new Balance(_cents = write.Cents)));
    }
}

public sealed class Teller : ReceiveActor
{
    public Teller(IActorRef account) => ReceiveAsync<Deposit>(async deposit =>
    {
        var before = await account.Ask<Balance>(new Read());
        Sender.Tell(await account.Ask<Balance>(new Write(before.Cents + deposit.Cents)));
    });
}

public sealed record Deposit(int Cents);

public sealed record Read;

public sealed record Write(int Cents);

public sealed record Balance(int Cents);
