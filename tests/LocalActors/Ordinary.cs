using System.Diagnostics;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Streams.Dsl;
using Akka.TestKit.Xunit2;
using Xunit;
using Xunit.Abstractions;

namespace LocalActors;

/// <summary>Code as people write it. Each method must hold under every schedule, and in virtual time.</summary>
public static class Ordinary
{
    public static async Task Asks()
    {
        var echo = ActorSystem.Create("plain").ActorOf<Echo>();
        var replies = await Task.WhenAll(Enumerable.Range(0, 5).Select(number => echo.Ask<int>(number)));
        Assert.Equal(10, replies.Sum());
    }

    /// <summary>The worker's own input has its jobs.</summary>
    public static async Task Nobody_types()
    {
        using var input = new StreamReader(Console.OpenStandardInput());
        await Assert.ThrowsAsync<TimeoutException>(() => Task.Run(input.ReadLine).WaitAsync(TimeSpan.FromSeconds(1)));
        await Assert.ThrowsAsync<TimeoutException>(() => input.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(1)));
    }

    public static async Task Everything()
    {
        using var system = ActorSystem.Create("plain");
        var (began, watch, echo) = (DateTime.UtcNow, Stopwatch.StartNew(), system.ActorOf<Echo>());
        await Assert.ThrowsAsync<AskTimeoutException>(() => system.DeadLetters.Ask("nobody", TimeSpan.FromMinutes(5)));
        await Task.Delay(TimeSpan.FromMinutes(5));
        Assert.Equal(10, (int)(DateTime.UtcNow - began).TotalMinutes);
        Assert.Equal(10, (int)watch.Elapsed.TotalMinutes);

        // What is drawn here decides the steps, so it must be the same in each run of a seed.
        await Task.Delay(Guid.NewGuid().ToByteArray()[0] + Random.Shared.Next(100));
        Assert.Equal(7, await Task.Run(() => echo.Ask<int>(7).Result));

        var numbers = Channel.CreateBounded<int>(1);
        var sum = Source.ChannelReader(numbers.Reader).SelectAsyncUnordered(3, number => echo.Ask<int>(number))
            .RunSum((a, b) => a + b, system);
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var number = 1; number <= 4 && await timer.WaitForNextTickAsync(); number++)
        {
            await numbers.Writer.WriteAsync(number);
        }

        numbers.Writer.Complete();
        Assert.Equal(10, await sum);
    }

    /// <summary>If waits were nested on one stack, the short one would end only after the long one.</summary>
    public static async Task Waits_end_on_time()
    {
        var watch = Stopwatch.StartNew();
        Action<int>[] waits =
        [
            Thread.Sleep, millis => new SemaphoreSlim(0).Wait(millis), millis => new AutoResetEvent(false).WaitOne(millis),
            millis => new TaskCompletionSource().Task.Wait(millis),
        ];
        var ends = await Task.WhenAll(waits.Select((wait, place) => Task.Run(() =>
        {
            wait(1_000 * (place + 1));
            return (int)watch.Elapsed.TotalSeconds;
        })));
        Assert.Equal([1, 2, 3, 4], ends);
    }

    public static async Task Locks_keep_others_out()
    {
        var (monitor, gate, inside) = (new object(), new Lock(), new int[2]);
        void Visit(int place)
        {
            Assert.Equal(1, ++inside[place]);
            Task.Delay(10).Wait();
            inside[place]--;
        }

        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Task.Run(() =>
        {
            lock (monitor)
            {
                Visit(0);
            }

            lock (gate)
            {
                Visit(1);
            }
        })));
    }

    /// <summary>Finalizers run outside the simulation, in real time, and share locks with it, such as that of .NET's own texts.</summary>
    public static void A_finalizer_with_a_monitor_changes_no_step()
    {
        var monitor = new object();
        SlowFinalizer.Contend(Hold);
        SlowFinalizer.Queue(Hold);

        void Hold(Action work)
        {
            lock (monitor)
            {
                work();
            }
        }
    }

    /// <inheritdoc cref="A_finalizer_with_a_monitor_changes_no_step"/>
    public static void A_finalizer_with_a_lock_changes_no_step()
    {
        var gate = new Lock();
        SlowFinalizer.Contend(Hold);
        SlowFinalizer.Queue(Hold);

        void Hold(Action work)
        {
            lock (gate)
            {
                work();
            }
        }
    }
}

public sealed class WithTestKit(ITestOutputHelper output) : TestKit("pinned.type = PinnedDispatcher", output)
{
    public void Expects()
    {
        Sys.ActorOf(Props.Create<Echo>().WithDispatcher("pinned")).Tell("hello");
        ExpectMsg("hello");
        ExpectNoMsg(TimeSpan.FromMinutes(1));
    }
}

internal sealed class Echo : ReceiveActor
{
    public Echo() => ReceiveAny(message => Task.Run(() => message).PipeTo(Sender));
}
