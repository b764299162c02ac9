using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Controller.TestWords;

namespace ActorLab.Lab;

/// <summary>What <c>lab test</c> shows in the terminal.</summary>
internal sealed class TestView(IRenderer renderer, bool isTerminal) : ITestView
{
    /// <summary>A broken invariant may list much of a state. The page has all of it.</summary>
    private const int MaxLetters = 800;

    /// <summary>A log gets a sign of life now and then; a terminal overwrites its line.</summary>
    private readonly TimeSpan _between = TimeSpan.FromSeconds(isTerminal ? 0.2 : 10);

    private readonly Stopwatch _since = new();
    private readonly OutputWriter _output = new(renderer.Show);

    public void Progress(string text)
    {
        if (text.Length > 0 && (!_since.IsRunning || _since.Elapsed >= _between))
        {
            _since.Restart();
            lock (_output)
            {
                renderer.Show(new Output.Progress(text));
            }
        }
    }

    /// <summary>Safe for any thread.</summary>
    public void Tell(string text, Tone tone = Tone.Warn)
    {
        lock (_output)
        {
            _output.Line(Secrets.Hide(text), tone);
        }
    }

    public void Warn(string text) => Tell(text);

    public void ShowBriefly(TestRecord record) => _output.Line(
        $"seed {record.Seed}: ", WordOf(record.Verdict),
        record.Verdict == VerdictKind.Holds
            ? (record.Operations.Succeeded > 0 ? $" over {Counted.Of(record.Operations.Succeeded, "operation")} and " : " over ")
                + Counted.Of(record.Faults.Count, "fault")
                + (record.Operations.Unanswered > 0 ? $"; {record.Operations.Unanswered:N0} more had no answer" : "")
                + (record.Application?.AkkaGaps.Count > 0 ? "; it met a known gap of Akka" : "")
            : $". {Secrets.Shorten(record.Sentence, MaxLetters)}");

    public void Show(TestRecord record)
    {
        record = record.Masked();
        _output.Line($"{Secrets.Hide(record.Name)} on {Counted.Of(record.Nodes, "node")}, seed {record.Seed}: ", WordOf(record.Verdict));
        _output.Line(SafeText.Shorten(record.Sentence, MaxLetters), Tone.Strong);
        foreach (var line in record.Program?.Story ?? [])
        {
            _output.Line(line);
        }

        Row("promise", record.Promise);
        Row("operations", OperationsOf(record));
        Row("faults", FaultsOf(record));
        if (record.Program is null || record.Recovery.Count > 0)
        {
            Row("recovery", record.Recovery.Count == 0 ? "not checked, because the run ended early"
                : string.Join(", ", record.Recovery.Select(node => node.Value is { } seconds ? $"{node.Key} {seconds:0.0} s" : $"{node.Key} not in time")));
        }

        Row("checks", string.Join(", ", record.Judges.CountBy(judge => judge.Verdict).OrderByDescending(same => same.Key)
            .Select(same => $"{same.Value} {(same.Key == VerdictKind.Holds ? "held" : WordOf(same.Key).Text)}")));
        if (record.Application is { } application)
        {
            // Only a program without Akka.NET has no overrides.
            if (application.Overrides.Count > 0)
            {
                Row("resolver", application.Decisions.Count > 0
                    ? Counted.Of(application.Decisions.Count, "decision")
                    : "no decision, so what follows one was not tested");
                Row("overrides", $"{string.Join("; ", application.Overrides.Keys)}. The report has their values.");
            }

            if (application.Deployment is { } deployment)
            {
                Row("deployment", $"{deployment}");
            }

            foreach (var gap in application.AkkaGaps)
            {
                Row("Akka's gap", gap);
            }

            application.Warnings.ToList().ForEach(warning => Row("warning", warning));
        }

        if (record.Program is { } program)
        {
            Row("messages", program.Messages);
            Row("router", program.Router);
            program.Warnings.ToList().ForEach(warning => Row("warning", warning));
        }

        ShowKept(record);
    }

    public void ShowKept(TestRecord record)
    {
        if (record.LastError is { } error)
        {
            Row("last error", Secrets.Hide(error));
        }

        if (record is { Verdict: VerdictKind.Undecided, Folder: { } folder } && Directory.Exists(KeptLogs.FolderIn(folder)))
        {
            Row("logs", Shown(KeptLogs.FolderIn(folder)));
        }

        Row("report", record.Folder is null
            ? $"not written: {record.NotKept ?? "the run ended before it had anything to show."}"
            : Shown(Path.Combine(record.Folder, TestFolder.Page)));
        Row("again", Secrets.Hide(record.Command));
    }

    public void ShowShort(TestRecord record, bool wasInterrupted)
    {
        const string interrupted = "the search was interrupted";
        Row("shorter", record.Shorter is { } run
            ? $"it fails with {Counted.Of(run.Faults, "fault")} too: {Shown(Path.Combine(run.Folder, TestFolder.Page))}"
            : wasInterrupted ? interrupted : "no run with fewer faults failed");
        if (record.Application is not null || record.Program is not null)
        {
            return; // the simulator runs only roles
        }

        Row("replay", record.Replay is { } replay ? $"lab replay {ShellWord.Of(Shown(replay))}"
            : wasInterrupted ? interrupted : "the simulator found no failure under these faults");
    }

    /// <summary>Each command that was run, with what became of its failures.</summary>
    public void ShowList(string root)
    {
        var runs = TestFolder.Read(root, sentence => _output.Line(sentence, Tone.Warn));
        if (runs.Count == 0)
        {
            _output.Line($"No runs are kept in {Shown(root)}: lab test NAME makes one.");
            return;
        }

        _output.Table(
            ["test", Column.Right("runs"), "last", "failure", "report"],
            runs.GroupBy(CurrentCommandOf).Select(same => new Cell[]
            {
                same.Key[(same.Key.StartsWith("lab test ", StringComparison.Ordinal) ? "lab test " : "lab ").Length..], same.Count(), WordOf(same.Last().Verdict), TestTrend.Of([.. same]), Shown(Path.Combine(same.Last().Folder!, TestFolder.Page)),
            }));
    }

    public void Row(string name, string text) => _output.Line(Cell.Dim(name.PadRight(12)), text);

    /// <summary>Runs that were kept with the earlier name of a switch belong to the same test.</summary>
    private static string CurrentCommandOf(TestRecord run) => run.Command.Replace(" --seeds ", " --seed-nodes ", StringComparison.Ordinal);
}

/// <summary>What became of the failures of one command over its runs.</summary>
internal static class TestTrend
{
    /// <param name="runs">Oldest first. An undecided one neither shows a failure nor that it is gone.</param>
    public static Cell Of(IReadOnlyList<TestRecord> runs) => runs.Where(run => run.Verdict != VerdictKind.Undecided).Select(run => run.Failure).ToList() switch
    {
        [.. var earlier, { } failure] => earlier.Contains(failure) ? Cell.Bad($"still there: {failure}") : Cell.Bad($"new: {failure}"),
        var failures when failures.LastOrDefault(failure => failure is not null) is { } last => Cell.Good($"gone: {last}"),
        _ => "",
    };
}
