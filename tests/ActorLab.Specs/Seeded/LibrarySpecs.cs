using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>Large libraries that keep much in static fields. Each must hold, and take the same steps twice.</summary>
[Trait("Tier", "Weekly")]
public sealed class LibrarySpecs : IDisposable
{
    private const string Repeats = "(?s)seed 1: holds.*trace ";

    private static readonly string Description = Apps.Source("Libraries/libraries.cs");

    private readonly Workplace _here = new();

    [Fact]
    public async Task Three_silos_of_Orleans_hold_and_repeat_with_their_numbers_of_memory() =>
        Assert.Matches(Repeats, await _here.Lab(0, ["simulate", "--app", $"{Description}#Silos", "--faults=slow", "--time=4s"]));

    [Fact]
    public async Task A_test_cluster_of_Orleans_runs()
    {
        string[] test = ["--app", Apps.Source("Libraries/App"), "--test", "Libraries.TallyTests.Adds_on_a_test_cluster_sum_up"];
        Assert.Contains("all hold", await _here.Lab(0, ["simulate", .. test, "--runs=2", "--threads=1"]), StringComparison.Ordinal);
    }

    [PostgresFact]
    public Task Hangfire_sends_every_mail_and_repeats() => SendsEveryMail("Hangfire");

    [PostgresFact]
    public Task Clustered_Quartz_sends_every_mail_and_repeats() => SendsEveryMail("Quartz");

    [Fact]
    public async Task Counters_in_Redis_survive_resets_and_restarts_but_not_a_failover()
    {
        string[] counters = ["simulate", "--app", $"{Description}#Counters", "--redis", "--threads=1", "--shrink-time=0s"];
        Assert.Matches(Repeats, await _here.Lab(0, [.. counters, "--faults=reset,vanish=15s,redis.restart=15s"]));
        Assert.Matches("a failover of Redis begins", await _here.Lab(1, [.. counters, "--faults=redis.failover"]));
    }

    public void Dispose() => _here.Dispose();

    private async Task SendsEveryMail(string library)
    {
        string[] mails = ["--app", $"{Description}#Mails", $"--env=LIBRARY={library}", "--store=postgres"];
        string[] storm = ["--sql", Apps.Source("Libraries/mail.sql"), "--faults=database.slow=2s", "--time=4s"];
        Assert.Matches(Repeats, await _here.Lab(0, ["simulate", .. mails, .. storm]));
    }
}
