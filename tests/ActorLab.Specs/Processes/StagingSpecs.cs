using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Lab;

namespace ActorLab.Specs.Processes;

/// <summary>Claim: what the checker finds, and what Figure 8 of the Raft paper draws, happens on processes step by step.</summary>
[Trait("Tier", "Weekly")]
public sealed class StagingSpecs : IDisposable
{
    private readonly string _folder = LabProcess.NewFolder();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Figure_8_breaks_leader_completeness_of_who_counts_replicas_of_old_terms()
    {
        var script = Path.Combine(AppContext.BaseDirectory, "scripts", "raft-figure8.json");
        await Expect(ExitCode.Failed, "replay", script, "--on-cluster");
    }

    [Theory]
    [InlineData("forgets-its-vote", "--set=terms=1")]
    [InlineData("forgets-its-term", "--set=terms=1", "--set=crashes=1")] // a crash within a turn, and a message to a node that is down
    [InlineData("skips-up-to-date-check", "--set=terms=2", "--symmetry")]
    public async Task A_counterexample_of_the_checker_breaks_the_same_property_on_processes(string mutant, params string[] more)
    {
        var file = Path.Combine(_folder, "story.json");
        string[] world =
        [
            "--set=servers=3", "--set=clients=0", "--set=prevote=0", "--set=lossy=0", "--set=rounds=0", "--set=operations=0", "--one-copy",
            "--no-ops-stay",
        ];
        var error = new StringWriter();
        var exit = await LabCommandLine.Run(["check", $"raft:{mutant}", .. world, .. more, $"--out={file}"], error);
        Assert.Equal((ExitCode.Failed, ""), (exit, error.ToString()));
        await Expect(ExitCode.Failed, "replay", file, "--on-cluster");
    }

    [Fact]
    public async Task So_does_one_that_was_asked_for_under_an_alias()
    {
        var file = Path.Combine(_folder, "story.json");
        await Expect(ExitCode.Failed, "check", "3pc", "--set=sites=2", "--set=crashes=0", "--set=drops=3", $"--out={file}");
        await Expect(ExitCode.Failed, "replay", file, "--on-cluster");
    }

    [Fact]
    public async Task A_schedule_that_breaks_nothing_ends_with_0_and_one_that_should_with_3()
    {
        const string steps = "\"expire n1/server election\", \"deliver n1/server n1/server RequestVoteReply { Term = 1\"";
        var file = Path.Combine(_folder, "script.json");
        var script = $"{{\"format\": 1, \"scenario\": \"raft\", \"parameters\": {{\"servers\": 1, \"clients\": 0, \"operations\": 0, \"prevote\": 0}}, \"steps\": [{steps}]";
        await File.WriteAllTextAsync(file, script + "}");
        await Expect(ExitCode.Success, "replay", file, "--on-cluster");
        await File.WriteAllTextAsync(file, script + ", \"property\": \"Election Safety\"}");
        await Expect(3, "replay", file, "--on-cluster");
    }

    private static async Task Expect(int exit, params string[] arguments)
    {
        using var lab = Process.Start(OwnProgram.StartInfo(arguments))!;
        var (output, error) = (lab.StandardOutput.ReadToEndAsync(), lab.StandardError.ReadToEndAsync());
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        await using var kill = limit.Token.Register(() => lab.Kill(entireProcessTree: true));
        await lab.WaitForExitAsync();
        Assert.True((lab.ExitCode, await error) == (exit, ""), $"lab {string.Join(' ', arguments)} ended with {lab.ExitCode}:\n{await output}{await error}");
    }
}
