using ActorLab.Algorithms.Mutex;
using ActorLab.Core;

namespace ActorLab.Tests.Mutex;

/// <summary>What users of a cluster ask for, and hear.</summary>
public sealed class UserTests
{
    private static readonly Set<NodeId> Nodes = NodeId.Range(3);

    [Fact]
    public void Eight_clients_increment_a_hundred_times_each_and_nothing_is_lost()
    {
        var run = new TimedRun(Nodes, Delay);
        run.Ask(run.CounterAt, 1, new MutexCommand.Increment(8, 100, IsGuarded: true)).Run();
        Assert.Equal(new Tally(0, 800, 800), run.Answers[1].Reply);
        Assert.Equal(800, run.Entries.Count);
        Assert.Equal(800 * 2 * (Nodes.Count - 1), run.Messages);
    }

    [Fact]
    public void Without_the_lock_increments_are_lost_and_counted()
    {
        var run = new TimedRun(Nodes, Delay);
        run.Ask(run.CounterAt, 1, new MutexCommand.Increment(8, 100, IsGuarded: false)).Run();
        var tally = Assert.IsType<Tally>(run.Answers[1].Reply);
        Assert.Equal(800, tally.Increments);
        Assert.InRange(tally.To, 100, 799);
        Assert.Equal(800 - tally.To, tally.Lost);
        Assert.Empty(run.Entries);

        run.Ask(run.CounterAt, 2, new MutexCommand.Increment(2, 5, IsGuarded: true)).Run();
        Assert.Equal(new Tally(tally.To, tally.To + 10, 10), run.Answers[2].Reply); // what was lost before is not counted again
        run.Ask(run.CounterAt, 3, new MutexCommand.Show()).Run();
        Assert.Equal(tally.Lost, Assert.IsType<Tally>(run.Answers[3].Reply).Lost);
    }

    [Fact]
    public void A_user_who_enters_keeps_all_others_out_until_leaving()
    {
        var run = new TimedRun(Nodes, Delay).Ask(At(1), 1, new MutexCommand.Enter()).Run();
        Assert.Equal(new Entered(Nodes[1]), run.Answers[1].Reply);
        run.Ask(At(0), 2, new MutexCommand.Add()).Ask(At(2), 3, new MutexCommand.Enter(), at: 1).Ask(At(1), 4, new MutexCommand.Enter()).Run();
        Assert.Equal([1, 4], run.Answers.Keys.Order());
        Assert.Equal(Outcome.Failed, run.Answers[4].Outcome);

        run.Ask(At(1), 5, new MutexCommand.Leave()).Run();
        Assert.Equal([Nodes[1], Nodes[0], Nodes[2]], run.Entries);
        Assert.Equal(new Entered(Nodes[2]), run.Answers[3].Reply);
    }

    [Fact]
    public void A_user_who_stops_waiting_is_told_and_blocks_nobody()
    {
        var run = new TimedRun(Nodes, Delay).Ask(At(0), 1, new MutexCommand.Enter()).Run();
        run.Ask(At(1), 2, new MutexCommand.Enter()).Run().Ask(At(1), 3, new MutexCommand.Leave()).Run();
        Assert.Equal(Outcome.Failed, run.Answers[2].Outcome);
        run.Ask(At(2), 4, new MutexCommand.Add()).Ask(At(0), 5, new MutexCommand.Leave()).Run();
        Assert.Equal(Outcome.Ok, run.Answers[4].Outcome);
        run.Ask(At(1), 6, new MutexCommand.Leave()).Run();
        Assert.Contains("No user is inside or waiting at n2", run.Answers[6].Reason, StringComparison.Ordinal);
    }

    /// <summary>The paper's nodes do not fail: one that crashes is a slow one.</summary>
    [Fact]
    public void A_node_that_crashes_inside_is_still_inside()
    {
        var role = new RicartAgrawala(new MutexOptions([Nodes[1]], new Address(Nodes[0], Counter.RoleName)));
        var process = new OneRole<MutexState, MutexDisk, MutexMessage>("n1/process", role)
            .Ask(1, new MutexCommand.Add()).Hear("n2/process", new MutexMessage.Reply()).Restart();
        Assert.Equal(Phase.Inside, process.State.Disk.Phase);
        process.Hear("n2/process", new MutexMessage.Request(1));
        Assert.Empty(process.Sent<MutexMessage.Reply>("n2/process"));
        process.Hear("n1/counter", new MutexMessage.Value(0, 6)).Hear("n1/counter", new MutexMessage.Written(0));
        Assert.Equal([new MutexMessage.Write(0, 7)], process.Sent<MutexMessage.Write>("n1/counter"));
        Assert.Single(process.Sent<MutexMessage.Reply>("n2/process"));
    }

    private static Address At(int node) => MutexProcess.At(Nodes[node]);

    private static long Delay(Address from, Address to, MutexMessage message) => from.Node == to.Node ? 1 : 5 + Nodes.CountBefore(from.Node);
}
