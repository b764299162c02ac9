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
    public async Task Sends_a_question_with_a_short_limit() =>
        Assert.Equal("hello", await Sys.ActorOf<Echo>().Ask<string>("hello", TimeSpan.FromMilliseconds(400)));

    [Fact]
    public void A_die_never_shows_one() => Assert.NotEqual(1, Random.Shared.Next(1, 7));
}

[Trait("Kind", "Races")]
public sealed class Threads
{
    [Fact]
    public Task Two_tasks_take_two_locks()
    {
        var (left, right) = (new Lock(), new Lock());
        return Task.WhenAll(Task.Run(() => TakeBoth(left, right)), Task.Run(() => TakeBoth(right, left)));

        static void TakeBoth(Lock first, Lock second)
        {
            using var outer = first.EnterScope();
            using var inner = second.EnterScope();
        }
    }
}
