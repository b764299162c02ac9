using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Controller;

namespace ActorLab.Specs.Processes;

/// <summary><c>multi-paxos</c> and <c>single-decree-paxos</c> in the commands of <c>lab</c> and <c>pbm</c>.</summary>
[Trait("Tier", "CI")]
public sealed class FullNameSpecs : IDisposable
{
    private const string Single = "Here paxos means single-decree-paxos, not multi-paxos.";
    private const string Multi = "Here paxos means multi-paxos, not single-decree-paxos.";

    private readonly string _folder = LabProcess.NewFolder();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("check single-decree-paxos --set proposers=1", 0, "distinct states")]
    [InlineData("check multi-paxos --max-states 10", 3, "multi-paxos: ")]
    [InlineData("simulate single-decree-paxos --time 2s", 0, "Consistency")]
    [InlineData("simulate multi-paxos --time 4s", 0, "multi-paxos")]
    [InlineData("mutants single-decree-paxos:quorum-of-half --by checker --runs 1", 0, "\nsingle-decree-paxos:quorum")]
    [InlineData("check --list", 0, "\nsingle-decree-paxos  ")]
    [InlineData("simulate --list", 0, "\nsingle-decree-paxos  ")]
    [InlineData("learn", 0, "\nsingle-decree-paxos  ")]
    public async Task A_full_name_works_without_a_remark(string line, int exit, string text)
    {
        var said = await Lab(line);
        Assert.Equal((exit, ""), (said.Exit, said.Error));
        Assert.Contains(text, said.Output, StringComparison.Ordinal);
    }

    /// <summary>The mistake in each line ends it before any node starts.</summary>
    [Theory]
    [InlineData("up --run raft,paxos,nothing", Multi)]
    [InlineData("up --run check:paxos,nothing", Single)]
    [InlineData("test paxos --set nothing=1", Multi)]
    [InlineData("test paxos:quorum-of-half --set nothing=1", Single)]
    [InlineData("simulate paxos --set nothing=1", Single)]
    [InlineData("mutants paxos --by nothing", Single)]
    [InlineData("test multi-paxos --set nothing=1", null)]
    [InlineData("test single-decree-paxos:quorum-of-half --set nothing=1", null)]
    [InlineData("check paxos-duel --set nothing=1", null)]
    public async Task One_line_says_which_algorithm_paxos_means(string line, string? remark)
    {
        var lines = (await Lab(line)).Error.Split(Environment.NewLine);
        Assert.Equal(remark, lines.SingleOrDefault(one => one.StartsWith("Here", StringComparison.Ordinal)));
        Assert.Contains(lines, one => one.Contains("\"nothing\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task That_line_stays_out_of_the_JSON()
    {
        var (_, output, error) = await Lab("check paxos --set proposers=1 --json");
        Assert.Equal(Single, error.Trim());
        Assert.DoesNotContain("Here", output, StringComparison.Ordinal);
        Assert.Equal("holds", (string?)JsonNode.Parse(output.Trim().Split('\n')[^1])!["verdict"]);
    }

    [Fact]
    public async Task The_console_takes_and_shows_the_full_names()
    {
        await using var lab = await LabProcess.Start("--nodes=1", "--run=multi-paxos", "--store=memory");
        await Says("multi-paxos put colour blue --timeout 20s", "");
        await Says("scenario start single-decree-paxos", "runs");
        await Says("single-decree-paxos propose red --timeout 20s", "red");
        await Says("scenario list", "\nsingle-decree-paxos ");
        await Says("help", "\nsingle-decree-paxos ");
        await Says("help multi-paxos put", "example: multi-paxos put");
        await Says("help live break", "multi-paxos:learns-too-early");
        await Says("link drop --scenario single-decree-paxos", "of decree");
        await Says("scenario stop single-decree-paxos", "is stopped");
        await Says("scenario start check:single-decree-paxos --set acceptors=1,proposers=1", "check:paxos runs");

        async Task Says(string line, string text)
        {
            var (exit, output) = await lab.Pbm(line);
            Assert.True(exit == 0 && output.Contains(text, StringComparison.Ordinal), $"{line}: {output}");
        }
    }

    private async Task<(int Exit, string Output, string Error)> Lab(string line)
    {
        var start = OwnProgram.StartInfo(line.Split(' '));
        start.WorkingDirectory = _folder;
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().WaitAsync(LabProcess.StartLimit);
        return (process.ExitCode, await output, await error);
    }
}
