using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Akka.Actor;
using Xunit;

namespace LocalActors;

/// <summary>What fails, leaves the simulation, or does not repeat.</summary>
public static class Wrong
{
    private static readonly Lazy<IActorRef> Shared = new(() => ActorSystem.Create("plain").ActorOf<Echo>());
    private static int _runs;
    private static int _ticks;
    private static Timer? _ticker;

    /// <summary>Each access has the lock, but the check and the act together do not.</summary>
    public static async Task CheckThenAct()
    {
        var gate = new Lock();
        var seats = 1;
        void Book()
        {
            lock (gate)
            {
                if (seats == 0)
                {
                    return;
                }
            }

            Interlocked.Decrement(ref seats);
        }

        await Task.WhenAll(Task.Run(Book), Task.Run(Book));
        Assert.Equal(0, seats);
    }

    public static async Task Race()
    {
        var (echo, total) = (ActorSystem.Create("plain").ActorOf<Echo>("echo"), 0);
        async Task Add() => total = await echo.Ask<int>(total) + 1;
        var first = Add();
        await echo.Ask("a moment later");
        await Task.WhenAll(first, Add());
        Assert.Equal(2, total);
    }

    public static async void Unawaited() => await Task.Yield();

    public static void Exits() => Environment.Exit(0);

    public static Task Deadlock() => new TaskCompletionSource().Task;

    public static void Udp() => new UdpClient().Dispose();

    public static void UnixSocket() => new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified).Dispose();

    public static void NativeSocket() => _ = socket(domain: 2, type: 1, protocol: 0);

    public static void Program() => Process.Start("true").Dispose();

    public static void Spin()
    {
        for (var watch = Stopwatch.StartNew(); watch.ElapsedMilliseconds < 5_000;)
        {
        }
    }

    public static async Task Restless()
    {
        while (true)
        {
            await Task.Yield();
        }
    }

    public static Task Static() => Task.Delay(++_runs);

    public static void FailsLater() => Assert.True(++_runs < 4);

    /// <summary>Correct in a real process. The timer dies with the first simulated one.</summary>
    public static async Task StaticTimer()
    {
        var before = _ticks;
        _ticker ??= new Timer(_ => _ticks++, null, 10, 10);
        await Task.Delay(100);
        Assert.True(_ticks > before);
    }

    public static void StaticActor() => Shared.Value.Tell("hello");

    /// <summary>Correct in a real process, and it fails alike in every simulated one but the first.</summary>
    public static void StaticFlag() => Assert.Equal(1, ++_runs);

    [DllImport("libc")]
    private static extern int socket(int domain, int type, int protocol);
}
