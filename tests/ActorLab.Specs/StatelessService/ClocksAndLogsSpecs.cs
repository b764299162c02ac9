using System.Text.Json.Nodes;

namespace ActorLab.Specs.Processes;

/// <summary>
/// Claim: with one clock an hour ahead, then a cut and a kill, each clock algorithm does what it says, the web service answers, and
/// the log is in causal order. They share one lab, because starting it costs more than all the rest.
/// </summary>
[Trait("Tier", "CI")]
public sealed class ClocksAndLogsSpecs
{
    [Fact]
    public async Task A_wrong_clock_a_cut_and_a_kill()
    {
        await using var collector = new Collector();
        await using var lab = await LabProcess.Start("--nodes=3", "--run=web,hybrid,truetime,commit-wait");
        await Says(lab, "clocks skew n2 1h", "is broken");
        await Says(lab, "clocks bound 1s", "below the actual skew", exit: 2);
        await Eventually(lab, "hybrid send n1 --node n2", "n1 refused a timestamp");
        await Eventually(lab, "hybrid send n2 --node n1", "received by n2");
        await lab.Until(async () => (await lab.Pbm("truetime status")).Output.Split("outvoted n2").Length == 4, LabProcess.StartLimit, "all outvote n2");
        var request = await ServedByAnother(lab);

        await Says(lab, "partition isolate n2", "n2");
        await Says(lab, "truetime now --node n2 --timeout 60s", "±");
        await Says(lab, "commit-wait commit --node n2 --timeout 60s", "committed");
        await Says(lab, "commit-wait commit --node n2 --timeout 60s", "committed"); // One commit alone has no order to judge.
        await Says(lab, "truetime status", "last told");
        await Says(lab, "live verdict commit-wait", "holds");
        await Says(lab, "node kill n2", "killed");
        await Says(lab, "commit-wait commit --node n1 --timeout 60s", "committed");
        await Says(lab, "live verdict commit-wait", "External Consistency is broken", exit: 1);
        await Says(lab, "live verdict commit-wait", "because the clock of n2 was off by more than its error bound", exit: 1);
        await Says(lab, "live verdict hybrid", "holds");

        await Says(lab, "web factor 91 --node n2 --timeout 60s", "after 1 retry");
        using var http = lab.Http(LabProcess.StartLimit);
        for (var i = 0; i < 6; i++)
        {
            var answer = JsonNode.Parse(await http.GetStringAsync(new Uri($"http://127.0.0.1:{lab.Run.Port}/web/factor?number=360")))!;
            Assert.Equal([2, 2, 2, 3, 3, 5], answer["factors"]!.AsArray().GetValues<int>());
            Assert.InRange((int)answer["retries"]!, 0, 1);
        }

        Assert.Matches(@"n1 .*forwards to n2\s+.* n2 .*factors 6\s+.* n1 .*answers", (await lab.Pbm($"log tail --request {request}")).Output);
        await Says(lab, "log tail --node n1,n3 --grep \"n2 started\"", "No line matches");
        await IsExported(lab, collector, request);
    }

    /// <returns>The id of a request that went from n1 to n2 and back without a retry.</returns>
    private static async Task<string> ServedByAnother(LabProcess lab)
    {
        var number = 0;
        await lab.Until(
            async () => (await lab.Pbm($"web factor 6 --node n1 --request r{++number}")).Output.Contains("served by n2)", StringComparison.Ordinal),
            LabProcess.StartLimit, "n2 serves a request");
        return $"r{number}";
    }

    private static async Task IsExported(LabProcess lab, Collector collector, string request)
    {
        var url = await collector.Start();
        await Says(lab, "log export", "the export is off");
        await Says(lab, $"log export {url}/mistyped", "exporting");
        await Eventually(lab, "log export", "The last batch was lost");
        await Says(lab, $"log export {url}", "exporting"); // gets the whole backlog
        await Patience.AwaitAssert(
            () =>
            {
                var line = Assert.Single(collector.Logs, log => log.Body == $"request {request}: factors 6");
                var server = Assert.Single(collector.Spans, span => span.Id == line.Span);
                var balancer = Assert.Single(collector.Spans, span => span.Id == server.Parent);
                Assert.Equal(("web/server", "web/balancer", server.Trace, true), (server.Name, balancer.Name, balancer.Trace, balancer.Parent.IsEmpty));
                Assert.Contains(collector.Logs, log => log.Body.StartsWith("n2 started", StringComparison.Ordinal) && log.Span.IsEmpty);
                Assert.Equal(lab.Run.LabId, collector.Resource.GetValueOrDefault("service.namespace"));
            },
            LabProcess.StartLimit);

        await Says(lab, $"log export {url}/wrong", "exporting");
        await Says(lab, "partition heal", ""); // each node logs that
        await Eventually(lab, "log export", "The last batch was lost");
    }

    private static async Task Says(LabProcess lab, string command, string text, int exit = 0)
    {
        var said = await lab.Pbm(command);
        Assert.True(said.Exit == exit && said.Output.Contains(text, StringComparison.Ordinal), $"{command}: {said}");
    }

    private static Task Eventually(LabProcess lab, string command, string text) =>
        lab.Until(async () => (await lab.Pbm(command)).Output.Contains(text, StringComparison.Ordinal), LabProcess.StartLimit, $"{command} says {text}");
}
