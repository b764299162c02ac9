using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Xunit;

namespace LocalActors;

/// <summary>What fails, leaves the simulation, or does not repeat.</summary>
public static class Wrong
{
    private static int _runs;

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

    public static void Thread() => new Thread(() => { }) { Name = "mailer" }.Start();

    public static void Socket() => new TcpListener(IPAddress.Loopback, 0).Dispose();

    public static void Name() => Dns.GetHostEntry("localhost");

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

    public static void FailsLater() => Assert.True(++_runs < 3);
}
