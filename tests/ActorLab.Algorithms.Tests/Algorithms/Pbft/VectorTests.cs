using System.Text.Json.Nodes;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using ActorLab.Simulation;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Tests.Pbft;

/// <summary>The roles against tests/vectors/pbft and tests/vectors/byzantine/pbft.json.</summary>
public sealed class VectorTests
{
    [Fact]
    public void Logs_prepare_and_commit_as_in_section_4_2() => Assert.All(Cases("certificates"), one =>
    {
        var (cast, view, log) = (new Cast((int)one["f"]!, period: ((int?)one["high"] ?? 200) / 2), (int)one["view"]!, Items(one["log"]));
        var replica = cast.Replica(view + 1);
        replica.Gets(cast[view].Sign(new NewView(view, cast.All(new ViewChange(view, StableCheckpoint.Initial, []), 0, 1, 3), [])));
        foreach (var entry in log)
        {
            var head = cast.PrePrepare((int)entry["view"]!, (int)entry["seq"]!, cast.Request((string)entry["digest"]!));
            replica.Gets(cast[(int)entry["from"]!].Sign<Vote>((string)entry["type"]! switch
            {
                "prepare" => new Prepare(head.View, head.Number, head.Digest),
                "commit" => new Commit(head.View, head.Number, head.Digest),
                _ => head,
            }));
        }

        Assert.Equal((bool)one["expect"]!["prepared"]!, replica.State.IsPrepared((int)one["seq"]!));
        Assert.Equal((bool)one["expect"]!["committed_local"]!, replica.State.IsCommitted((int)one["seq"]!));
    });

    [Fact]
    public void New_views_carry_over_what_section_4_4_says() => Assert.All(Cases("new_view_1999"), one =>
    {
        var (cast, view) = (new Cast((int)one["f"]!), (int)one["new_view"]!);
        Seq<ViewChange> valid = [.. Items(one["view_changes"]).Select(change => ViewChangeOf(cast, change)).Where(new Proofs(cast.Group, cast[0]).IsValid)];
        Seq<PrePrepare> carried = [.. Proofs.CarriedOver(valid).Select(slot => cast[view].Sign(new PrePrepare(view, slot.Number, slot.Digest)))];
        var backup = cast.Replica(view + 1).Gets(cast[view].Sign(new NewView(view, valid, carried))).State;
        Assert.Equal(one["expect"] is null ? 0 : view, backup.View);
        if (one["expect"] is { } expect)
        {
            Assert.Equal(((long)expect["min_s"]!, cast.Group.Nodes[(int)expect["primary"]!]), (backup.Low, backup.Disk.NewView!.From));
            Assert.Equal(
                Items(expect["pre_prepares"]).Select(slot => ((long)slot[0]!, (string?)slot[1] ?? PbftKeys.NullDigest)),
                backup.Disk.Log.Select(slot => (slot.Key, slot.Value.Accepted!.Digest)));
        }
    });

    [Fact]
    public void The_small_rules_hold() => Assert.All(Cases("rules"), one =>
    {
        var cast = new Cast((int)one["f"]!);
        JsonNode? actual = (string)one["rule"]! switch
        {
            "watermark" => cast.Replica(1).Gets(cast.PrePrepare(0, (int)one["seq"]!)).Sent<Prepare>("n1/replica").Length == 1,
            "primary" => cast.Group.Nodes.CountBefore(cast.Group.PrimaryOf((int)one["view"]!)),
            "stable-checkpoint" => cast.Replica(0)
                .Gets(Items(one["checkpoints"]).Select(vote => cast[(int)vote[0]!].Sign(new Checkpoint((int)vote[1]!, (string)vote[2]!)))).State.Low,
            "join" => cast.Replica(0)
                .Gets(Items(one["received"]).Select(vote => cast[(int)vote[0]!].Sign(new ViewChange((int)vote[1]!, StableCheckpoint.Initial, []))))
                .Sent<ViewChange>("n2/replica").SingleOrDefault()?.View,
            _ => Accepted(cast, Items(one["replies"])),
        };
        Assert.Equal(one["expect"]?.ToJsonString(), actual?.ToJsonString());
    });

    [Theory]
    [InlineData("fault_free", 0)]
    [InlineData("f_silent_backups", 1)]
    public void A_request_costs_the_messages_of_Figure_1(string name, int silent)
    {
        var scenario = PbftScenario.Family.With(("traitors", silent), ("first", 2), ("strategy", 1));
        var (states, sent) = (new Dictionary<Address, object>(), new List<(Address From, Effect.Send Send)>());
        Assert.All(scenario.Placements, one => Take(one.Address, new Input.Boot(one.Role.EmptyDisk)));
        Take(scenario.Workload[0].Target, new Input.Deliver(Address.Outside, scenario.Workload[0].Message));
        for (var i = 0; i < sent.Count; i++)
        {
            Take(sent[i].Send.To, new Input.Deliver(sent[i].From, sent[i].Send.Message));
        }

        Assert.Equal(
            Read("byzantine/pbft")[name]!["4"]!.AsObject().Select(count => (int)count.Value!),
            sent.CountBy(one => one.Send.Message.GetType()).Select(count => count.Value).Append(sent.Count));

        void Take(Address at, Input input)
        {
            var step = scenario.RoleAt(at).Take(states.GetValueOrDefault(at), input, new TurnContext(at, RandomStream.Named(0, ""), () => default));
            states[at] = step.State;
            sent.AddRange(step.Effects.OfType<Effect.Send>().Select(send => (at, send)));
        }
    }

    [Fact]
    public void Quorums_have_2f_plus_1() => Assert.All(Items(Read("byzantine/pbft")["quorums"]), one =>
        Assert.Equal((int)one["committed_local"]!, new PbftGroup(NodeId.Range((int)one["n"]!), (int)one["f"]!).Quorum));

    private static string? Accepted(Cast cast, IEnumerable<JsonNode> replies) => replies
        .Select(reply => cast[(int)reply[0]!].Sign(new Reply(0, cast[0].Node, 1, new KvReply.Found((string)reply[2]!))))
        .Aggregate(cast.Client().Ask(1, new KvCommand.Get("k")), (client, reply) => client.Hear("n1/replica", reply))
        .Effects.Last() is Effect.Report { Event: HistoryEvent.Completed { Reply: KvReply.Found found } } ? found.Value : null;

    private static ViewChange ViewChangeOf(Cast cast, JsonNode change)
    {
        var low = (int)change["stable"]!;
        var stable = low == 0 ? StableCheckpoint.Initial : new(low, "s", cast.All(new Checkpoint(low, "s"), Signers(change["checkpoint_proof"])));
        var prepared =
            from one in Items(change["prepared"])
            let head = new PrePrepare((int)one["view"]!, (int)one["seq"]!, (string)one["digest"]!)
            select new Certificate(cast[head.View].Sign(head), cast.All(new Prepare(head.View, head.Number, head.Digest), Signers(one["prepares"])));
        return cast[(int)change["replica"]!].Sign(new ViewChange((int)change["view"]!, stable, [.. prepared]));
    }

    private static IEnumerable<int> Signers(JsonNode? array) => Items(array).Select(signer => (int)signer);

    private static IEnumerable<JsonNode> Items(JsonNode? array) => array!.AsArray().OfType<JsonNode>();

    private static IEnumerable<JsonNode> Cases(string file) => Items(Read($"pbft/{file}")["cases"]);

    private static JsonNode Read(string file) => JsonNode.Parse(File.ReadAllText($"vectors/{file}.json"))!;
}
