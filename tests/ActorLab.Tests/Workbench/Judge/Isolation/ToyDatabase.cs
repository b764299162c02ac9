#pragma warning disable IDE0005 // The specs, which compile this file too, import Core globally.
using ActorLab.Core;
#pragma warning restore IDE0005
using MemoryPack;

namespace ActorLab.Tests.Isolation;

/// <summary>
/// Optimistic transactions over lists. A client works on the snapshot that came with its last answer, and the store validates at commit:
/// the keys written, which gives snapshot isolation, or also the keys read, which gives serializability.
/// </summary>
public static class ToyDatabase
{
    private static readonly Address[] Clients = [Address.Parse("n1/client"), Address.Parse("n2/client")];

    private static readonly OperationKind UpdateKind = new(
        "update", "Read two lists and append to the second", [new("from", "a key", 20), new("to", "a key", 20), new("value", "a new value", 20)],
        "client", given => Update(given["from"], given["to"], given["value"]));

    public static ScenarioFamily Family { get; } = new(
        "toy", "Optimistic transactions.",
        [ScenarioParameter.Switch("reads", "the store validates reads too"), ScenarioParameter.Switch("serializable", "it claims to be serializable")],
        given => With(new ToyStore(given.IsOn("reads"))))
    {
        Paper = "Kung and Robinson, On Optimistic Methods for Concurrency Control, 1981",
        Guarantee = given => new HistoryGuarantee.Isolated(given.IsOn("serializable") ? IsolationLevel.Serializable : IsolationLevel.SnapshotIsolation),
        Load = _ => new ClientLoad([.. Clients], (_, client, number) => new Invoke(number, Update($"{number % 3}", $"{number % 2}", $"{client.Node}.{number}")))
        {
            FirstNumber = 3,
        },
    };

    public static Algorithm Algorithm { get; } = new("toy", Family.Summary)
    {
        Families = [Family],
        Mutants = [Mutant.Of<IgnoresConflicts>(Family, "The first committer wins.", [Mutant.Isolation], _ => With(new IgnoresConflicts()))],
        OnCluster =
        [
            new ClusterForm("toy", Family.Summary, request => Family.With(request.Parameters))
            {
                Parameters = Family.Parameters,
                Operations = [UpdateKind],
            },
        ],
    };

    private static Txn Update(string from, string to, string value) => new([TxnStep.Read(from), TxnStep.Read(to), TxnStep.Append(to, value)]);

    private static Scenario With(ToyStore store) => new()
    {
        Name = "toy",
        Operations = [UpdateKind],
        Placements = [new(ToyStore.Home, RoleBinding.Of(store)), .. Clients.Select(client => new Placement(client, RoleBinding.Of(new ToyClient())))],
        Workload =
        [
            new(Clients[0], new Invoke(1, Update("x", "y", "1"))),
            new(Clients[1], new Invoke(1, Update("y", "x", "2"))),
            new(Clients[1], new Invoke(2, Update("x", "x", "3"))),
        ],
    };
}

/// <summary>To the store, a transaction and its snapshot. Back, the transaction if it committed, and a new snapshot.</summary>
[MemoryPackable]
public sealed partial record ToyCommit(long Operation, Txn? Txn, Map<string, Seq<string>> Snapshot);

public sealed record ToyLists(Map<string, Seq<string>> Lists) : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

public class ToyStore(bool validatesReads) : IRole<ToyLists, NoDisk, ToyCommit>
{
    public static readonly Address Home = Address.Parse("n1/store");

    public NoDisk EmptyDisk => NoDisk.Instance;

    public ToyLists Boot(NoDisk disk, Turn<ToyCommit> turn) => new(Map<string, Seq<string>>.Empty);

    public ToyLists Receive(ToyLists state, Address sender, ToyCommit message, Turn<ToyCommit> turn)
    {
        var steps = message.Txn!.Steps;
        var commits = steps.Where(Validates).All(step => state.Lists.Find(step.Key) == message.Snapshot.Find(step.Key));
        var lists = steps.Where(step => commits && step.Kind == TxnStepKind.Append)
            .Aggregate(state.Lists, (before, step) => before.Set(step.Key, before.Find(step.Key).Add(step.Value!)));
        turn.Tell(sender, new ToyCommit(message.Operation, commits ? message.Txn : null, lists));
        return new ToyLists(lists);
    }

    protected virtual bool Validates(TxnStep step) => validatesReads || step.Kind == TxnStepKind.Append;
}

public sealed class IgnoresConflicts() : ToyStore(validatesReads: false)
{
    protected override bool Validates(TxnStep step) => false;
}

public sealed class ToyClient : IRole<ToyLists, NoDisk, ToyCommit>, IServes<ToyLists, Txn, ToyCommit>
{
    public NoDisk EmptyDisk => NoDisk.Instance;

    public ToyLists Boot(NoDisk disk, Turn<ToyCommit> turn) => new(Map<string, Seq<string>>.Empty);

    public ToyLists Serve(ToyLists state, Invoke invoke, Txn command, Turn<ToyCommit> turn)
    {
        var steps = command.Steps.Select(step => step.Kind == TxnStepKind.Read ? TxnStep.ReadList(step.Key, state.Lists.Find(step.Key)) : step);
        turn.Tell(ToyStore.Home, new ToyCommit(invoke.Operation, new Txn([.. steps]), state.Lists));
        return state;
    }

    public ToyLists Receive(ToyLists state, Address sender, ToyCommit message, Turn<ToyCommit> turn)
    {
        turn.End(message.Operation, message.Txn is null ? Outcome.Failed : Outcome.Ok, message.Txn, message.Txn is null ? "It conflicts." : "");
        return new ToyLists(message.Snapshot);
    }
}
