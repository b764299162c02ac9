namespace ActorLab.Seeded;

/// <summary>The independent streams of random numbers in a run. What a seed means depends on their numbers.</summary>
public enum DiceStream
{
    NetworkLatency = 1,
    JournalLatency = 3,

    /// <summary>Which packets the rules for links drop or delay.</summary>
    LinkRules = 4,
    HashCodes = 5,

    /// <summary>The random numbers of PostgreSQL's backends.</summary>
    Database = 6,

    /// <summary>The parameter of the run's <see cref="Strategy"/>, such as how often priorities change.</summary>
    StrategyParameter = 7,
    ThreadSwitchRate = 8,
    ThreadSwitchPlaces = 9,
    ThreadPoolSize = 10,
    DiscoveryLag = 11,

    /// <summary>The memory that a process seems to use.</summary>
    Usage = 12,

    /// <summary>Which connections a fault resets, and when.</summary>
    Resets = 13,

    /// <summary>What a loss of power leaves of each file.</summary>
    PowerLoss = 14,
    StringHashes = 15,
}
