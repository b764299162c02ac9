using System.Runtime.Versioning;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

/// <summary>Shell scripts that get the protocol wrong, as one node of the workload echo.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class BadProgramTests : IDisposable
{
    private const string InitOk = """{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}""";
    private const string Starts = $"read init; echo '{InitOk}'; read first; ";

    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-program-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [LinuxTheory]
    [InlineData("#!/bin/sh\r\n", true, "ends as on Windows")]
    [InlineData("\uFEFF#!/bin/sh\n", true, "byte-order mark")]
    [InlineData("#!/no/such/python\n", true, "/no/such/python, which is not there")]
    [InlineData("#!/bin/sh\n", false, "chmod +x")]
    [InlineData(null, false, "There is no program")]
    public void What_cannot_be_run_is_refused(string? text, bool isExecutable, string words) => Assert.Contains(
        words, Assert.Throws<BadInput>(() => UserProgram.Of(text is null ? Path.Combine(_folder, "none") : Save(text, isExecutable), []))
            .Message);

    [LinuxTheory]
    [InlineData("exec sleep 600", "did not answer init within 3s: it does not read its standard input")]
    [InlineData("read init; exec sleep 600", "it has read the request")]
    [InlineData($"read init; printf %s '{InitOk}'; exec sleep 600", "does not end with a newline")]
    [InlineData("echo 'no module named x' >&2; exit 3", "n1 exited with code 3 before it was ready.")]
    [InlineData("exec yes", "not one JSON object")]
    [Trait("Tier", "Weekly")]
    public async Task A_node_that_does_not_start_gets_a_sentence(string script, string words) =>
        Assert.Contains(words, (await Assert.ThrowsAsync<CommandFailed>(() => Run(script, initSeconds: 3))).Message);

    [LinuxTheory]
    [InlineData("echo 'debug: got one'; exec sleep 600", "Protocol", "logs go to standard error): debug: got one")]
    [InlineData(
        """echo '{"src":"n1","dest":"n9","body":{}}'; exec sleep 600""", "Protocol", "to \"n9\", which does not exist (there are n1, ")]
    [InlineData("head -c 100000000 /dev/zero | tr '\\0' x; exec sleep 600", "Protocol", "a line of more than 16 MiB")]
    [InlineData("""exec yes '{"src":"n1","dest":"c1","body":{"in_reply_to":0}}'""", "Protocol", "100,000 lines within 5 s")]
    [InlineData("""
        x=$(head -c 100000 /dev/zero | tr '\0' x); while :; do echo "{\"src\":\"n1\",\"dest\":\"n1\",\"body\":\"$x\"}"; done
        """, "Protocol", "128 MiB of messages wait")]
    [InlineData("exit 0", "Nodes Keep Running", "n1 exited with code 0")]
    [Trait("Tier", "Weekly")]
    public async Task A_mistake_ends_the_run_and_hides_what_follows_from_it(string script, string failure, string words)
    {
        var result = (await Run(Starts + script, seconds: 600)).Result;

        Assert.Equal(failure, Assert.Single(result.Findings).Name);
        Assert.Contains(words, result.Sentence);
    }

    [LinuxTheory]
    [InlineData("exit 1")]
    [InlineData("echo oops; wait")]
    [Trait("Tier", "Weekly")]
    public async Task No_child_is_left_though_it_has_left_its_group(string end)
    {
        await Run($"{Starts} sleep 600 & a=$!; setsid sleep 600 & echo $$ $a $! > $ACTORLAB_NODE_DIR/pids; {end}", seconds: 600);

        var pids = (await File.ReadAllTextAsync(Path.Combine(_folder, ProgramRun.Disks, "n1", "pids"))).Trim().Split(' ');
        Assert.Equal(3, pids.Length);
        Assert.True(SpinWait.SpinUntil(() => pids.All(HasEnded), TimeSpan.FromSeconds(30)), string.Join(' ', pids));

        static bool HasEnded(string pid)
        {
            try
            {
                return File.ReadAllText($"/proc/{pid}/stat").Contains(") Z ", StringComparison.Ordinal);
            }
            catch (IOException)
            {
                return true;
            }
        }
    }

    [LinuxTheory]
    [InlineData("""\357\273\277%s\r\n""")]
    [Trait("Tier", "Weekly")]
    public async Task A_node_is_killed_and_finds_its_folder_again(string format)
    {
        var node = new NodeId("n1");
        var faults = FaultPlan.None with
        {
            Schedule = [new(TimeSpan.Zero, new FaultAction.Crash(node)), new(TimeSpan.FromMilliseconds(1), new FaultAction.Restart(node))],
        };

        var run = await Run(
            $"read init; echo life >> $ACTORLAB_NODE_DIR/lives; printf '{format}' '{InitOk}'; cat >&2", rate: 0, faults: faults);

        Assert.Null(run.Result.Failure);
        Assert.Equal(["life", "life"], await File.ReadAllLinesAsync(Path.Combine(_folder, ProgramRun.Disks, "n1", "lives")));
    }

    private Task<ProgramResult> Run(string script, double seconds = 0.3, int initSeconds = 60, double rate = 20, FaultPlan? faults = null)
    {
        var workload = ProgramWorkloads.Of(new WorkloadOptions("echo", [new NodeId("n1")], 1));
        var test = new ProgramTest(new UserProgram("/bin/sh", ["-c", script]), workload)
        {
            Time = TimeSpan.FromSeconds(seconds),
            Rate = rate,
            InitLimit = TimeSpan.FromSeconds(initSeconds),
            Faults = faults ?? FaultPlan.None,
        };
        return ProgramRun.Do(test, _folder, _ => { }, CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(2));
    }

    private string Save(string text, bool isExecutable)
    {
        var path = Path.Combine(_folder, "node");
        File.WriteAllText(path, text);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | (isExecutable ? UnixFileMode.UserExecute : UnixFileMode.None));
        return path;
    }
}

internal sealed class LinuxTheoryAttribute : TheoryAttribute
{
    public LinuxTheoryAttribute() => Skip = OperatingSystem.IsLinux() ? null : "It needs Linux.";
}
