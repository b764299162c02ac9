using System.Globalization;

namespace ActorLab.Programs;

/// <summary>One of the Gossip Glomers challenges (fly.io/dist-sys).</summary>
/// <param name="Name">Such as <c>3d</c>.</param>
/// <param name="Title">What it is about.</param>
/// <param name="Runs">The flags of each run that must be valid.</param>
public sealed record Challenge(string Name, string Title, params string[] Runs)
{
    private const string Partitions = " --nemesis partition";
    private const string FiveNodes = "-w broadcast --node-count 5 --time-limit 20 --rate 10";
    private const string ManyNodes = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";
    private const string Log = "-w kafka --concurrency 2n --time-limit 20 --rate 1000 --node-count ";
    private const string Transactions = "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --node-count ";
    private const string Uncommitted = " --consistency-models read-uncommitted";
    private const string Total = " --availability total";

    public static IReadOnlyList<Challenge> All { get; } =
    [
        new("1", "echo", "-w echo --node-count 1 --time-limit 10"),
        new("2", "unique ids", "-w unique-ids --time-limit 30 --rate 1000 --node-count 3" + Total + Partitions),
        new("3a", "broadcast on one node", "-w broadcast --node-count 1 --time-limit 20 --rate 10"),
        new("3b", "broadcast on five nodes", FiveNodes),
        new("3c", "broadcast through partitions", FiveNodes + Partitions),
        new("3d", "quick broadcast", ManyNodes, ManyNodes + Partitions) { Limits = (30, 400, 600) },
        new("3e", "thrifty broadcast", ManyNodes, ManyNodes + Partitions) { Limits = (20, 1_000, 2_000) },
        new("4", "a counter that only grows", "-w g-counter --node-count 3 --rate 100 --time-limit 20" + Partitions),
        new("5a", "a log on one node", Log + "1"),
        new("5b", "a log on two nodes", Log + "2"),
        new("5c", "a log with fewer messages", Log + "2"),
        new("6a", "transactions on one node", Transactions + "1" + Uncommitted + Total),
        new("6b", "read uncommitted", Transactions + "2" + Uncommitted, Transactions + "2" + Uncommitted + Total + Partitions),
        new("6c", "read committed", Transactions + "2 --consistency-models read-committed" + Total + Partitions),
    ];

    /// <summary>What the first run must stay below; null if it only has to be valid.</summary>
    public (int MessagesPerOperation, int MedianMillis, int MaxMillis)? Limits { get; init; }

    /// <summary>Compares the first run's figures with the limits. A figure that is not known misses its limit.</summary>
    public IEnumerable<(string Text, bool IsMet)> Check(double? messagesPerOperation, long? medianMillis, long? maxMillis) =>
        Limits is not var (messages, median, max) ? [] :
        [
            Below("messages an operation", messagesPerOperation, messages),
            Below("median stable latency in ms", medianMillis, median),
            Below("maximum stable latency in ms", maxMillis, max),
        ];

    private static (string, bool) Below(string what, double? figure, int limit) =>
        ($"{what}: {figure?.ToString("0.##", CultureInfo.InvariantCulture) ?? "not known"}, must be below {limit}", figure < limit);
}
