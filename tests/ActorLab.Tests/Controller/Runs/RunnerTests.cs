using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Testing.Names;

namespace ActorLab.Tests.Runs;

public sealed class RunnerTests
{
    private static readonly ScriptedFault CutOffN1 = new(TimeSpan.Zero, new FaultAction.Cut([new Link(n1, n2)]));

    [Fact]
    public async Task A_killed_node_is_started_again_and_has_to_serve()
    {
        var result = await Do(new FakeNodes().Run(new ScriptedFault(TimeSpan.Zero, new FaultAction.Crash(n1))));

        Assert.Equal(VerdictKind.Holds, result.Verdict);
        Assert.StartsWith("killed n1, the leader", Assert.Single(result.Faults).Effect);
        Assert.All(result.Recovery!.Served, node => Assert.NotNull(node.After));
        Assert.All(
            result.History.Operations.Where(one => one.Client.Node == n1 && one.Outcome == Outcome.Ok),
            one => Assert.True(one.CompletedAt >= result.HealedAt));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_node_that_runs_and_never_serves_breaks_recovery()
    {
        var result = await Do(new FakeNodes { Refuses = node => node == n2 }.Run() with { RecoversWithin = TimeSpan.FromSeconds(2) });

        Assert.Equal(VerdictKind.Violated, result.Verdict);
        Assert.Matches(@"^Recovery: n2 did not serve within 2s, .* No leader is known\.$", result.Sentence);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_node_that_only_loses_against_the_others_has_recovered()
    {
        var othersAsked = 0;
        var nodes = new FakeNodes { Refuses = node => Interlocked.Exchange(ref othersAsked, node == n2 ? 0 : 1) == 1 && node == n2 };

        var result = await Do(nodes.Run() with { Pace = new Pace(1, 300), RecoversWithin = TimeSpan.FromSeconds(6) });

        Assert.Equal(VerdictKind.Holds, result.Verdict);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Tier", "CI")]
    public async Task After_a_quiet_end_every_node_is_asked_again(bool isSilent)
    {
        var nodes = new FakeNodes { Ignores = node => isSilent && node == n2 };
        var quiet = new QuietEnd(TimeSpan.Zero, TimeSpan.Zero, (send, _) => send(nodes.Next(nodes.Clients[0], 0, 0, 1))) { Probes = true };

        var result = await Do(nodes.Run(CutOffN1) with { Quiet = quiet, RecoversWithin = TimeSpan.FromSeconds(isSilent ? 2 : 20) });

        Assert.Equal(isSilent ? VerdictKind.Violated : VerdictKind.Holds, result.Verdict);
        Assert.Matches(isSilent ? @"^Recovery: n2 did not serve .* n2 did not answer\.$" : "Recovery held", result.Sentence);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_run_that_needs_a_fault_holds_only_if_one_has_an_effect()
    {
        var spared = await Do(new FakeNodes().Run() with { NeedsFault = true });
        var idle = await Do(new FakeNodes { TalksOverCuts = false }.Run(CutOffN1) with { NeedsFault = true });
        var cut = await Do(new FakeNodes { TalksOverCuts = true }.Run(CutOffN1) with { NeedsFault = true });

        Assert.Equal((VerdictKind.Undecided, VerdictKind.Undecided, VerdictKind.Holds), (spared.Verdict, idle.Verdict, cut.Verdict));
        Assert.StartsWith("Faults Strike: No fault struck", spared.Sentence);
    }

    [Fact]
    public void A_process_that_never_starts_is_no_verdict_on_the_algorithm()
    {
        var served = new History([new HistoryOperation(new Address(n1, "client"), 1, "get", 0, 1, Outcome.Ok, "")]);

        Assert.Equal(VerdictKind.Undecided, new Recovery([(n1, 5), (n2, null)], AllUp: null, TimeSpan.FromSeconds(1)).Judge(served).Verdict);
    }

    [Fact]
    public void An_operation_that_was_meant_to_be_sent_once_may_be_refused_for_good()
    {
        var first = new HistoryOperation(new Address(n1, "client"), 1, "leave", 0, 1, Outcome.Ok, "");
        var history = new History([first, first with { Number = 2, Outcome = Outcome.Failed, Reason = "It has left." }]);
        var recovery = new Recovery([(n1, null)], AllUp: 0, TimeSpan.FromSeconds(1));

        Assert.Equal(VerdictKind.Violated, recovery.Judge(history).Verdict);
        Assert.Equal(VerdictKind.Undecided, recovery.Judge(history, canAlwaysSucceed: false).Verdict);
    }

    [Fact]
    public async Task A_run_in_which_nothing_succeeded_is_undecided()
    {
        var result = await Do(new FakeNodes { Refuses = _ => true }.Run() with { RecoversWithin = TimeSpan.FromMilliseconds(200) });

        Assert.Equal(VerdictKind.Undecided, result.Verdict);
        Assert.StartsWith("No operation succeeded", result.Sentence);
    }

    [Fact]
    public async Task Recovery_alone_is_not_green() =>
        Assert.Equal(VerdictKind.Undecided, (await Do(new FakeNodes { Findings = [new("Own", Basis.Turns, VerdictKind.NotJudged, "")] }.Run())).Verdict);

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public async Task Turns_that_were_not_judged_matter_only_without_a_judge_of_the_history(bool hasJudge, bool holds)
    {
        var run = new FakeNodes { Findings = [new("Own", Basis.Turns, VerdictKind.Undecided, "The feed has a gap.")] }.Run();

        var result = await Do(hasJudge ? run with { Judges = [(_, _) => new RunFinding("Echo", Basis.Clients, VerdictKind.Holds, "")] } : run);

        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Undecided, result.Verdict);
    }

    [Theory]
    [InlineData(true, "cut links of n1, the leader; 1 message lost")]
    [InlineData(false, "cut links of n1, the leader; 0 messages lost")]
    public async Task A_fault_bites_only_if_something_comes_of_it(bool talks, string effect)
    {
        var bite = Assert.Single((await Do(new FakeNodes { TalksOverCuts = talks }.Run(CutOffN1))).Faults);

        Assert.Equal((talks, effect), (bite.DidBite, bite.Effect));
    }

    [Fact]
    public async Task An_interrupted_run_is_judged_and_its_faults_are_taken_back()
    {
        using var stop = new CancellationTokenSource();
        var (nodes, asked, judged) = (new FakeNodes(), 0, 0);
        nodes.Asked = () => _ = Interlocked.Increment(ref asked) == 10 ? stop.CancelAsync() : null;
        var run = nodes.Run(CutOffN1) with { Time = TimeSpan.FromHours(1), Judges = [Count] };

        var result = await Runner.Do(run, _ => { }, stop.Token);

        Assert.Equal(VerdictKind.Undecided, result.Verdict);
        Assert.StartsWith("The run was interrupted", result.Sentence);
        Assert.InRange(judged, 10, int.MaxValue);
        Assert.True(nodes.IsTakenBack);

        RunFinding Count(History history, CancellationToken _) =>
            new("Echo", Basis.Clients, VerdictKind.Holds, $"{judged = history.Operations.Count}");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_interruption_ends_a_search_that_would_not_end()
    {
        using var stop = new CancellationTokenSource();

        var result = await Runner.Do(new FakeNodes().Run() with { Judges = [Search] }, _ => { }, stop.Token);

        Assert.Equal((VerdictKind.Undecided, "Search: It was stopped."), (result.Verdict, result.Sentence));

        RunFinding Search(History history, CancellationToken stopped)
        {
            stop.Cancel();
            Assert.False(stopped.IsCancellationRequested, "A judge gets some time to finish.");
            Assert.True(stopped.WaitHandle.WaitOne(TimeSpan.FromMinutes(1)));
            return new("Search", Basis.Clients, VerdictKind.Undecided, "It was stopped.");
        }
    }

    [Fact]
    public async Task What_the_nodes_find_broken_ends_the_run()
    {
        var run = new FakeNodes { Findings = [new("Own", Basis.Turns, VerdictKind.Violated, "Two leaders.")] }.Run() with { Time = TimeSpan.FromHours(1) };

        var result = await Do(run);

        Assert.Equal("Own: Two leaders.", result.Sentence);
        Assert.Null(result.Recovery);
    }

    [Fact]
    public async Task The_seed_decides_what_each_client_asks_for()
    {
        var firsts = await Task.WhenAll(new[] { 7, 7, 8 }.Select(async seed =>
            (await Do(new FakeNodes().Run() with { Seed = seed })).History.Operations.First(one => one.Client.Node == n2).Command));

        Assert.Equal(firsts[0], firsts[1]);
        Assert.NotEqual(firsts[0], firsts[2]);
    }

    [Fact]
    public async Task A_pace_never_runs_ahead_of_its_rate()
    {
        var (began, done) = (System.Diagnostics.Stopwatch.StartNew(), 0);

        await new Pace(Clients: 8, Rate: 200).Drive(_ => Task.FromResult(Interlocked.Increment(ref done) < 40), CancellationToken.None);

        Assert.InRange(done, 40, 10 + (200 * began.Elapsed.TotalSeconds));
    }

    [Fact]
    public async Task A_node_that_ends_at_its_first_write_after_the_healing_breaks_the_run()
    {
        var nodes = new FakeNodes();
        nodes.WriteEnds = _ =>
        {
            nodes.Findings = [.. nodes.Findings, new("Running", Basis.Nodes, VerdictKind.Violated, "n1 ended.")];
            return new CallEnd(Outcome.Failed, null, "n1 is down.");
        };
        Assert.Equal("Running", (await Do(nodes.Run())).Failure?.Name);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_run_whose_failure_is_excused_must_still_take_writes()
    {
        var nodes = new FakeNodes { WriteEnds = _ => new CallEnd(Outcome.Unknown, null, "AskTimeoutException") { IsTimeout = true } };
        var run = nodes.Run() with
        {
            RecoversWithin = TimeSpan.FromSeconds(2),
            Judges = [(_, _) => new("Set", Basis.Clients, VerdictKind.Violated, "An element is lost.")],
            Excuse = (result, _, _) => [.. result.Findings.Select(one => one with { Verdict = VerdictKind.Holds })],
        };
        Assert.Contains("took no write", (await Do(run)).Failure?.Sentence, StringComparison.Ordinal);
    }

    private static Task<RunResult> Do(Run run) => Runner.Do(run, _ => { }, CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(1));
}
