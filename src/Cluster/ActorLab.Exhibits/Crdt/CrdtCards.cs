using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Cluster.Crdt;

/// <summary>Replicas and their gossip on the stage. While only one type is in use, they show that type in detail.</summary>
/// <param name="type">The type that the workload updates.</param>
/// <param name="showsBookkeeping">Whether to show what a merge needs besides the value: entries, tags and timestamps.</param>
internal sealed class CrdtCards(CrdtType type, bool showsBookkeeping = true)
{
    public static Illustration IllustrationOf(ScenarioArguments given, bool showsBookkeeping = true)
    {
        var cards = new CrdtCards((CrdtType)given["type"], showsBookkeeping);
        return CrdtFigures.Illustration with
        {
            Card = cards.CardOf,
            Layout = given["replicas"] == 2 ? StageLayout.Rows : StageLayout.Ring,
            Label = cards.LabelOf,
        };
    }

    public static string DotsOf(Map<NodeId, long> dots) => string.Join(' ', dots.Select(dot => $"{dot.Key}:{dot.Value}"));

    public ActorCard? CardOf(object state)
    {
        if (state is not GossiperState { Replica: var replica, Known.Count: var updates })
        {
            return null;
        }

        var fields = DetailsOf(replica)
            ?? [("set", $"{replica.SetValue}"), ("counter", $"{replica.CounterValue}"), ("register", replica.Register?.Value ?? "")];
        return new([.. fields.Select(field => (field.Name, new Box(field.Text == "" ? "–" : field.Text))), ("updates seen", $"{updates}")])
        {
            // Replicas that have converged get one colour.
            Face = DetailsOf(replica) is [var (_, value), ..]
                ? new Box(value, updates == 0 ? Ink.Plain : Box.InkOf(value.Sum(letter => letter)))
                : null,
        };
    }

    public string? LabelOf(object message) => message switch
    {
        GossipMessage.Gossip gossip when !gossip.Known.IsEmpty && DetailsOf(gossip.Replica) is { } details =>
            string.Join(", ", details.Where(field => field.Text != "").Take(2).Select(field => $"{field.Name} {field.Text}")),
        GossipMessage.Gossip gossip => $"state with {Counted.Of(gossip.Known.Count, "update")}",
        ReplicaValue { Grows: 0, Counter: 0, Register: null, MultiMap.IsEmpty: true, Map.IsEmpty: true } value => $"{value.Set}",
        _ => null,
    };

    /// <summary>The value comes first. Null for the other types, and once users have updated a second type.</summary>
    private List<(string Name, string Text)>? DetailsOf(ReplicaProjection replica)
    {
        var empty = ReplicaProjection.Empty;
        List<(string, string)>? details = type switch
        {
            CrdtType.GCounter when replica == empty with { Grows = replica.Grows } =>
                [("counter", $"{replica.GrowsValue}"), ("entries", DotsOf(replica.Grows))],
            CrdtType.ORSet when replica == empty with { Set = replica.Set } =>
            [
                ("set", $"{replica.SetValue}"),
                ("tags", string.Join(", ", replica.Set.Dots.Values.Select(DotsOf))),
                ("seen up to", DotsOf(replica.Set.Seen)),
            ],
            CrdtType.LWWRegister when replica == empty with { Register = replica.Register } =>
                [("register", replica.Register?.Value ?? ""), ("timestamp", $"{replica.Register?.Timestamp}")],
            _ => null,
        };
        return showsBookkeeping ? details : details?[..1];
    }
}
