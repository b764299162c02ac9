using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>Claim: a program is blamed for its own mistakes, and for nothing else.</summary>
[Trait("Tier", "Weekly")]
public sealed class BlameSpecs : IDisposable
{
    private const string IsolateOldest = """
        { "schedule": [{ "at": "00:00:03", "action": { "do": "cut", "links": ["n1>n2", "n2>n1", "n1>n3", "n3>n1"] } }] }
        """;

    private const string Kill = """{ "schedule": [{ "at": "00:00:01", "action": { "do": "crash", "node": "n2" } }] }""";

    private const string Form = """{ "schedule": [{ "at": "00:00:00", "action": { "do": "deploy", "step": "form", "node": "n2" } }] }""";

    private readonly Workplace _here = new();

    [Theory]
    [InlineData("blocks-scheduler", "on n1, Akka's scheduler was blocked")]
    [InlineData("shares-threads", @"on n1, Akka's \w+ handled no message")]
    public async Task A_singleton_that_runs_twice_through_a_mistake_is_no_gap_of_Akka(string mistake, string objection) => Assert.Matches(
        $"One Instance: The singleton /user/leader was alive on n1 and n. .* That is not a gap of Akka: {objection}",
        await Simulate(1, mistake, IsolateOldest, "--time=40s"));

    [Fact]
    public async Task Each_cluster_role_may_have_a_singleton_of_the_same_name() =>
        await Simulate(0, "none-but-roles", Kill, "--time=5s", "--nodes=4");

    [Fact]
    public async Task A_program_that_crashes_without_its_server_is_undecided() => Assert.Contains(
        "may only lack cache.example:6379", await Simulate(3, "needs-server", Kill, "--time=20s"), StringComparison.Ordinal);

    [Fact]
    public async Task A_node_that_exits_at_every_start_is_started_less_and_less_often()
    {
        var output = await Simulate(1, "stale-lock", Kill, "--time=2s", "--nodes=2");
        Assert.InRange(output.Split("n2 exited with code 3").Length, 4, 20);
    }

    [Theory]
    [InlineData("logs-error", true)]
    [InlineData("logs-error-after-restart", false)]
    public async Task Only_an_error_that_precedes_the_faults_of_time_0_is_warned_of(string mistake, bool warns)
    {
        var output = await Simulate(0, mistake, Form, "--time=5s");
        Assert.Equal(warns, output.Contains("logged an error before any fault: The disk is dirty.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_description_builds_where_all_projects_are_for_an_older_dotnet()
    {
        await File.WriteAllTextAsync(Path.Combine(_here.Folder, "Directory.Build.props"), """
            <Project><PropertyGroup><TargetFramework>net9.0</TargetFramework></PropertyGroup></Project>
            """);
        await File.WriteAllTextAsync(Path.Combine(_here.Folder, "empty.cs"), """
            public sealed class Empty : ActorLab.Agent.ClusterApp
            {
                public Empty() => throw new System.InvalidOperationException("It was built.");
            }
            """);
        Assert.Contains("It was built.", await _here.Lab(2, "simulate", "--app", "empty.cs"), StringComparison.Ordinal);
    }

    public void Dispose() => _here.Dispose();

    private async Task<string> Simulate(int exit, string mistake, string plan, params string[] more)
    {
        await File.WriteAllTextAsync(Path.Combine(_here.Folder, "plan.json"), plan);
        string[] common = [$"--arg={mistake}", "--plan=plan.json", "--threads=1", "--shrink-time=0"];
        return await _here.Lab(exit, ["simulate", "--app", Apps.Source("SingletonApp"), .. common, .. more]);
    }
}
