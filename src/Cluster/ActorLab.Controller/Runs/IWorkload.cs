using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>An operation that is ready to be sent.</summary>
/// <param name="Client">Where it goes.</param>
/// <param name="Command">What the history says was asked.</param>
/// <param name="Request">What the node gets.</param>
/// <param name="Read">Makes sense of an answer whose status says that it was done.</param>
public sealed record Call(Address Client, object Command, NodeRequest Request, Func<NodeAnswer, CallEnd> Read)
{
    /// <summary>For one of <see cref="IWorkload.First"/>: how long after the start it is sent.</summary>
    public TimeSpan After { get; init; }

    /// <summary>Whether the lab sends it only to look at the nodes. The judges read it, and the figures of a run leave it out.</summary>
    public bool IsProbe { get; init; }

    /// <summary>For one of <see cref="IWorkload.Last"/>: whether it is repeated while it fails, because only a lasting failure counts.</summary>
    public bool MayFailBriefly { get; init; }
}

/// <summary>How an operation ended: see <see cref="HistoryOperation"/>.</summary>
public sealed record CallEnd(Outcome Outcome, object? Reply, string Reason = "")
{
    /// <summary>Another request of the same operation, which then decides how it ends; null if this was the last.</summary>
    public Call? Then { get; init; }

    /// <inheritdoc cref="NodeAnswer.IsTimeout"/>
    public bool IsTimeout { get; init; }
}

/// <summary>What the clients of a run ask for.</summary>
public interface IWorkload
{
    /// <summary>Where <see cref="Next"/> may go; empty if <see cref="First"/> is all.</summary>
    Seq<Address> Clients { get; }

    /// <summary>The mean time between an answer and the next operation of a client.</summary>
    TimeSpan Think { get; }

    /// <summary>False for operations that were meant to be sent once: a healthy node may then refuse them for good.</summary>
    bool CanAlwaysSucceed => true;

    /// <summary>How long a client rests after an operation that did not succeed, so that a node that is down does not fill the history.</summary>
    TimeSpan Backoff => TimeSpan.FromMilliseconds(100);

    /// <summary>Sent once each, without waiting for each other.</summary>
    Seq<Call> First => [];

    /// <summary>Waits until the nodes have finished what the operations began. No operation is under way any more.</summary>
    Task AwaitIdle(IRunNodes nodes, TimeSpan recoversWithin, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Reads that are sent after recovery, again and again until all nodes give the same answers.</summary>
    /// <param name="isFinal">Whether they are sent for the last time, so that their answers count.</param>
    Seq<Call> Last(bool isFinal) => [];

    /// <summary>For the <see cref="WriteProbe"/>: each kind of write that has succeeded, at each client, by attempt.</summary>
    IEnumerable<Func<int, Call>> WritesLike(History history) => [];

    /// <param name="client">One of <see cref="Clients"/>.</param>
    /// <param name="number">Counts that client's operations from 0.</param>
    /// <param name="seed">Decides what is left to chance.</param>
    /// <param name="users">How many ask at once, of all nodes together.</param>
    Call Next(Address client, long number, int seed, int users);

    /// <summary>Told of each operation that has ended, before its client goes on.</summary>
    void Note(HistoryOperation operation)
    {
    }
}
