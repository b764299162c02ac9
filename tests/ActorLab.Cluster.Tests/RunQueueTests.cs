namespace ActorLab.Cluster.Tests;

public sealed class RunQueueTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task Work_behind_a_blocked_actor_still_runs()
    {
        using var ran = new ManualResetEventSlim();
        var unblocked = new TaskCompletionSource<bool>();
        Schedule(() =>
        {
            Schedule(ran.Set);
            unblocked.SetResult(ran.Wait(Limit));
        });
        Assert.True(await unblocked.Task);
    }

    [Fact]
    public async Task A_reader_goes_on_while_the_actor_it_woke_is_blocked()
    {
        using var readAgain = new ManualResetEventSlim();
        var nextFrame = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var unblocked = new TaskCompletionSource<bool>();
        await Task.Run(async () =>
        {
            await RunQueue.Enter();
            Schedule(() =>
            {
                nextFrame.SetResult();
                unblocked.SetResult(readAgain.Wait(Limit));
            });
            await nextFrame.Task;
            readAgain.Set();
        });
        Assert.True(await unblocked.Task);
    }

    [Fact]
    public async Task Everything_runs_exactly_once()
    {
        var runs = new int[100_000];
        var left = runs.Length;
        var done = new TaskCompletionSource();
        Schedule(() => Visit(0));
        await done.Task.WaitAsync(Limit);
        Assert.DoesNotContain(runs, count => count != 1);

        void Visit(int node)
        {
            Interlocked.Increment(ref runs[node]);
            foreach (var child in Enumerable.Range((2 * node) + 1, 2).Where(child => child < runs.Length))
            {
                Schedule(() => Visit(child));
            }

            if (node % 1_000 == 0)
            {
                RunQueue.HandOver();
            }

            if (Interlocked.Decrement(ref left) == 0)
            {
                done.SetResult();
            }
        }
    }

    private static void Schedule(Action work) => RunQueue.Schedule(new Akka.Dispatch.ActionRunnable(work));
}
