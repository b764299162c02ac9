using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Controller;
using ActorLab.Lab;
using ActorLab.Tests.Isolation;

namespace ActorLab.Specs.Processes;

/// <summary><c>lab test</c>, on real processes.</summary>
[Trait("Tier", "CI")]
public sealed class LabTestSpecs : IDisposable
{
    private readonly string _out = LabProcess.NewFolder();

    public void Dispose() => Directory.Delete(_out, recursive: true);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_failing_run_is_kept_listed_and_made_short()
    {
        var junit = Path.Combine(_out, "junit.xml");

        var run = await Test("raft:applies-retries-again", "--faults", "duplicate=0.5,slow", "--time", "30s", "--shrink-time", "2m", "--junit", junit);

        run.RequireBroken();
        Assert.Equal(Mutant.Linearizability, run.Failure);
        Assert.Contains("space-time diagram", await File.ReadAllTextAsync(Path.Combine(run.Folder!, "report.html")));
        Assert.Single(XDocument.Load(junit).Descendants("failure"));
        Assert.Equal(1, await LabCommandLine.Run(["judge", Path.Combine(run.Folder!, "history.jsonl")], TextWriter.Null));
        (await LabTest.Replay(typeof(Classics), run.Replay!)).RequireBroken();
        Assert.Contains("new: Linearizability", (await Test("--list")).Output);
    }

    [Theory]
    [InlineData("toy", null)]
    [InlineData("toy:ignores-conflicts", Mutant.Isolation)]
    [Trait("Tier", "Weekly")]
    public async Task An_algorithm_of_a_user_is_judged_by_its_own_guarantee(string name, string? failure)
    {
        var run = await LabTest.Run(typeof(ToyDatabase), name, "--faults", "delay=20ms", "--time", "3s", "--clients", "2", "--out", _out);

        Assert.True(failure == run.Failure, run.Output);
        if (failure is null)
        {
            run.RequireHolds();
        }
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Each_history_of_the_replicator_is_judged_again_from_its_file()
    {
        // Only probes show that a cut has struck the replicator, and they may miss a short one.
        var plan = Path.Combine(_out, "plan.json");
        await File.WriteAllTextAsync(
            plan, """{ "schedule": [{ "at": "00:00:01", "action": { "do": "cut", "links": ["n1>n3", "n3>n1"] } }] }""");
        var run = await Test("crdt", "--plan", plan, "--time", "6s");

        run.RequireHolds();
        var files = Directory.GetFiles(run.Folder!, "history.*.jsonl");
        Assert.Equal(3, files.Length);
        foreach (var file in files)
        {
            Assert.Equal(0, await LabCommandLine.Run(["judge", file], TextWriter.Null));
        }
    }

    [Fact]
    public async Task Against_a_running_lab_it_leaves_the_data_alone_and_the_nodes_running()
    {
        await using var lab = await LabProcess.Start("--nodes=3");
        Assert.Equal(0, (await lab.Pbm("raft put k0 mine --timeout 30s")).Exit);

        (await Test("raft", "--against", "--data", lab.Folder, "--faults", "crash=2s,partition=2s", "--time", "4s")).RequireHolds();

        Assert.Equal("mine", (await lab.Pbm("raft get k0 --timeout 30s")).Output.Trim());
        Assert.Equal(3, (await lab.NodePids()).Count(LabProcess.IsAlive));
        Assert.DoesNotContain("test:raft", (await lab.Pbm("scenario list")).Output);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_interrupted_run_is_judged_and_kept_and_leaves_no_process()
    {
        var start = OwnProgram.StartInfo("test", "raft", "--time", "10m", "--faults", "pause=1s", "--json", "--out", Path.Combine(_out, "runs"));
        var temporary = start.Environment["TMPDIR"] = Directory.CreateDirectory(Path.Combine(_out, "tmp")).FullName;
        using var test = Process.Start(start)!;
        try
        {
            while (await test.StandardError.ReadLineAsync().WaitAsync(LabProcess.StartLimit) is { } line && !line.Contains("of 600 s", StringComparison.Ordinal))
            {
            }

            var nodes = NodesIn(temporary);
            Posix.Send(test.Id, Signal.Terminate);
            var output = await test.StandardOutput.ReadToEndAsync().WaitAsync(LabProcess.StartLimit);
            await test.WaitForExitAsync();

            var record = JsonNode.Parse(output.TrimEnd().Split('\n')[^1])!;
            Assert.Equal((3, "undecided"), (test.ExitCode, (string?)record["verdict"]));
            Assert.True(File.Exists(Path.Combine((string)record["folder"]!, "report.html")));
            Assert.True(File.Exists(Path.Combine((string)record["folder"]!, "node-logs", "n1.out")));
            Assert.Equal(3, nodes.Count);
            Assert.DoesNotContain(nodes, LabProcess.IsAlive);
            Assert.Empty(Directory.GetDirectories(temporary));
        }
        finally
        {
            test.Kill();
        }
    }

    private static List<int> NodesIn(string folder) =>
    [
        .. Process.GetProcesses().Select(process => process.Id).Where(pid =>
        {
            try
            {
                return File.ReadAllText($"/proc/{pid}/cmdline").Contains(folder, StringComparison.Ordinal);
            }
            catch (IOException)
            {
                return false;
            }
        }),
    ];

    private Task<LabTestResult> Test(params string[] arguments) => LabTest.Run(typeof(Classics), [.. arguments, "--out", _out]);
}
