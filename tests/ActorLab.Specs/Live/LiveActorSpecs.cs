using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Live;

/// <summary>What a lab of real processes tells its page about actors and events. These specs need no browser.</summary>
[Trait("Tier", "CI")]
public sealed class LiveActorSpecs
{
    [Fact]
    public async Task A_lab_shows_its_actors_and_names_its_events()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--store=memory", "--run=raft,crdt");
        using var page = lab.Http(LabProcess.StartLimit);
        page.BaseAddress = new Uri($"http://127.0.0.1:{lab.Run.Port}/live/api/");
        page.DefaultRequestHeaders.Authorization = null;
        const string server = "actor?scenario=raft&actor=n1/server";
        Assert.Equal(HttpStatusCode.Unauthorized, (await page.GetAsync(server)).StatusCode);
        page.DefaultRequestHeaders.Authorization = new("Bearer", (await lab.Pbm("live link --watch")).Output.Trim().Split('#')[1]);
        using var frames = new StreamReader(await page.GetStreamAsync("frames"));
        await Shows(frame => frame["nodes"]!.AsArray().All(node => $"{node!["life"]}" == "running"), "all nodes are watched");

        await Says("raft put colour red --node n1 --timeout 60s", 0, "");
        await Says("crdt counter add likes 7", 0, "");
        await Shows(frame => FieldsOf(frame, "client").Contains("put colour red"), "the client shows its command");
        await Shows(frame => FieldsOf(frame, "replicator").Count(text => text == "7") == 3, "each replicator shows the counter");
        await Shows(frame => HasEvent(frame, "scenario", "raft"), "a highlight is an event");

        var details = (await page.GetFromJsonAsync<JsonNode>(server))!;
        Assert.Contains("class RaftServer", $"{details["source"]}", StringComparison.Ordinal);
        await Says("actor fields n1/server", 0, @"n1 +/user/raft/server +CurrentTerm \(on disk\) +[1-9]");
        await Says("actor fields replicator", 0, "(?s)n1 .*counter likes +7.*n3 .*counter likes +7");
        await Says("actor fields n7/server", 1, "No actor n7/server");
        var request = Regex.Match((await lab.Pbm("message list colour --show requests")).Output, @"ms +(\d+) +n1/client is asked");
        await Says($"message follow {request.Groups[1]}", 0, @"(?s)n1/client is asked.*n1/client sends.* arrived");
        Assert.DoesNotContain("message list", (await lab.Pbm("live spec raft --print")).Output, StringComparison.Ordinal);

        await Says("node kill n1", 0, "");
        await Says("actor fields n1/server", 1, "n1 is down");
        Assert.Equal(HttpStatusCode.NotFound, (await page.GetAsync(server)).StatusCode);
        await Shows(frame => HasEvent(frame, "text", "n1 goes down"), "the crash is an event");

        Task Shows(Func<JsonNode, bool> condition, string what) => lab.Until(
            async () => condition(JsonNode.Parse((await frames.ReadLineAsync().WaitAsync(LabProcess.StartLimit))!)!),
            LabProcess.StartLimit, what);

        async Task Says(string line, int exit, string pattern)
        {
            var said = await lab.Pbm(line);
            Assert.True(said.Exit == exit, $"{line}: {said}");
            Assert.Matches(pattern, said.Output);
        }
    }

    private static bool HasEvent(JsonNode frame, string field, string value) =>
        frame["events"]!.AsArray().Any(moment => $"{moment![field]}" == value);

    private static IEnumerable<string> FieldsOf(JsonNode frame, string role) =>
        from scenario in frame["scenarios"]!.AsArray()
        from part in scenario!["parts"]!.AsArray()
        from actor in part!["actors"]?.AsArray() ?? []
        where $"{actor!["role"]}" == role
        from field in actor!["fields"]!.AsArray()
        select $"{field!["text"]}";
}
