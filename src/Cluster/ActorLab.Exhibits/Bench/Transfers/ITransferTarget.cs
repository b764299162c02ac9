namespace ActorLab.Exhibits;

/// <summary>A database with accounts that start at 0: processes of its own, in a folder of its own, gone afterwards.</summary>
internal interface ITransferTarget : IAsyncDisposable
{
    string Name { get; }

    /// <summary>Adds to two accounts in one serializable transaction, sent in one request.</summary>
    /// <param name="client">From 0. Each has one request under way.</param>
    /// <param name="first">The account that sorts first, so that transfers cannot deadlock. It gets the amount.</param>
    /// <param name="second">It loses the amount.</param>
    /// <param name="amount">May be negative.</param>
    /// <param name="stopped">Ends the wait.</param>
    /// <returns>True if it committed, false if it was aborted.</returns>
    /// <exception cref="Console.CommandFailed">Neither is known.</exception>
    Task<bool> Transfer(int client, string first, string second, int amount, CancellationToken stopped);

    Task<Dictionary<string, long>> Balances(CancellationToken stopped);

    /// <summary>The processor time of its processes so far.</summary>
    Task<TimeSpan> Processor(CancellationToken stopped);
}
