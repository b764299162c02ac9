using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Tests.Runs;

/// <summary>Which runs stay in <c>lab-tests</c>.</summary>
public sealed class HeldRunsTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("actorlab-test-").FullName;
    private int _runs;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void The_last_command_keeps_all_its_runs_and_earlier_commands_keep_their_latest_ten()
    {
        var earlier = Enumerable.Range(0, 15).Select(_ => End([Run()])[0]).ToList();
        var last = End([.. Enumerable.Range(0, 12).Select(_ => Run())]);

        Assert.Equal([.. earlier.TakeLast(HeldRuns.KeptPerTest), .. last], Folders());
    }

    [Fact]
    public void Failures_and_undecided_runs_stay_and_so_does_the_run_that_shows_that_a_failure_is_gone()
    {
        var kept = End([Run(VerdictKind.Undecided), Run(VerdictKind.Violated, "lab test raft --seed 7")]);
        var superseded = End([Run(command: "lab test raft --seed 7")])[0];
        kept.AddRange(End([Run(command: "lab test raft --seed 7")]));

        HoldOften();

        Assert.All(kept, folder => Assert.True(File.Exists(Path.Combine(folder, TestFolder.Result))));
        Assert.DoesNotContain(superseded, Folders());
    }

    [Theory]
    [InlineData("a file is added")]
    [InlineData("a file is added before the command ends")]
    [InlineData("a folder is added")]
    [InlineData("a file is edited")]
    [InlineData("the note is deleted")]
    [InlineData("the folder is renamed")]
    [InlineData("the folder was named with --out")]
    [InlineData("its command has not ended")]
    public void A_run_that_held_stays_if(string what)
    {
        var control = End([Run()])[0];
        var run = Run();
        var folder = run.Folder!;
        var notes = Path.Combine(folder, "notes.txt");
        if (what == "a file is added before the command ends")
        {
            File.WriteAllText(notes, "mine");
            File.SetLastWriteTimeUtc(notes, DateTime.UtcNow.AddSeconds(1));
        }

        End(what == "its command has not ended" ? [] : [run], isRootNamed: what == "the folder was named with --out");
        switch (what)
        {
            case "a file is added":
                File.WriteAllText(notes, "mine");
                break;
            case "a folder is added":
                Directory.CreateDirectory(notes);
                break;
            case "a file is edited":
                File.AppendAllText(Path.Combine(folder, TestFolder.Page), "mine");
                break;
            case "the note is deleted":
                File.Delete(Path.Combine(folder, HeldRuns.Note));
                break;
            case "the folder is renamed":
                Directory.Move(folder, folder += "-baseline");
                break;
        }

        HoldOften();

        Assert.True(File.Exists(Path.Combine(folder, TestFolder.Result)));
        Assert.DoesNotContain(control, Folders());
    }

    private void HoldOften()
    {
        for (var i = 0; i <= HeldRuns.KeptPerTest; i++)
        {
            End([Run()]);
        }
    }

    private TestRecord Run(VerdictKind verdict = VerdictKind.Holds, string command = "lab test raft")
    {
        var folder = Directory.CreateDirectory(Path.Combine(_root, "raft", $"20260301-120000-{_runs++:000}-seed1")).FullName;
        var record = TestRecord.NotMade("raft", 1, command, "") with { Verdict = verdict, Folder = folder };
        File.WriteAllText(Path.Combine(folder, TestFolder.Page), "<html>");
        TestFolder.WriteResult(record);
        return record;
    }

    /// <summary>Ends a command that has made these runs, and returns their folders.</summary>
    private List<string> End(List<TestRecord> runs, bool isRootNamed = false)
    {
        var io = new PbmIo(TextReader.Null, TextWriter.Null, TextWriter.Null);
        RunReports.Try(_root, isRootNamed, junit: null, json: false).Write("lab test", runs, trouble: null, io);
        return [.. runs.Select(run => run.Folder!)];
    }

    private List<string> Folders() => [.. Directory.GetDirectories(Path.Combine(_root, "raft")).Order(StringComparer.Ordinal)];
}
