using ActorLab.Core;

namespace ActorLab.Checking;

public sealed record IsolationOptions
{
    /// <summary>The level to decide. The others get only a short search and may stay undecided. Null to decide all levels.</summary>
    public IsolationLevel? Level { get; init; }

    /// <summary>The value of a register before the first write, by key. Lists start empty.</summary>
    public Func<string, string?> Initial { get; init; } = _ => null;

    /// <summary>False if the times of different clients cannot be compared. No real-time level is confirmed then.</summary>
    public bool HasRealTime { get; init; } = true;

    /// <summary>False if the history does not say which client ran a transaction.</summary>
    public bool HasSessions { get; init; } = true;

    /// <summary>Whether no time is spent on other levels than <see cref="Level"/>, whose verdicts then mean nothing.</summary>
    public bool SkipsOtherLevels { get; init; }

    /// <summary>
    /// Whether to judge no more than Elle does: a level holds if inference finds nothing, and values that nobody wrote are ignored.
    /// </summary>
    public bool OnlyInfers { get; init; }

    public Overwrites Overwrites { get; init; }

    /// <summary>Limits the search for a version order. Inference takes linear time and always finishes.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromMinutes(1);

    public CancellationToken Cancellation { get; init; }
}

/// <summary>Which steps of a transaction prove that one write to a register came after another, even at the weakest level.</summary>
public enum Overwrites
{
    None,

    /// <summary>Its last write follows the version that it began with, as with Elle's <c>:wfr-keys?</c>.</summary>
    OfFirstRead,

    /// <summary>Each write follows what it had just read, and precedes another's write that it reads afterwards.</summary>
    OfAllSteps,
}

/// <summary>What a history shows about isolation.</summary>
/// <param name="Holds">For every level, whether it allows the history; null if that was not decided.</param>
/// <param name="Anomalies">One example of each kind found, those that rule out the weakest levels first.</param>
/// <param name="Reason">Why some level was not decided, as a sentence; null if all were.</param>
/// <param name="Elapsed">Wall-clock time.</param>
public sealed record IsolationResult(IReadOnlyDictionary<IsolationLevel, bool?> Holds, Seq<Anomaly> Anomalies, string? Reason, TimeSpan Elapsed)
{
    /// <summary>How many transactions committed with at least one step. If there is none, no level is decided.</summary>
    public int Judged { get; init; }

    /// <summary>How many transactions of unknown outcome were left out, because nobody read what they wrote.</summary>
    public int LeftOut { get; init; }

    /// <summary>The levels that are undecided only because the history has no real time, or no clients. <see cref="Strongest"/> skips them.</summary>
    public Seq<IsolationLevel> Untimed { get; init; }

    /// <summary>
    /// The strongest that holds of read-uncommitted, read-committed, snapshot-isolation, serializable and strict-serializable,
    /// which form a chain. <c>none</c> if none does; null if that was not decided.
    /// </summary>
    public string? Strongest => IsolationLevel.All.Except(Untimed)
        .LastOrDefault(level => (level.Order == TxnOrder.None || level == IsolationLevel.StrictSerializable) && Holds[level] != false) switch
    {
        null => "none",
        var level => Holds[level] == true ? level.Name : null,
    };
}

/// <summary>Evidence against a level.</summary>
/// <param name="Name">As Elle reports it, such as <c>G-single-item-realtime</c>.</param>
/// <param name="RulesOut">The weakest level that forbids it.</param>
/// <param name="Summary">What happened, in a sentence or two.</param>
/// <param name="Transactions">Those involved, as indexes into the history.</param>
public sealed record Anomaly(string Name, IsolationLevel RulesOut, string Summary, Seq<int> Transactions)
{
    /// <summary>The name for a read of a value that no transaction wrote.</summary>
    public const string GarbageRead = "garbage-read";

    /// <summary>The anomaly's everyday name, such as <c>write skew</c>; null if it has none.</summary>
    public string? CommonName { get; init; }

    /// <summary>
    /// The dependency cycles that prove the anomaly: none if reads alone show it, and two if it depends on the unknown order of two writes,
    /// one for each order.
    /// </summary>
    public Seq<Seq<Dependency>> Cycles { get; init; }

    /// <summary>The steps that the summary refers to.</summary>
    public Seq<Citation> Cited { get; init; }

    /// <summary>The name that explanations use for the transaction at this index: T1 for index 0.</summary>
    public static string NameOf(int transaction) => $"T{transaction + 1}";
}

/// <summary>A history from which no dependencies can be inferred.</summary>
/// <param name="transaction">The index of the transaction at fault.</param>
/// <param name="message">A sentence.</param>
public sealed class UnjudgeableHistory(int transaction, string message) : ArgumentException(message)
{
    public int Transaction => transaction;
}
