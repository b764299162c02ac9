using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>Claim: a wrong program is not green, and a correct one is not red, because of what its host does or leaves out.</summary>
[Trait("Tier", "CI")]
public sealed class VerdictSpecs : IDisposable
{
    private const string Unanswered = @"Own Requests Are Answered: While no fault was in force, \d+ of the program's \d+ Ask.* Forgotten";

    private static readonly string App = Apps.Verdicts;

    private readonly Workplace _here = new();

    [Fact]
    public Task Simulated_nodes_differ_in_the_hash_codes_that_dotnet_randomizes() => RequireOwnHashes("simulate");

    [Fact]
    [Trait("Tier", "Weekly")]
    public Task Real_processes_differ_in_the_same_hash_codes() => RequireOwnHashes("test", "--recovery=10s");

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("simulate", "hash-code", 1)]
    [InlineData("test", "hash-code", 1)]
    [InlineData("simulate", "stable", 0)]
    [InlineData("simulate", "needs-message", 0)]
    public async Task Shard_ids_that_differ_between_nodes_fail_before_any_entity_starts(string command, string way, int exit)
    {
        var output = await _here.Lab(
            exit, command, "--app", App, "--arg=shards", $"--arg={way}", "--faults=none", "--time=2s", "--shrink-time=0");
        Assert.Equal(exit == 1, output.Contains("Shard Ids Agree: The region tills puts the entity", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Nodes_that_each_are_their_own_first_seed_node_are_undecided_under_the_labs_seed_nodes() => Assert.Matches(
        @"One First Seed Node: n\d and n\d each begin",
        await _here.Lab(3, "simulate", "--app", App, "--arg=seeds", "--arg=self-first", "--faults=none", "--time=2s"));

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("self-last")]
    [InlineData("self-only")]
    [InlineData("of-first-node")]
    public async Task Seed_nodes_that_may_be_right_leave_a_program_green(string list) =>
        await _here.Lab(0, "simulate", "--app", App, "--arg=seeds", $"--arg={list}", "--runs=3");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_program_whose_Asks_time_out_is_undecided_under_the_default_faults() =>
        Assert.Matches(Unanswered, await _here.Lab(3, "simulate", "--app", App, "--arg=times-out"));

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("simulate", "mostly-times-out", "10s")]
    [InlineData("simulate", "waits-for-ever", "30s")]
    [InlineData("test", "times-out", "5s")]
    public async Task A_program_whose_Asks_mostly_go_unanswered_is_undecided(string command, string way, string time) =>
        Assert.Matches(Unanswered, await _here.Lab(3, command, "--app", App, $"--arg={way}", "--faults=none", $"--time={time}"));

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("simulate")]
    [InlineData("test")]
    public async Task A_namespace_that_begins_like_Akkas_does_not_hide_a_programs_Asks(string command) =>
        Assert.Contains("Overlooked", await _here.Lab(3, command, "--app", App, "--arg=named-like-akka", "--faults=none", "--time=5s"));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_few_timeouts_leave_a_program_green() =>
        await _here.Lab(0, "simulate", "--app", App, "--arg=seldom-times-out", "--runs=5");

    [Fact]
    public async Task A_final_check_sees_all_work_that_was_in_flight_and_only_the_users_operations_are_counted()
    {
        var run = await Run(1, "simulate", "LateWork", "--faults=none", "--time=2s", "--rate=3");

        var booked = Regex.Match((string)run["sentence"]!, @"(\d+) of \1 payments are booked");
        Assert.True(booked.Success, $"{run["sentence"]}");
        Assert.Equal(booked.Groups[1].Value, $"{run["operations"]!["succeeded"]}");
        Assert.Equal(0, (int)run["operations"]!["failed"]!);
    }

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("simulate", "steps")]
    [InlineData("simulate", "periodic")]
    [InlineData("simulate", "receive-timeout")]
    [InlineData("simulate", "scheduled-action")]
    [InlineData("simulate", "await")]
    [InlineData("simulate", "continue-with")]
    [InlineData("simulate", "timer")]
    [InlineData("simulate", "periodic-timer")]
    [InlineData("test", "steps")]
    [InlineData("test", "await")]
    public async Task A_final_check_waits_for_the_programs_timers(string command, string timer)
    {
        var run = await Run(1, command, "LateTimer", $"--env=TIMER={timer}", "--faults=none", "--time=2s", "--rate=3", "--recovery=10s");
        Assert.EndsWith("A payment is booked.", (string)run["sentence"]!, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("simulate", "far", 1, "A payment is booked")]
    [InlineData("simulate", "long-saga", 1, "A payment is booked")]
    [InlineData("simulate", "session", 1, "with a timer of Till still running: A payment is booked")]
    [InlineData("simulate", "sweep", 1, "A payment is booked")]
    [InlineData("simulate", "many-steps", 1, "A payment is booked")]
    [InlineData("simulate", "heartbeat", 0, "It held on 1 node")]
    [InlineData("simulate", "stored-heartbeat", 0, "It held on 1 node")]
    [InlineData("simulate", "tomorrow", 3, "before a timer of Till")]
    [InlineData("test", "far", 3, "before a timer of Till")]
    public async Task A_final_check_decides_only_when_nothing_but_heartbeats_is_left(string command, string timer, int exit, string words)
    {
        var run = await Run(exit, command, "LateTimer", $"--env=TIMER={timer}", "--faults=none", "--time=2s", "--rate=3", "--recovery=10s");
        Assert.Contains(words, $"{run}", StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("sweep", 0)]
    [InlineData("heartbeat", 1)]
    public async Task A_final_check_is_broken_only_if_no_background_job_repairs_it_within_an_hour(string timer, int exit) =>
        await Run(exit, "simulate", "LateRepair", $"--env=TIMER={timer}", "--faults=none", "--time=2s", "--rate=3");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_final_check_waits_for_the_timers_of_a_program_without_a_cluster() =>
        await RequireBooked("LateTimer", "--env=TIMER=far", "--arg=local", "--no-cluster", "--faults=none", "--time=2s");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_final_check_waits_for_a_timer_that_a_recovery_has_set() => await RequireBooked(
        "ResumedTimer", "--faults=crash=5s", "--time=20s", "--settings=akka.persistence.journal.plugin=own",
        "--settings=own.class=\"Akka.Persistence.MongoDb.Journal.MongoDbJournal, Absent\"");

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("Azure.Journal.AzureTableStorageJournal", 60_000, 0)]
    [InlineData("Azure.Journal.AzureTableStorageJournal", 70_000, 1)]
    [InlineData("MongoDb.Journal.MongoDbJournal", 70_000, 0)]
    [InlineData("MongoDb.Journal.MongoDbJournal", 17_000_000, 1)]
    public async Task A_replaced_journal_rejects_an_event_that_the_real_one_has_no_room_for(string journal, int bytes, int exit) =>
        await Run(
            exit, "simulate", "LargeEvent", $"--env=BYTES={bytes}", "--faults=none", "--time=2s", "--rate=2",
            "--settings=akka.persistence.journal.plugin=own", $"--settings=own.class=\"Akka.Persistence.{journal}, Absent\"");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_final_check_that_fails_only_briefly_holds() =>
        await Run(0, "simulate", "BriefFailure", "--faults=none", "--time=2s");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_change_that_a_watcher_would_report_leaves_the_run_undecided() => Assert.Matches(
        @"changes \S*inbox/order.csv, which a file watcher would report",
        await _here.Lab(3, "simulate", "--app", $"{App}#WatchedFolder", "--faults=none", "--time=2s"));

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("SYNC", 0)]
    [InlineData("OTHER", 1)]
    public async Task A_loss_of_power_spares_a_file_only_if_it_was_synced_through_DllImport(string variable, int exit) =>
        await LosePower(exit, "NativeSync", $"--env={variable}=yes");

    [Theory]
    [Trait("Tier", "Weekly")]
    [InlineData("wal", "full", 0)]
    [InlineData("delete", "full", 0)]
    [InlineData("truncate", "full", 0)]
    [InlineData("wal", "normal", 1)]
    [InlineData("delete", "off", 1)]
    public async Task A_loss_of_power_takes_the_commits_that_SQLite_has_not_synced(string journal, string synchronous, int exit) =>
        await LosePower(exit, "SqliteSet", $"--env=PRAGMAS=pragma journal_mode={journal}; pragma synchronous={synchronous}");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_database_with_a_write_ahead_log_is_whole_after_it_has_lost_commits() =>
        await LosePower(0, "WholeDatabase", "--env=PRAGMAS=pragma journal_mode=wal; pragma synchronous=1; pragma wal_autocheckpoint=50");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_loss_of_power_under_a_very_large_file_leaves_the_run_undecided() =>
        Assert.Contains("loses power while it writes large.log", await LosePower(3, "LargeFile"), StringComparison.Ordinal);

    /// <summary>The cache of linq2db is swept every five minutes, and outlives a run.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task The_shop_repeats_beyond_five_minutes() =>
        await _here.Lab(0, "simulate", "--app", Apps.Example("shop.cs"), "--time=6m", "--faults=none", "--rate=1");

    public void Dispose() => _here.Dispose();

    private Task<string> LosePower(int exit, string description, params string[] more) => _here.Lab(exit, [
        "simulate", "--app", $"{App}#{description}", "--faults=power.loss=5s", "--time=20s", "--runs=5", "--shrink-time=0", .. more]);

    private async Task RequireBooked(string description, params string[] more)
    {
        var run = await Run(1, "simulate", description, more);
        Assert.EndsWith("A payment is booked.", (string)run["sentence"]!, StringComparison.Ordinal);
    }

    private async Task RequireOwnHashes(string command, params string[] more)
    {
        var run = await Run(1, command, "Hashes", ["--faults=none", "--time=2s", "--rate=5", .. more]);
        Assert.EndsWith(
            "unsteady [] different [string ordinal span comparer generic combine tuple record anonymous"
                + " set ignoring-case keys builder tuples]",
            (string)run["sentence"]!, StringComparison.Ordinal);
    }

    private async Task<JsonNode> Run(int exit, string command, string description, params string[] more) => Workplace.RunsIn(
        await _here.Lab(exit, [command, "--app", $"{App}#{description}", "--shrink-time=0", "--json", .. more])).Single();
}
