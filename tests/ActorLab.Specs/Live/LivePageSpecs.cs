using System.Net;
using ActorLab.Console;
using ActorLab.Specs.Playground;
using ActorLab.Specs.Processes;
using Microsoft.Playwright;

namespace ActorLab.Specs.Live;

/// <summary>The live page of a lab of real processes, in a real browser.</summary>
[Trait("Tier", "CI")]
public sealed class LivePageSpecs
{
    private const string Markup = "<img src=x>it's";

    [ProgramFact("chromium", "chromium")]
    public async Task A_new_user_breaks_the_cluster_with_the_mouse_and_reads_the_verdict()
    {
        // Patient followers, so that a busy machine does not depose leaders.
        await using var lab = await LabProcess.Start(
            "--settings", "actorlab.raft.election-timeout-earliest=1s", "actorlab.raft.election-timeout-latest=2s", "actorlab.raft.heartbeat-interval=200ms");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());
        await page.Shows(".headline", "leads, 5 of 5 up");
        Assert.Equal(5, await page.Locator(".node").CountAsync());

        await CutOffTheLowerTwo(page);
        await page.Did("partition split 'n1,n2,n3|n4,n5'");
        await page.Shows(".side[data-nodes='n4,n5'] .node[data-node=n4]", "candidate");
        await page.Put("n4", "colour", "red", "1s", "no effect");
        await page.Shows(".operations li:has-text('refused')", "put colour red");
        await page.Press("partition");
        await page.Shows("space-time-diagram .chosen-event");
        await page.Keyboard.PressAsync("Escape");
        await page.PressAsync(".node[data-node=n1]", "Enter");
        await page.Shows(".menu", "CurrentTerm = ");
        await page.Locator("text=Heal → n4").PressAsync("Enter");
        await page.Shows(".done li:first-child", "11 of 20");
        await page.Press("Heal all links");
        await page.Put("n4", "colour", Markup, "60s", "done");
        var script = await page.Save("Save script");
        await page.Press("Save as spec");
        await page.Shows("dialog pre", "TestConductor.IsolateAsync(");
        await page.GetByLabel("Write it for").SelectOptionAsync("3");
        await page.Shows("dialog pre", "ActorLab.Testing.Xunit3 and xunit 3");
        await page.Keyboard.PressAsync("Escape");

        await page.Press("Break a mutant");
        await page.Press("Break snapshot:drops-channel-state");
        await page.Shows("run-verdict.broken", "and 0 in channels");
        Assert.Equal(1, (await lab.Pbm("live verdict mutant:snapshot:drops-channel-state")).Exit);
        await page.Press("Show that moment");
        await page.Locator("space-time-diagram").GetByText("Recorded Total is false from here on").WaitForAsync();
        await page.Shows(".whole h2", "the past");
        await page.Keyboard.PressAsync("Escape");
        await page.Press("raft");

        await page.Press("Kill the leader");
        await page.Shows(".node.down");
        await page.Shows(".headline", "leads, 4 of 5 up");
        await page.Shows("run-verdict.holds", "6 properties hold");
        var plan = FaultJson.Read(await File.ReadAllTextAsync(await page.Save("Save fault plan")));
        Assert.Equal(["Cut", "Cut", "Heal", "Crash"], plan.Schedule.Select(fault => fault.Action.GetType().Name).Where(name => name != "SetLinks"));

