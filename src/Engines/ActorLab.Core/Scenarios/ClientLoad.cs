namespace ActorLab.Core;

/// <summary>
/// A closed-loop workload: each user submits an operation, waits for the client role to complete it, pauses, and submits the next.
/// </summary>
/// <param name="Clients">The addresses of the roles that accept operations.</param>
/// <param name="Next">
/// Builds an operation's message from a source of random numbers, the client's address, and the operation number that the client must
/// report. Each client's numbers start at <see cref="FirstNumber"/> and never repeat, even after a crash.
/// </param>
public sealed record ClientLoad(Seq<Address> Clients, Func<IChoices, Address, long, object> Next)
{
    /// <summary>The number of each client's first operation. It must be above the numbers used by the scenario's own workload.</summary>
    public long FirstNumber { get; init; } = 1;

    /// <summary>Users per client role.</summary>
    public int Users { get; init; } = 1;

    /// <summary>How long a user pauses between the end of one operation and the start of the next.</summary>
    public Wait Think { get; init; } = Wait.Millis(1, 50);

    /// <summary>The time into the run after which no new operation starts; null to continue until the run ends.</summary>
    public TimeSpan? Until { get; init; }

    /// <summary>
    /// Replaces <see cref="Next"/> in <c>lab test</c>, given the number of <c>--clients</c>. Judging linearizability takes time that is
    /// exponential in the operations open on one key, so a store's load uses more keys for more clients. Null to keep <see cref="Next"/>.
    /// </summary>
    public Func<int, Func<IChoices, Address, long, object>>? NextAmong { get; init; }
}
