using Akka.Actor;
using Xunit;

namespace LocalActors;

/// <summary>Correct in a real process, and wrong if anything is left of an earlier one.</summary>
public static class Fresh
{
    private static readonly Lazy<IActorRef> Shared = new(() => ActorSystem.Create("plain").ActorOf<Echo>());
    private static int _runs;
    private static int _ticks;
    private static Timer? _ticker;

    public static async Task Statics()
    {
        Assert.Equal(1, ++_runs);
        Assert.Equal("hello", await Shared.Value.Ask<string>("hello"));
        _ticker ??= new Timer(_ => _ticks++, null, 10, 10);
        while (_ticks == 0)
        {
            await Task.Delay(100);
        }

        Assert.InRange(Environment.ProcessId, 5_000_000, 5_000_100);

        // These decide the steps, so they must be the same in each run of a seed.
        await Task.Delay((int)((GC.GetTotalMemory(false) + Environment.WorkingSet + Environment.CpuUsage.TotalTime.Ticks) % 997));
    }
}
