using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Programs;
using static ActorLab.Tests.Programs.TestNodes;

namespace ActorLab.Tests.Programs;

/// <summary>The clients ask all that Maelstrom's do, about as often.</summary>
public sealed class RequestMixTests
{
    [Theory]
    [InlineData("broadcast", "read", 1 / 2.0)]
    [InlineData("g-set", "read", 1 / 2.0)]
    [InlineData("pn-counter", "read", 1 / 2.0)]
    [InlineData("g-counter", "read", 2 / 3.0)]
    [InlineData("lin-kv", "read", 1 / 2.0)]
    [InlineData("lin-kv", "cas", 1 / 3.0)]
    [InlineData("kafka", "list_committed_offsets", 1 / 8.0)]
    [InlineData("kafka", "send", 7 / 16.0)]
    public void Each_type_has_its_share(string name, string type, double share)
    {
        var workload = ProgramWorkloads.Of(Options(name, clients: 4));
        var types = Enumerable.Range(0, 4_000).Select(i => $"{Played.RequestOf(workload.Next(workload.Clients[i % 4], i, 0, 4))["type"]}");

        Assert.Equal(share, types.Count(one => one == type) / 4_000.0, tolerance: 0.03);
    }

    [Fact]
    public async Task Kafkas_clients_poll_no_key_or_several_and_often_find_messages()
    {
        var requests = new List<JsonObject>();
        var logs = new Dictionary<string, List<int[]>>();
        var played = await new Played(Options("kafka", nodes: 1, clients: 4) with { Rate = 100 }).Play(5_000, Serve);
        var ofType = requests.ToLookup(request => $"{request["type"]}");

        Assert.Equal(VerdictKind.Holds, played.Result.Verdict);
        Assert.Equal("""{"type":"poll","offsets":{}}""", requests[0].ToJsonString());
        Assert.Contains(ofType["poll"].Skip(100), poll => poll["offsets"]!.AsObject().Count == 0);
        Assert.Contains(ofType["commit_offsets"].Take(100), commit => commit["offsets"]!.AsObject().Count > 1);
        Assert.Contains(ofType["list_committed_offsets"], list => list["keys"]!.AsArray().Count > 1);
        Assert.InRange((double)ofType["commit_offsets"].Count() / ofType["poll"].Count(), 0.24, 0.55);

        string Serve(JsonObject request)
        {
            requests.Add(request);
            switch ($"{request["type"]}")
            {
                case "send":
                    logs.TryAdd($"{request["key"]}", []);
                    var log = logs[$"{request["key"]}"];
                    log.Add([log.Count, (int)request["msg"]!]);
                    return JsonSerializer.Serialize(new { type = "send_ok", offset = log.Count - 1 });
                case "poll":
                    var msgs = request["offsets"]!.AsObject()
                        .ToDictionary(from => from.Key, from => logs.GetValueOrDefault(from.Key, []).Skip((int)(long)from.Value!));
                    return JsonSerializer.Serialize(new { type = "poll_ok", msgs });
                case "commit_offsets":
                    return """{"type":"commit_offsets_ok"}""";
                default:
                    return """{"type":"list_committed_offsets_ok","offsets":{}}""";
            }
        }
    }

    [Theory]
    [InlineData("echo", "c1 c2 c3")]
    [InlineData("g-set", "c1 c2 c3 c4")]
    [InlineData("unique-ids", "c1 c1 c1")]
    [InlineData("txn-list-append", "c1 c1 c1")]
    public async Task Some_workloads_replace_a_client_that_had_no_answer(string name, string clients)
    {
        var played = await new Played(Options(name, nodes: 1)).Play(3, _ => null);

        Assert.Equal(clients, string.Join(' ', played.Result.History.Operations.Select(one => one.Client.Role)));
        Assert.Equal(2, new JepsenHistory(played.Workload, played.Result.History).ProcessOf(2));
    }

    [Fact]
    public void A_new_key_may_be_read_before_it_is_written()
    {
        var pool = new KeyPool(Options("txn-list-append") with { KeyCount = 1 });
        var dice = new Random(1);
        var firstSteps = Enumerable.Range(0, 1_000).Select(_ => pool.NextStep(dice)).DistinctBy(step => step.Key);

        Assert.Contains(firstSteps, step => step is { Key: > 0, Value: null });
    }
}
