using Akka.Actor;
using Akka.TestKit.Xunit2;
using Xunit;
using Xunit.Abstractions;

namespace Suite;

[Trait("Kind", "Races")]
public sealed class Races(ITestOutputHelper output) : TestKit(output: output)
{
    [Fact]
    public void A_reply_comes_before_another_actor_ends()
    {
        var echo = Sys.ActorOf<Echo>("echo");
        var other = Watch(Sys.ActorOf<Echo>("other"));
        echo.Tell("hello");
        other.Tell(PoisonPill.Instance);
        ExpectMsg("hello");
        ExpectTerminated(other);
    }

    [Fact]
    public async Task A_reply_comes_within_a_tenth_of_a_second()
    {
        Sys.ActorOf<Echo>("echo").Tell("hello");
        await ExpectMsgAsync("hello", TimeSpan.FromMilliseconds(100));
    }

    [Fact]
    public void Messages_of_one_sender_keep_their_order()
    {
        var relay = Sys.ActorOf(Props.Create<Relay>(Sys.ActorOf<Echo>()));
        relay.Tell(1);
        relay.Tell(2);
        ExpectMsg(1);
        ExpectMsg(2);
        ExpectNoMsg(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public void A_die_never_shows_one() => Assert.NotEqual(1, Random.Shared.Next(1, 7));
}
