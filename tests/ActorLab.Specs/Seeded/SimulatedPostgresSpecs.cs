using ActorLab.Specs.Applications;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Seeded;

/// <summary>The shop's back office on the lab's own PostgreSQL: EF Core, a journal with its queries, and a set-up step.</summary>
public sealed class SimulatedPostgresSpecs : IDisposable
{
    private static readonly string[] BackOffice = ["--app", Apps.Example("shop-database.cs"), "--store", "postgres"];

    private readonly Workplace _here = new();

    /// <summary>Which seeds meet a gap of Akka's resolver depends on the build, so one may fail.</summary>
    [PostgresFact]
    [Trait("Length", "Long")]
    public async Task Ten_storms_take_the_same_steps_backwards_in_another_process() => Assert.Matches(
        "(?s)runs that held +(9|10) of 10.*equal trace hashes in both processes +10 of 10",
        await _here.Lab(0, ["bench", "seeded", .. BackOffice, "--runs", "10"]));

    [PostgresFact]
    [Trait("Length", "Long")]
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
