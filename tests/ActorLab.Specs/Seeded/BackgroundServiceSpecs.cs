using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>Claim: the verdict on a worker names the real cause, also when that is the lab's stand-in for Redis.</summary>
[Trait("Tier", "Weekly")]
public sealed class BackgroundServiceSpecs : IDisposable
{
    private const string Threw = @"threw InvalidOperationException in the background service Sweeper \(Program.cs, line \d+\): The broom";

    private static readonly string[] App = ["--app", Apps.Source("Libraries/worker.cs"), "--faults=none"];

    private readonly Workplace _here = new();

    [Theory]
    [InlineData("throw", Threw)]
    [InlineData("cancel", "threw TaskCanceledException in the background service Sweeper")]
    public async Task A_crash_names_its_exception(string job, string cause) =>
        Assert.Matches($"Nodes Keep Running: n. {cause}", await Simulate(1, job));

    [Fact]
    public async Task So_does_one_on_processes() => Assert.Matches(
        Threw, await _here.Lab(1, "test", "--app", Apps.Source("Libraries/ClusteredWorker"), "--nodes=1", "--faults=none", "--time=25s"));

    [Theory]
    [InlineData("stream", 3, "Garnet .* does not have XADD, so the run cannot be checked")]
    [InlineData("script", 1, @"Room 5-\d+ is locked\. Garnet .* ran a Lua script")]
    public async Task Garnet_is_named(string job, int exit, string verdict) =>
        Assert.Matches(verdict, await Simulate(exit, job, "--redis"));

    [Fact]
    public async Task A_program_with_SqlClient_repeats()
    {
        var first = await TraceHash();
        Assert.NotEmpty(first);
        Assert.Equal(first, await TraceHash());

        async Task<string> TraceHash() => (string)Workplace.RunsIn(await Simulate(0, "sql", "--json"))[0]["traceHash"]!;
    }

    public void Dispose() => _here.Dispose();

    private Task<string> Simulate(int exit, string job, params string[] more) =>
        _here.Lab(exit, ["simulate", .. App, $"--env=JOB={job}", "--time=5s", "--threads=1", "--shrink-time=0", .. more]);
}
