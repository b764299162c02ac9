using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Consensus;

/// <summary>A read that bypasses the log.</summary>
/// <param name="Client">Who asked.</param>
/// <param name="Number">The client's number for the read.</param>
/// <param name="Command">The query; null when a follower asks only for the read index.</param>
/// <param name="Round">A majority must answer this heartbeat round, which began after the read arrived.</param>
/// <param name="ReadIndex">The state machine must have applied the log up to here.</param>
public sealed record WaitingRead(Address Client, long Number, KvCommand? Command, long Round, long ReadIndex);

/// <summary>
/// The reads that wait for a leader to confirm that it has not been replaced. A round that was already running when a read
/// arrived proves nothing: its answers may be older than the next election. So each read waits for the following round.
/// </summary>
/// <param name="Waiting">Oldest first.</param>
public readonly record struct ReadQueue(Seq<WaitingRead> Waiting)
{
    public int Count => Waiting.Count;

    public Set<Address> Clients => Waiting.Select(read => read.Client).ToSet();

    public ReadQueue Add(Address client, long number, KvCommand? command, long currentRound, long readIndex) =>
        new(Waiting.Add(new WaitingRead(client, number, command, currentRound + 1, readIndex)));

    /// <summary>The reads whose round is confirmed and whose index is applied.</summary>
    public ReadOnlySpan<WaitingRead> Ready(long confirmedRound, long applied = long.MaxValue)
    {
        var reads = Waiting.Span;
        var count = 0;
        while (count < reads.Length && reads[count].Round <= confirmedRound && reads[count].ReadIndex <= applied)
        {
            count++;
        }

        return reads[..count];
    }

    public ReadQueue Skip(int count) => new(Waiting.Skip(count));

    public bool NeedsRoundAfter(long round) => !Waiting.IsEmpty && Waiting.Last.Round > round;

    /// <summary>The answer to a read that finds the queue full.</summary>
    public StoreMessage.Refused Refusal(long number) =>
        new(Access.Read, number, $"{Count} reads are already waiting at this leader.");
}
