using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Akka.Actor;
using Xunit;

namespace LocalActors;

/// <summary>What fails, leaves the simulation, or does not repeat.</summary>
public static class Wrong
{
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

    public static void Multicast() => new UdpClient().JoinMulticastGroup(System.Net.IPAddress.Parse("239.0.0.1"));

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

    /// <summary>Native code sees the real machine, where each run has new threads.</summary>
    public static Task Native() => Task.Delay(gettid());

    public static void LocksInTwoOrders()
    {
        var (left, right) = (new object(), new Lock());
        var other = new Thread(() =>
        {
            lock (right)
            {
                Thread.Sleep(1_000);
                Monitor.Enter(left);
            }
        })
        { Name = "other" };
        lock (left)
        {
            other.Start();
            Thread.Sleep(1_000);
            right.Enter();
        }
    }

    /// <summary>Each call of the package's counter is atomic, but the two together are not. This code has no lock of its own.</summary>
    public static async Task CheckThenActInAPackage()
    {
        var seats = new Akka.Util.Internal.AtomicCounter(1);
        void Book()
        {
            if (seats.Current > 0)
            {
                seats.Decrement();
            }
        }

        await Task.WhenAll(Task.Run(Book), Task.Run(Book));
        Assert.Equal(0, seats.Current);
    }

    [DllImport("libc")]
    private static extern int gettid();

    [DllImport("libc")]
    private static extern int socket(int domain, int type, int protocol);
}
