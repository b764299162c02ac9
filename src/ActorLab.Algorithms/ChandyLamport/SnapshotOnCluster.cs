using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>The bank on the cluster: an account on each node, over links that lose, with reliable links around them.</summary>
internal static class SnapshotOnCluster
{
    /// <summary>What an account starts with.</summary>
    private const long Money = 1_000;

    public static ClusterForm Form { get; } = new(
        SnapshotScenario.Name,
        "Chandy-Lamport snapshots of a bank, taken while money keeps moving.",
        request => request.Parameters.IsEmpty
            ? SnapshotScenario.OnNodes(request.Nodes.Count, Money)
            : SnapshotScenario.Family.With(request.Parameters))
    {
        Parameters = SnapshotScenario.Family.Parameters,
        Live = SnapshotLive.Form,
        FirstCommand = "snapshot take",
        Operations = BankOperations.Of(spends: false),
        Inspectors = Map.Of<string, Inspector>((Account.RoleName, Inspect)),
        Answer = reply => OperationAnswer.Ok(Body(reply, SnapshotWords.OfMoney)),
        Show = (c, body) => SnapshotShow.Show(c, body, SnapshotWords.OfMoney),
    };

    private static Seq<Fact> Inspect(object state) => state is AccountState account
        ?
        [
            new("balance", account.Disk.Balance),
            new("rate", account.Disk.Rate),
            new("recording", account.Disk.Parts.Values.Count(part => !part.IsComplete)),
            new("taken", account.Disk.Taken),
        ]
        : [];

    /// <summary>An answer, in the words of what is counted.</summary>
    internal static JsonObject Body(object reply, SnapshotWords words) => reply switch
    {
        GlobalSnapshot snapshot => Body(snapshot, words),
        AccountStatement statement => new JsonObject
        {
            [words.Amount] = statement.Balance,
            ["snapshots"] = new JsonArray([.. statement.Snapshots.Select(snapshot => Body(snapshot, words))]),
        },
        _ => new JsonObject { ["reply"] = Canonical.Text(reply) },
    };

    private static JsonObject Body(GlobalSnapshot snapshot, SnapshotWords words) => new()
    {
        ["snapshot"] = snapshot.Id.ToString(),
        ["total"] = snapshot.Total,
        [words.AllOfThem] = snapshot.InAccounts,
        ["inFlight"] = snapshot.InFlight,
        ["parts"] = new JsonObject([.. snapshot.Parts.Select(part => KeyValuePair.Create<string, JsonNode?>(part.Key.Name, new JsonObject
        {
            [words.Amount] = part.Value.State,
            ["channels"] = new JsonObject([.. part.Value.Channels.Select(channel =>
                KeyValuePair.Create<string, JsonNode?>(channel.Key.Name, new JsonArray([.. channel.Value.Select(amount => (JsonNode)amount)])))]),
        }))]),
    };
}
