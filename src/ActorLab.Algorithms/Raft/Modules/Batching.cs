using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Commands that will be appended together. They are in no log yet, like messages still in transit.</summary>
/// <param name="Gathered">In order of arrival.</param>
/// <param name="Expected">How many the leader is waiting for; 0 while the linger timer is off.</param>
public readonly record struct Batch(Seq<LogCommand> Gathered, int Expected)
{
    public bool IsFull => Expected > 0 && Gathered.Count >= Expected;

    public IEnumerable<Address> Clients => Gathered.Select(command => command.Asker).OfType<Address>();
}

/// <summary>
/// Thesis 10.2.2. Replicating many commands costs little more than replicating one. Left alone, busy clients split into
/// two groups, one in flight and one waiting. A leader that lingers for the clients it has just answered merges the two.
/// It also bounds <see cref="Leadership.UncommittedBytes"/>, so that a leader without a majority does not fill its memory.
/// </summary>
internal sealed class Batching(RaftServer server, RaftOptions options)
{
    private readonly Timer _linger = Timer.Fixed("linger", options.Linger);

    public string? WhyBusy(RaftState leader) => leader.Leadership!.UncommittedBytes >= options.MaxUncommittedBytes
        ? $"The leader is waiting for a majority to store {leader.Leadership.UncommittedBytes} bytes, and accepts no commands until then."
        : null;

    public static RaftState Admit(RaftState leader, LogCommand command) => AddBytes(leader, command.Bytes);

    /// <summary>Stops counting the newly committed entries. Those of earlier terms were never counted.</summary>
    public static RaftState Release(RaftState leader, long firstCommitted) => AddBytes(
        leader, -leader.Log.BytesOf(Math.Max(firstCommitted, leader.Leadership!.FirstIndex), leader.CommitIndex));

    /// <summary>Whether a new command should wait for the next batch. An idle leader appends it at once.</summary>
    public bool Holds(RaftState leader) =>
        options.Linger != TimeSpan.Zero && (leader.Leadership!.Batch.Expected > 0 || leader.CommitIndex < leader.Log.LastIndex);

    public RaftState Add(RaftState leader, LogCommand command, Turn<RaftMessage> turn)
    {
        var leadership = leader.Leadership!;
        var batch = leadership.Batch with { Gathered = leadership.Batch.Gathered.Add(command) };
        leader = leader with
        {
            Leadership = leadership with { Batch = batch, UncommittedBytes = leadership.UncommittedBytes + command.Bytes },
        };
        return batch.IsFull ? Flush(leader, turn) : leader;
    }

    /// <summary>Once the whole log is committed, waits for the clients just answered to come back.</summary>
    public RaftState StartNext(RaftState state, long firstCommitted, Turn<RaftMessage> turn)
    {
        if (options.Linger == TimeSpan.Zero || state.Leadership is not { } leadership || state.CommitIndex < state.Log.LastIndex)
        {
            return state;
        }

        var answered = 0;
        for (var index = firstCommitted; index <= state.CommitIndex; index++)
        {
            answered += state.Log[index].Command is LogCommand.Operation or LogCommand.OpenSession ? 1 : 0;
        }

        var expected = answered + leadership.Batch.Gathered.Count;
        if (answered == 0 || expected == 1)
        {
            return Flush(state, turn); // nobody to wait for, or a single client, which will find the leader idle
        }

        turn.Start(_linger);
        return state with { Leadership = leadership with { Batch = leadership.Batch with { Expected = expected } } };
    }

    public RaftState Flush(RaftState leader, Turn<RaftMessage> turn)
    {
        StopWaiting(leader, turn);
        var commands = leader.Leadership!.Batch.Gathered;
        var emptied = leader with { Leadership = leader.Leadership with { Batch = default } };
        return commands.IsEmpty
            ? emptied
            : server.Append(emptied, commands.Select(command => new LogEntry(leader.CurrentTerm, command)).ToSeq(), turn);
    }

    public void StopWaiting(RaftState leader, Turn<RaftMessage> turn)
    {
        if (leader.Leadership!.Batch.Expected > 0)
        {
            turn.Cancel(_linger);
        }
    }

    private static RaftState AddBytes(RaftState leader, long bytes) =>
        leader with { Leadership = leader.Leadership! with { UncommittedBytes = leader.Leadership.UncommittedBytes + bytes } };
}
