using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorLab.Specs.Live;
using ActorLab.Specs.Pages;

namespace ActorLab.Specs.Playground;

/// <summary>Akka.Cluster in the published playground.</summary>
public sealed class AkkaSpecs
{
    private const int RecordedFrames = 17;

    private static readonly string Making = Path.Combine(PageSpecs.Root, "src", "ActorLab.Site", "Making");

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task A_reader_splits_the_cluster_goes_back_heals_it_in_time_and_shares_the_run()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open("#Akka");
        await page.GoToSecond(12);
        Assert.InRange(site.Served.Sum(file => file.Bytes), 1, 9_000_000);
        await page.Shows("run-verdict.holds");

        await page.Press("Split off the oldest");
        await page.Did("partition isolate n1");
        await page.Press("Next event");
        await page.Shows("akka-story li code", "UNREACHABLE");
        await page.GoToSecond(20);
        await page.Shows("[data-node=n1] .resolver", "this side gives way");
        await page.Shows("[data-node=n2] .resolver", "this side stays");
        await page.IsLegible();
        await page.IsAccessible();
        await page.GoToSecond(42);
        await page.Shows("[data-node=n1].down");
        await page.Shows("[data-node=n2] .singleton", "BecomingOldest");
        await page.Shows("run-verdict.undecided");
        await page.Press("Akka's log");
        await page.Press("Show the whole log");
        await page.Shows("dialog .output", "and forming a new cluster");
        await page.Keyboard.PressAsync("Escape");

        await page.GoToSecond(20);
        await page.Type("partition heal");
        await page.Type("actor hierarchy -s akka://bank/user -d 8");
        await page.Type("actor crash /user/display --node n2");
        await page.GoToSecond(30);
        await page.Shows(".waits", "nothing to wait for");
        await page.Shows("[data-node=n2] .actors", "1 restart");

        // A shard that has just moved has no entity yet, and must still be drawn.
        await page.Type("node add");
        await page.GoToSecond(41);
        await page.Shows("[data-node=n4] .shard");

        await page.Press("Save as spec");
        await page.Shows("dialog pre", "LabTest.Simulate<global::ActorLab.Bank.BankApp>");
        await page.Shows("dialog pre", "\"do\":\"cut\"");
        await page.Shows("dialog pre", "Left out: node add.");
        await page.GetByLabel("Write it for").SelectOptionAsync("3");
        await page.Shows("dialog pre", "ActorLab.Testing.Xunit3 and xunit 3");
        await page.Keyboard.PressAsync("Escape");

        var hash = await page.TraceHash();
        var fresh = await site.Open(await page.Link());
        await fresh.Shows(".branches", "B: 41.0 s");
        Assert.Equal(hash, await fresh.TraceHash());
        Assert.Empty(site.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task Settings_in_a_link_are_read_first_and_can_be_corrected_compared_and_shared_without_secrets()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open(ServedSite.LinkTo("""
            {"saved": {"branches": [["@10000000 node kill n1"]], "setup": {"name": "akka",
              "hocon": "db.login = hunter2\nakka.cluster.split-brain-resolver.stable-after = soon\nakka.cluster.gosip-interval = 1s"}}}
            """));
        await page.Shows(".editor", "soon");
        Assert.DoesNotContain(site.Served, file => file.Path.Contains("/engine/", StringComparison.Ordinal));

        await page.Press("Run");
        await page.Shows(".results", "Line 2: stable-after = soon cannot be used");
        await page.Replace("soon", "20s");
        await page.Press("Run");
        await page.Shows("[data-node=n1].down");
        await page.Press("Share");
        Assert.Equal("akka.cluster.split-brain-resolver.stable-after = 20s\n", await page.TextContentAsync("dialog pre"));
        await page.Keyboard.PressAsync("Escape");

        await page.Press("Settings");
        await page.Shows(".results", "Did you mean gossip-interval?");
        await page.Replace("20s", "5s");
        await page.Press("Compare");
        await page.Shows(".comparison table", "stable-after20s5s");
        var outages = await page.Locator(".comparison tr:has-text('Seconds of outage') td").AllTextContentsAsync();
        Assert.InRange((int)JsonNode.Parse(outages[0])!, 35, 50);
        Assert.InRange((int)JsonNode.Parse(outages[1])!, 8, 20);

        await page.Keyboard.PressAsync("Escape");
        await page.ClickAsync("akka-settings .primary");
        await page.WaitForFunctionAsync("() => document.querySelector('run-player').backend.saved?.setup.hocon.includes('= 5s')");
        await page.Press("Compare");
        await page.Shows(".comparison table", "As it ran beforeAs it runs now");
        await page.Shows(".comparison table", "stable-after20s5s");
        Assert.Empty(site.Errors);
    }

    /// <summary>With <c>ACTORLAB_REWRITE=1</c>, it records the opening again.</summary>
    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task The_recorded_opening_plays_before_the_engine_has_come_and_is_what_the_engine_makes()
    {
        await using var site = await ServedSite.Start();
        var packs = new TaskCompletionSource();
        site.Packs = packs.Task;
        var page = await site.Open("#akka");
        await page.Shows("akka-stage .singleton.runs", "tickets");
        packs.SetResult();
        await page.GoToSecond(0);

        var frames = new JsonArray(await page.AskEngine("""{"do": "open", "saved": {"setup": {"name": "akka"}}}"""));
        while (frames.Count < RecordedFrames)
        {
            frames.Add(await page.AskEngine("""{"do": "next"}"""));
        }

        var file = Path.Combine(Making, "akka-opening.json.gz");
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            await using var writer = new StreamWriter(new GZipStream(File.Create(file), CompressionLevel.SmallestSize));
            await writer.WriteAsync(frames.ToJsonString());
        }

        await using var recorded = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        Assert.Equal(frames.ToJsonString(), (await JsonNode.ParseAsync(recorded))!.ToJsonString());
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_link_of_each_question_shows_its_answer()
    {
        await using var site = await ServedSite.Start();
        var page = await site.Open();
        foreach (var question in JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(Making, "akka-questions.json")))!.AsArray())
        {
            await page.Visit($"#akka/{question!["name"]}");
            await page.Shows(".running .question", $"{question["title"]}");
            await page.Shows(":is(akka-story, run-verdict)", $"{question["shows"]}");
            await page.IsLegible();
        }

        Assert.Empty(site.Errors);
    }
}
