using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>The shop's back office on the lab's own PostgreSQL: EF Core, a journal with its queries, and a set-up step.</summary>
[Trait("Tier", "Weekly")]
public sealed class SimulatedPostgresSpecs : IDisposable
{
    private static readonly string[] BackOffice = ["--app", Apps.Example("shop-database.cs"), "--store", "postgres"];

    /// <summary>With an empty cache, the first run also precompiles Entity Framework and Npgsql.</summary>
    private readonly Workplace _here = new() { Limit = TimeSpan.FromMinutes(15) };

    [PostgresFact]
    public async Task Four_short_storms_of_the_database_hold_and_repeat() => Assert.Matches(
        "(?s)4 runs: all hold.*1 run repeated, step for step",
        await _here.Lab(0, ["simulate", .. BackOffice, "--runs=4", "--time=6s", "--faults=database=8s", "--threads=1"]));

    [PostgresFact]
    public async Task The_same_description_finds_a_retry_after_a_lost_answer_on_processes()
    {
        await File.WriteAllTextAsync(
            Path.Combine(_here.Folder, "plan.json"),
            """{ "schedule": [{ "at": "00:00:03", "action": { "do": "database", "trouble": "lostAnswer", "node": "n3" } }] }""");
        string[] run = ["--env=MISTAKE=RetryAfterCommit", "--plan=plan.json", "--time=10s", "--clients=36", "--shrink-time=0"];
        Assert.Contains("Counter points", await _here.Lab(1, ["test", .. BackOffice, .. run]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("simulate", "--faults=database.lost")]
    [InlineData("test", "--faults=database")]
    [InlineData("simulate", "--sql=schema.sql")]
    public async Task Without_the_server_its_switches_are_refused(string command, string option) =>
        Assert.Contains("use --store postgres", await _here.Lab(2, command, "--app", Apps.Plain, option), StringComparison.Ordinal);

    public void Dispose() => _here.Dispose();
}