        await page.Press("Start all");
        await page.Did("node start");
        Assert.Equal(0, (await lab.Pbm("raft delete colour --timeout 60s")).Exit);
        await RunScript(lab, script);
        Assert.Equal(Markup, (await lab.Pbm("raft get colour --timeout 60s")).Output.Trim());
        await page.Shows("run-verdict.holds", "6 properties hold");
        await page.IsLegible();
        await page.IsAccessible();
        Assert.Empty(browser.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_page_says_what_is_wrong_and_never_that_something_unjudged_holds()
    {
        await using var lab = await LabProcess.Start("--nodes=1", "--store=memory");
        await using var browser = await LiveBrowser.Start();
        var link = await lab.NewLink();
        var page = await browser.Open(link);
        await page.Shows(".headline", "n1 leads");
        Assert.DoesNotContain("#", page.Url, StringComparison.Ordinal);
        await OnlyItsOwnRequestsAreServed(lab, await page.EvaluateAsync<string>("sessionStorage.token"));

        Assert.Equal(0, (await lab.Pbm($"raft put \"{Markup}\" {new string('x', 1 << 20)} --timeout 60s")).Exit);
        await page.Shows(".operations li", Markup);
        await page.Shows("run-verdict.holds", "3 properties hold");
        Assert.Equal(0, await page.Locator("main img").CountAsync());

        var second = await browser.Open(link);
        await second.Shows("page-notice", "already used");
        await lab.Pbm("live close");
        await page.Shows("page-notice", "live link");
        await page.Shows("run-verdict.undecided", "Not checked since");

        await second.EvaluateAsync("link => { location.href = link; }", await lab.NewLink());
        await second.Shows("run-verdict.holds");
        await lab.End();
        await second.Shows("page-notice", "The lab has ended");
        await second.Shows("run-verdict.undecided", "Not checked since");
        Assert.Empty(Directory.GetFiles(lab.Folder, "*.turns", SearchOption.AllDirectories));
        Assert.Empty(browser.Errors);
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_replicator_has_no_turns_and_is_judged_by_the_history_of_its_load()
    {
        await using var lab = await LabProcess.Start("--nodes=2", "--store=memory", "--run=crdt");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());

        Assert.Equal(0, (await lab.Pbm("live load crdt 20")).Exit);
        await page.Shows("run-verdict.holds");

        // The judge knows of no such add, so to it the replicas have made one up.
        Assert.Equal(0, (await lab.Pbm("crdt counter add load 1000000")).Exit);
        await page.Shows("run-verdict.broken", "Counter");
        Assert.Equal(1, (await lab.Pbm("live verdict crdt")).Exit);
        Assert.Empty(browser.Errors);
    }

    private static async Task CutOffTheLowerTwo(IPage page)
    {
        var (upper, lower) = (await Box("n3"), await Box("n4"));
        var y = (upper.Y + upper.Height + lower.Y) / 2;
        await page.Mouse.MoveAsync(upper.X, y);
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(upper.X + upper.Width, y, new() { Steps = 3 });
        await page.Mouse.UpAsync();

        async Task<LocatorBoundingBoxResult> Box(string node) => (await page.Locator($".node[data-node={node}]").BoundingBoxAsync())!;
    }

    private static async Task RunScript(LabProcess lab, string path)
    {
        var text = new StringWriter();
        using var lines = File.OpenText(path);
        using var client = new PbmClient(new PbmAddress("127.0.0.1", lab.Run.Port), () => LabToken.Read(lab.Run.TokenFile));
        var exit = await PbmScript.Run(new PbmSession(client, new PbmIo(TextReader.Null, text, text)), new PbmOptions(), lines, CancellationToken.None);
        Assert.True(exit == 0, text.ToString());
    }

    private static async Task OnlyItsOwnRequestsAreServed(LabProcess lab, string session)
    {
        using var http = lab.Http(LabProcess.StartLimit);
        var own = $"http://127.0.0.1:{lab.Run.Port}";
        Assert.Equal(HttpStatusCode.OK, await Get("live/api/offers", session, ("Origin", own)));
        Assert.Equal(HttpStatusCode.Unauthorized, await Get("live/api/offers", "wrong"));
        Assert.Equal(HttpStatusCode.Unauthorized, await Get("LIVE/API/pbm/definitions", "wrong"));
        Assert.Equal(HttpStatusCode.Unauthorized, await Get("lab", session));
        Assert.Equal(HttpStatusCode.Forbidden, await Get("lab", LabToken.Read(lab.Run.TokenFile), ("Origin", own)));
        Assert.Equal(HttpStatusCode.Forbidden, await Get("live/api/offers", session, ("Origin", "http://127.0.0.1:1")));
        Assert.Equal(HttpStatusCode.Forbidden, await Get("live/", session, ("Host", "other.invalid")));
        Assert.Equal(HttpStatusCode.BadRequest, (await http.PostAsJsonAsync($"{own}/live/session", 7)).StatusCode);

        async Task<HttpStatusCode> Get(string path, string token, params (string Name, string Value)[] headers)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"{own}/{path}") { Headers = { Authorization = new("Bearer", token) } };
            Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
            using var response = await http.SendAsync(request);
            return response.StatusCode;
        }
    }
}
