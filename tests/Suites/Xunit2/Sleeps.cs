using Akka.Actor;
using Akka.TestKit.Xunit2;
using Xunit;

namespace Suite;

/// <summary>
/// Each test hides one sleep or short limit among many messages, where a stall at a random step seldom finds it. Those whose names begin
/// with "Waits" are correct.
/// </summary>
[Trait("Kind", "Sleeps")]
public sealed class Sleeps : TestKit
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(50);

    private readonly TaskCompletionSource _done = new();

    [Fact]
    public Task Delays() => AmidChatter(async () =>
    {
        Finish();
        await Task.Delay(Short);
        Assert.True(_done.Task.IsCompleted);
    });

    [Fact]
    public Task Expects_no_message_after_a_sleep() => AmidChatter(async () =>
    {
        var isListening = false;
        Do(() =>
        {
            if (isListening)
            {
                TestActor.Tell("late");
            }
        });
        Thread.Sleep(Short);
        isListening = true;
        await ExpectNoMsgAsync(Short);
        isListening = false;
    });

    [Fact]
    public Task Has_an_actor_with_a_timer() => AmidChatter(async () =>
    {
        var impatient = Sys.ActorOf(Props.Create(() => new Impatient(Sys.ActorOf<Echo>(null))));
        Assert.Equal("answered", await impatient.Ask<string>(Short));
    });

    [Fact]
    public Task Oversleeps() => AmidChatter(async () =>
    {
        var began = DateTime.UtcNow;
        await Task.Delay(Short);
        Assert.True(DateTime.UtcNow - began < 3 * Short);
    });

    [Fact]
    public Task Sets_a_limit_with_CancelAfter() => AmidChatter(async () =>
    {
        using var limit = new CancellationTokenSource();
        limit.CancelAfter(Short);
        Finish();
        await _done.Task.WaitAsync(limit.Token);
    });

    [Fact]
    public Task Waits_after_a_sleep() => AmidChatter(async () =>
    {
        Finish();
        await Task.Delay(Short);
        await _done.Task;
    });

    [Fact]
    public Task Waits_for_most_of_a_second() => AmidChatter(async () =>
    {
        Finish();
        await Task.Delay(700);
        Assert.True(_done.Task.IsCompleted);
    });

    private void Finish() => Do(_done.SetResult);

    private void Do(Action work) => Sys.ActorOf(Props.Create(() => new Doer())).Tell(work);

    private async Task AmidChatter(Func<Task> test)
    {
        var echo = Sys.ActorOf<Echo>();
        for (var round = 0; round < 200; round++)
        {
            await echo.Ask<int>(round);
            if (round == 100)
            {
                await test();
            }
        }
    }

    private sealed class Doer : ReceiveActor
    {
        public Doer() => Receive<Action>(work => work());
    }

    /// <summary>Asks another actor, and gives up after the time that it is told.</summary>
    private sealed class Impatient : ReceiveActor, IWithTimers
    {
        private IActorRef _client = ActorRefs.Nobody;

        public Impatient(IActorRef echo)
        {
            Receive<TimeSpan>(limit =>
            {
                _client = Sender;
                Timers.StartSingleTimer("limit", "gave up", limit);
                echo.Tell("answered");
            });
            Receive<string>(result =>
            {
                Timers.CancelAll();
                _client.Tell(result);
            });
        }

        public ITimerScheduler Timers { get; set; } = null!;
    }
}
