using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Cluster.Crdt;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>
/// Users of Akka's replicator, which has no roles and so no turns to replay. They add to a counter and to sets at their own replica, and
/// read there. Any of those reads may be stale; the final ones may not.
/// </summary>
/// <param name="nodes">Each has a replica.</param>
/// <param name="name">Begins the names of its values, which nobody else may write to.</param>
public sealed class CrdtWorkload(Set<NodeId> nodes, string name) : IWorkload
{
    public const string EndlessClaim = "A read of all replicas counts every acknowledged add, and none twice.";

    private const string Counter = "counter";
    private const string Set = "set";

    /// <summary>A read copies its whole set, so a long run goes on to the next.</summary>
    private const int OperationsPerSet = 1_000;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    private long _lastSet;

    public static Seq<JudgeOfRun> Judges { get; } =
    [
        (history, _) => Judge("Set", "set", Only(Set, history)),
        (history, _) => JudgeCounter(history),
        (history, _) => RunFinding.Of("Convergence", Examined.By(PlainJudges.Named("convergence"), history)),
    ];

    /// <summary>For a load without an end: only the counter, and reads that ask all replicas, which makes each of them final.</summary>
    public bool IsEndless { get; init; }

    public Seq<Address> Clients { get; } = [.. nodes.Select(node => new Address(node, "replica"))];

    public TimeSpan Think => TimeSpan.FromMilliseconds(250);

    public Seq<Call> Last(bool isFinal) =>
    [
        .. from client in Clients
           from key in Enumerable.Range(0, (int)Interlocked.Read(ref _lastSet) + 1).Select(number => $"{Set}{number}").Prepend(Counter)
           select Read(client, key, isFinal),
    ];

    public Call Next(Address client, long number, int seed, int users)
    {
        if (IsEndless)
        {
            return number % 5 == 4 ? Read(client, Counter, isFinal: true, from: "all") : Add(client, Counter, "1");
        }

        var set = number / OperationsPerSet;
        Interlocked.CompareExchange(ref _lastSet, set, set - 1);
        return (seed % 10) switch
        {
            0 => Read(client, Counter, isFinal: false),
            1 => Read(client, $"{Set}{set}", isFinal: false),
            < 5 => Add(client, Counter, $"{(seed / 10 % 7) - 2}"),
            _ => Add(client, $"{Set}{set}", $"{client.Node}-{number}"),
        };
    }

    public static RunFinding JudgeCounter(History history) => Judge("Counter", "counter", Only(Counter, history));

    private static History Only(string type, History history) => new([.. history.Operations.Where(one => TypeOf(((PlainCall)one.Command).Key!) == type)]);

    private static RunFinding Judge(string name, string judge, History history) =>
        RunFinding.Of(name, Examined.By(PlainJudges.Named(judge), history, new PlainOptions { Strict = false }));

    private static string TypeOf(string key) => key == Counter ? Counter : Set;

    private Call Add(Address client, string key, string value) => new(
        client, new PlainCall("add", key, value), new NodeRequest(PathOf(key), new CrdtCall("add", null, value, null, null), Limit), _ => new(Outcome.Ok, null));

    private Call Read(Address client, string key, bool isFinal, string from = "local") => new(
        client, new PlainCall("read", key) { IsFinal = isFinal }, new NodeRequest($"{PathOf(key)}?read={from}", null, Limit),
        answer => new(Outcome.Ok, answer.Body!["value"] ?? (key == Counter ? 0 : new JsonArray())));

    private string PathOf(string key) => $"crdt/{TypeOf(key)}/{name}{(IsEndless ? "" : $"-{key}")}";
}
