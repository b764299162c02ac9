using System.Text.Json.Nodes;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary><c>lab simulate --test</c>, with the methods of <c>tests/fixtures/LocalActors</c>.</summary>
[Trait("Tier", "CI")]
public sealed class LocalActorSpecs : IDisposable
{
    private readonly Workplace _here = new();

    [Theory]
    [InlineData("Everything")]
    [InlineData("Waits_end_on_time", "--stall=0")]
    [InlineData("Locks_keep_others_out")]
    [InlineData("Nobody_types")]
    [InlineData("Fresh.Statics")]
    [InlineData("A_finalizer_with_a_monitor_changes_no_step", "--strategy=uniform")] // a switch of threads would be a step
    [InlineData("A_finalizer_with_a_lock_changes_no_step", "--strategy=uniform")]
    [InlineData("WithTestKit.Expects")]
    [InlineData("FalseAlarms.Generic_message")]
    [Trait("Tier", "Weekly")]
    public async Task Ordinary_code_holds_and_repeats(string test, params string[] more) =>
        Assert.Contains("2 runs repeated", await Simulate(0, test, ["--runs", "45", .. more]), StringComparison.Ordinal);

    [Theory]
    [InlineData("Wrong.Multicast", @"joins a multicast group through .* in Wrong.Multicast \(Wrong.cs, line \d+\)")]
    [InlineData("Wrong.UnixSocket", "opens a Unix socket through new Socket in Wrong.UnixSocket")]
    [InlineData("Wrong.NativeSocket", @"opens a native socket.* in Wrong.\w+ \(Wrong.cs, line \d+\)")]
    [InlineData("Wrong.Program", "starts the program true")]
    [InlineData("Wrong.Spin", "waits for the clock in a loop")]
    [InlineData("Wrong.Restless", "has not come to rest .* continues Wrong.Restless")]
    [InlineData("Restarts", @"(?s)loop of restarts.*/user/loader throws .*line \d+\): No prices.*last error .*No prices.*report.html")]
    [InlineData("Wrong.Native", "Two runs of seed 2 differ. They part at step .* native code")]
    [Trait("Tier", "Weekly")]
    public async Task What_escapes_or_does_not_repeat_is_undecided(string test, string sentence) =>
        Assert.Matches(sentence, await Simulate(3, test, "--runs", "5"));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_mailbox_keeps_its_throughput() =>
        Assert.Contains("all hold", await Simulate(0, "FalseAlarms.Throughput", "--runs", "5"), StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_that_is_loaded_afresh_keeps_nothing() =>
        Assert.Matches("all hold", await Simulate(0, "Fresh.Statics", "--runs=3", "--load-afresh", "--stall=0"));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Threads_switch_at_the_atomic_operations_of_the_user()
    {
        var output = await Simulate(1, "Wrong.CheckThenAct", "--runs", "600", "--keep-going");
        foreach (var strategy in (string[])["uniform 0", "priorities 0", "starve 0", "stalls 0", @"threads [1-9]\d?"])
        {
            Assert.Matches($"{strategy} of (39|40)", output); // seed 1 is first come, first served
        }

        Assert.Matches(@"other work runs while a thread is at Wrong.cs, line \d+", output);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task They_switch_in_a_package_only_on_request()
    {
        await Simulate(0, "CheckThenActInAPackage", "--runs=200");
        var failed = Workplace.RunsIn(await Simulate(1, "CheckThenActInAPackage", "--runs=200", "--preempt=Akka", "--json"))[^1];
        await _here.Lab(1, "replay", (string)failed["replay"]!);
        Assert.Contains("has no package \"Polly\"", await Simulate(2, "Race", "--preempt=Polly"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_deadlock_says_which_thread_waits_where_and_for_whom()
    {
        var output = await Simulate(1, "LocksInTwoOrders", "--stall=0");
        const string place = @"in Wrong.LocksInTwoOrders \(Wrong.cs, line \d+\)";
        Assert.Matches($"the thread \"other\" waits {place} for a lock that thread . has", output);
        Assert.Matches($"thread . waits {place} for a lock that the thread \"other\" has", output);
    }

    [Fact]
    public async Task A_race_is_found_under_some_schedules_and_its_file_replays_it()
    {
        var runs = Workplace.RunsIn(await Simulate(1, "Race", "--runs", "20", "--keep-going", "--json"));
        Assert.Equal(["broken", "holds"], runs.Select(run => (string)run["verdict"]!).Distinct().Order());
        var failed = runs.First(run => run["replay"] is not null);
        Assert.Contains((string)failed["traceHash"]!, await _here.Lab(1, "replay", (string)failed["replay"]!), StringComparison.Ordinal);

        // Without its schedule and with another hash, it is as if the code had changed.
        var file = Path.Combine(_here.Folder, (string)failed["replay"]!);
        var kept = JsonNode.Parse(await File.ReadAllTextAsync(file))!;
        kept["traceHash"] = "0";
        kept["firstCome"]!["departures"] = new JsonArray();
        await File.WriteAllTextAsync(file, kept.ToJsonString());
        var replayed = await LabTest.Replay<LocalActorSpecs>(file);
        replayed.RequireBroken();
        Assert.Matches(@"fails under [1-9]\d? of 100 schedules", replayed.Output);
    }

    [Theory]
    [InlineData("Deadlock", "still waiting")]
    [InlineData("Never_true", "Assert.Equal() Failure")]
    [InlineData("Exits", "exited with code 0")]
    [Trait("Tier", "Weekly")]
    public async Task A_test_that_never_returns_is_broken(string test, string sentence) =>
        Assert.Contains(sentence, await Simulate(1, test), StringComparison.Ordinal);

    [Theory]
    [InlineData("Nothing", "no method called Nothing")]
    [InlineData("Unawaited", "is async void")]
    [Trait("Tier", "Weekly")]
    public async Task A_test_that_cannot_be_run_is_bad_input(string test, string sentence) =>
        Assert.Contains(sentence, await Simulate(2, test), StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task From_xunit_a_failure_names_its_seed_and_its_replay()
    {
        var run = await LabTest.Explore<LocalActorSpecs>(nameof(FirstComeFirstServed), runs: 30);
        Assert.Matches(@"(?s)seed \d+: broken.*lab replay \S+run.json", Assert.Throws<SpecFailure>(run.RequireHolds).Message);
    }

    public void Dispose() => _here.Dispose();

    private static async Task FirstComeFirstServed()
    {
        var (first, second) = (Task.Run(() => 1), Task.Run(() => 2));
        Assert.Same(first, await Task.WhenAny(first, second));
    }

    private Task<string> Simulate(int exit, string test, params string[] more) =>
        _here.Lab(exit, ["simulate", "--app", Apps.LocalActors, "--test", test, "--threads", "1", .. more]);
}
