using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Lab;
using ActorLab.Programs;
using static ActorLab.Tests.Programs.TestNodes;

namespace ActorLab.Tests.Programs;

public sealed class MaelstromResultsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("results");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_set_has_Maelstroms_keys_and_latencies()
    {
        // Element 0 is never missed, 1 for 19.9 ms after its acknowledgement, and 2 for 38.9 ms.
        var played = new Played(Options("broadcast") with { IsStrict = false })
            .Add(0, 0, new PlainCall("broadcast", Value: 0), 0).Add(0, 10, new PlainCall("broadcast", Value: 1), 1)
            .Add(0, 11, new PlainCall("broadcast", Value: 2), 2)
            .Read(1, 30, 0b001).Read(0, 40, 0b111).Read(1, 50, 0b011).Read(0, 90, 0b111, isFinal: true).Read(1, 91, 0b111, isFinal: true);
        var results = MaelstromResults.Of(played.Workload, played.Result, new NetCounts(16, 16, 20, 18));
        Assert.Equal(2.5, results.ServerMessagesPerOperation);
        Assert.Equal((19, 38), (results.StableLatencyMedianMillis, results.StableLatencyMaxMillis));
        Assert.Equal(
            """
            {:perf {:latency-graph {:valid? true}, :rate-graph {:valid? true}, :valid? true},
             :timeline {:valid? true},
             :exceptions {:valid? true},
             :stats {:valid? true,
                     :count 8,
                     :ok-count 8,
                     :fail-count 0,
                     :info-count 0,
                     :by-f {:broadcast {:valid? true, :count 3, :ok-count 3, :fail-count 0, :info-count 0},
                            :read {:valid? true, :count 5, :ok-count 5, :fail-count 0, :info-count 0}}},
             :availability {:valid? true, :ok-fraction 1.0},
             :net {:all {:send-count 36, :recv-count 34, :msg-count 36, :msgs-per-op 4.5},
                   :clients {:send-count 16, :recv-count 16, :msg-count 16},
                   :servers {:send-count 20, :recv-count 18, :msg-count 20, :msgs-per-op 2.5},
                   :valid? true},
             :workload {:valid? true,
                        :attempt-count 3,
                        :stable-count 3,
                        :lost-count 0,
                        :lost [],
                        :never-read-count 0,
                        :never-read [],
                        :stale-count 2,
                        :stale [1 2],
                        :worst-stale [{:element 2, :outcome :stable, :stable-latency 38}
                                      {:element 1, :outcome :stable, :stable-latency 19}],
                        :duplicated-count 0,
                        :stable-latencies {0 0, 0.5 19, 0.95 38, 0.99 38, 1 38}},
             :lab [],
             :valid? true}

            """.ReplaceLineEndings("\n"),
            results.ToEdn());
    }

    [Fact]
    public void A_stricter_finding_changes_the_whole_verdict_and_not_the_workloads()
    {
        var played = new Played(Options("g-set")).Add(0, 0, new PlainCall("add", Value: 0), 0)
            .Read(0, 90, 0b0, isFinal: true).Read(1, 91, 0b1, isFinal: true);
        var results = MaelstromResults.Of(played.Workload, played.Result, default);
        Assert.Equal(89, results.StableLatencyMaxMillis);
        Assert.Contains(":workload {:valid? true,", results.ToEdn());
        Assert.Matches(@":name ""Every Final Read \(beyond Maelstrom\)"",\s+:verdict :broken,", results.ToEdn());
        Assert.EndsWith(" :valid? false}\n", results.ToEdn());
    }

    [Fact]
    public async Task A_counter_lists_the_sums_that_unknown_adds_allow()
    {
        var (sum, lost) = (0, 0);
        var played = await new Played(Options("g-counter")).Play(60, request =>
        {
            var delta = (int?)request["delta"];
            var isLost = delta == 3 && lost++ == 0;
            sum += isLost ? 0 : delta ?? 0;
            return isLost ? null : delta is null ? $"{{\"type\":\"read_ok\",\"value\":{sum}}}" : "{\"type\":\"add_ok\"}";
        });
        var edn = MaelstromResults.Of(played.Workload, played.Result, default).ToEdn();
        Assert.Contains($":errors nil, :final-reads [{sum} {sum}], :acceptable [[{sum} {sum}] [{sum + 3} {sum + 3}]]", edn);
    }

    [Fact]
    public async Task A_client_is_a_new_process_after_each_unknown_outcome_but_a_lost_read_has_failed()
    {
        var answers = new Queue<string?>([null, null, """{"type":"error","code":20,"text":"no"}""", """{"type":"error","code":13}"""]);
        var played = await new Played(Options("lin-kv", nodes: 1, clients: 2)).Play(4, _ => answers.Dequeue());
        var (results, edn, text) = (MaelstromResults.Of(played.Workload, played.Result, default), new StringWriter(), new StringWriter());
        results.WriteHistoryEdn(edn);
        results.WriteHistoryText(text);
        Assert.StartsWith(
            "{:index 0, :time 0, :type :invoke, :process 0, :f :read, :value [0 nil]}\n"
            + "{:index 1, :time 500000, :type :fail, :process 0, :f :read, :value [0 nil], :error :net-timeout}\n",
            edn.ToString());
        Assert.Equal(
            ["0 :fail :net-timeout", "1 :info :net-timeout", "0 :fail [:key-does-not-exist \"no\"]", "3 :info [:crash nil]"],
            text.ToString().Split('\n').Select(line => line.Split('\t')).Where(line => line.Length == 5)
                .Select(line => $"{line[0]} {line[1]} {line[4]}"));
    }

    [Theory]
    [MemberData(nameof(WorkloadTests.Names), MemberType = typeof(WorkloadTests))]
    public async Task The_judge_reads_the_history_and_agrees(string workload)
    {
        var played = await new Played(Options(workload)).Play(300, Correct(workload));
        var file = Path.Combine(_folder.FullName, "history.edn");
        Assert.Equal(VerdictKind.Holds, played.Result.Verdict);
        await using (var writer = File.CreateText(file))
        {
            MaelstromResults.Of(played.Workload, played.Result, default).WriteHistoryEdn(writer);
        }

        var said = new StringWriter();
        var exit = await LabCommandLine.Run(["judge", file], said);
        Assert.True(exit == 0, $"Exit code {exit}: {said}");
    }

    /// <summary>One copy of the data, for all nodes.</summary>
    private static Func<JsonObject, string?> Correct(string workload)
    {
        var (lists, count) = (new Dictionary<string, List<long>>(), 0);
        return request => $"{{\"type\":\"{request["type"]}_ok\"" + (workload, $"{request["type"]}") switch
        {
            (_, "echo") => $",\"echo\":\"{request["echo"]}\"",
            (_, "generate") => $",\"id\":[\"n\",{++count}]",
            ("broadcast", "read") => $",\"messages\":[{string.Join(',', List(null))}]",
            ("g-set", "read") => $",\"value\":[{string.Join(',', List(null))}]",
            ("lin-kv", "read") => $",\"value\":{Last(request["key"])}",
            (_, "read") => $",\"value\":{List(null).Sum()}",
            (_, "cas") when Last(request["key"]) != $"{request["from"]}" => ",\"type\":\"error\",\"code\":22",
            (_, "send") => $",\"offset\":{Add(request["key"], request["msg"])}{(1L << 53) - 1_000 + List(request["key"]).Count}",
            (_, "poll") =>
                $",\"msgs\":{{{string.Join(',', request["offsets"]!.AsObject().Select(one => Poll(one.Key, (long)one.Value!)))}}}",
            (_, "list_committed_offsets") => ",\"offsets\":{}",
            (_, "commit_offsets") => "",
            (_, "txn") => $",\"txn\":[{string.Join(',', request["txn"]!.AsArray().Select(step => Step(step!)))}]",
            _ => Add(request["key"], request["message"] ?? request["element"] ?? request["delta"] ?? request["value"] ?? request["to"]),
        } + "}";

        List<long> List(JsonNode? key) => lists.GetValueOrDefault($"{key}") ?? (lists[$"{key}"] = []);

        string Last(JsonNode? key) => List(key) is [.., var last] ? $"{last}" : "null";

        string Add(JsonNode? key, JsonNode? value)
        {
            List(key).Add((int)value!);
            return "";
        }

        string Poll(string key, long from)
        {
            var pairs = List(key).Select((message, i) => (Offset: (1L << 53) - 999 + i, message)).Where(one => one.Offset >= from);
            return $"\"{key}\":[{string.Join(',', pairs.Select(one => $"[{one.Offset},{one.message}]"))}]";
        }

        string Step(JsonNode step) => step[2] is not null ? Add(step[1], step[2]) + step.ToJsonString()
            : $"[\"r\",{step[1]},{(workload == "txn-rw-register" ? Last(step[1]) : $"[{string.Join(',', List(step[1]))}]")}]";
    }
}
