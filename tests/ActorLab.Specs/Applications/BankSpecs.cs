using System.Text.RegularExpressions;
using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab up --run akka</c>, at Akka's default timings.</summary>
public sealed class BankSpecs
{
    private const string AllHold = "(?s)One Instance +holds.*No Lost Writes +holds.*Whole Cluster +holds(?=.*Recovery +holds)";

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "CI")]
    public async Task It_serves_a_judged_load_with_nothing_to_build()
    {
        await using var lab = await LabProcess.Start("--run", "akka", "--nodes", "1");
        await lab.Shows("live verdict", AllHold);
        Assert.Contains("balance is 5", await lab.Succeeds("bank deposit zoë 5"), StringComparison.Ordinal);
        Assert.Contains("n1 answers: done", await lab.Succeeds("client write account-3 2"), StringComparison.Ordinal);
        Assert.Matches("n1 answers: [1-9]", await lab.Succeeds("client read account-3"));
        Assert.Matches("n1 answers: [1-9]", await lab.Succeeds("client call visit"));
        Assert.Equal(2, (await lab.Pbm("live load raft 5")).Exit);
        Assert.Equal(2, (await lab.Pbm("node starve n1 --share 0")).Exit);
        Assert.Equal(2, (await lab.Pbm("cluster down -a nowhere")).Exit);

        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());
        await page.Shows("akka-stage .singleton.runs", "tickets");
        await page.ClickAsync("akka-stage .name");
        await page.Press("Its actors…");
        await page.Press("Crash /user/display");
        await page.Shows("akka-stage .actors", "1 restart");
        Assert.Empty(browser.Errors);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_cluster_that_is_whole_but_leaves_its_tickets_unanswered_is_not_green()
    {
        await using var lab = await LabProcess.Start(
            "--run", "akka", "--nodes", "1", "--settings", "akka.cluster.singleton-proxy.singleton-name=other",
            "akka.cluster.split-brain-resolver.stable-after=5s");
        await lab.Shows("live verdict", "(?s)Whole Cluster +holds.*Recovery +not checked +The last .* got no answer");
        await lab.Shows("live verdict", "Recovery +broken");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_added_node_takes_over_and_is_still_there_in_the_next_lab()
    {
        await using var lab = await LabProcess.Start("--run", "akka", "--nodes", "2");
        await lab.Succeeds("node add");
        await lab.Shows("live verdict", $"{AllHold}.*n1, n2, n3");
        Assert.Contains("goes to n1", await lab.Succeeds("cluster leave"), StringComparison.Ordinal);
        await lab.Shows("live verdict", AllHold);

        await lab.Succeeds("node starve n3");
        await lab.Shows("cluster show --node n2", "n3 .* unreachable");
        Assert.Equal(0, await lab.End());
        await lab.UntilNoNodeIsLeft();

        await using var next = await LabProcess.StartOn(lab.Folder, "--run", "akka", "--nodes", "2");
        await next.Shows("live verdict", $"{AllHold}.*n1, n2, n3");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_saved_plan_has_the_faults_of_journals_and_starts_no_node_that_stayed_down()
    {
        await using var lab = await LabProcess.Start("--run", "akka", "--nodes", "1");
        foreach (var line in (string[])["journal slow 10ms", "node kill n1", "journal kill n1", "journal heal", "partition heal"])
        {
            await lab.Succeeds(line);
        }

        var actions = Regex.Matches(await lab.Succeeds("live plan"), @"""do"": ?""(\w+)""").Select(match => match.Groups[1].Value);
        Assert.Equal(["journal", "crash", "journal"], actions);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_saved_spec_leaves_out_no_settings_if_none_were_given()
    {
        await using var lab = await LabProcess.Start("--run", "akka", "--nodes", "1");
        var spec = await lab.Succeeds("live spec --print --xunit 3");
        Assert.DoesNotContain("Left out", spec, StringComparison.Ordinal);
        Assert.Contains("ActorLab.Testing.Xunit3 and xunit 3", spec, StringComparison.Ordinal);
        Assert.Equal(2, (await lab.Pbm("live spec --xunit 4")).Exit);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Auto_down_leaves_two_clusters_and_two_singletons()
    {
        await using var lab = await LabProcess.Start(
            "--run", "akka", "--settings", "akka.cluster.downing-provider-class=\"\"",
            "--settings", "akka.cluster.auto-down-unreachable-after=5s");
        await lab.Succeeds("partition isolate n1");
        await lab.Shows("live verdict", "One Instance +broken");
        await lab.Shows("cluster show --node n1", "Count: 1");
        await lab.Succeeds("partition heal");
        await lab.Shows("live verdict", "Whole Cluster +broken");
        await lab.Shows("live spec --print", "(?s)Left out: the setting akka.cluster.auto-down-unreachable-after.*Assert.Fail");
    }
}
