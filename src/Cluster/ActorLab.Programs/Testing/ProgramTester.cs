using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>Tests a program in any language. Its folder gets Maelstrom's files beside the lab's own.</summary>
/// <param name="options">The workload. Its seed is set for each run.</param>
/// <param name="latency">The latency of messages between nodes.</param>
/// <param name="build">Builds or finds the program, and reports its progress.</param>
/// <param name="warn">Shows what cannot wait for the verdict.</param>
public sealed class ProgramTester(
    WorkloadOptions options, Latency latency, Func<Action<string>, CancellationToken, Task<UserProgram>> build, Action<string> warn)
    : ITester
{
    public const string Results = "results.edn";

    private const int UsualRate = 50;
    private const int MaxWarnings = 10;

    /// <summary>With fewer messages, the 99th percentile only measures the start of the processes.</summary>
    private const int EnoughMessages = 1_000;

    private const int ToldLines = 16, ToldLetters = 110;

    /// <summary>Handing messages over later than this distorts the latencies that a run reports.</summary>
    private static readonly TimeSpan MaxLateness = TimeSpan.FromMilliseconds(50);

    private UserProgram? _program;

    /// <summary>Operations a second. It replaces the request's rate, which cannot be a fraction.</summary>
    public double? Rate { get; init; }

    /// <summary>Kinds of faults that strike by turns with their repairs, beside the request's.</summary>
    public (Seq<string> Kinds, TimeSpan Interval) Nemesis { get; init; }

    /// <summary>What is wrong with the command line.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <inheritdoc cref="ProgramTest.Watch"/>
    public Action<ProgramCluster>? Watch { get; init; }

    /// <summary>The text of <see cref="Results"/>, of the last run.</summary>
    public string LastResults { get; private set; } = "";

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var warnings = new ConcurrentQueue<string>(Warnings);
        var plan = PlanFor(request);
        var stops = plan.Schedule.Any(fault => fault.Action is FaultAction.Crash or FaultAction.PowerCut or FaultAction.Pause);
        var rate = Rate ?? request.Rate ?? UsualRate;
        var workload = ProgramWorkloads.Of(options with { StopsNodes = stops, Rate = rate, Seed = request.Seed });
        var test = new ProgramTest(await Build(progress, stopped).ConfigureAwait(false), workload)
        {
            Time = request.Time,
            Rate = rate,
            Latency = latency,
            Faults = plan,
            NeedsFault = request.NeedsFault() || !Nemesis.Kinds.IsEmpty,
            RecoversWithin = request.Recovery ?? ProgramTest.UsualRecovery,
            Warn = Warn,
            Watch = Watch,
        };
        var run = await ProgramRun.Do(test, folder, progress, stopped).ConfigureAwait(false);
        progress("writing the report");
        var results = MaelstromResults.Of(workload, run.Result, run.Net);
        var story = FailureStory.Of(run, request.Name);
        var wasLate = run.Net.ServersSent >= EnoughMessages && run.Router.Lateness.At(0.99) > MaxLateness;
        if (wasLate)
        {
            warnings.Enqueue(
                "Messages were handed over late, because the machine was busy or the nodes read slowly: latencies are too high.");
        }

        var record = TestRecord.Of(request, workload.Promise, options.Nodes.Count, run.Result) with
        {
            Folder = folder,
            Program = new ProgramRecord(MessagesOf(run, results), RouterOf(run), [.. warnings, .. run.Remarks], Told(run, story))
            {
                WasLate = wasLate,
                MessagesPerOperation = results.ServerMessagesPerOperation,
                StableMedianMillis = results.StableLatencyMedianMillis,
                StableMaxMillis = results.StableLatencyMaxMillis,
            },
        };
        LastResults = results.ToEdn();
        WholeFile.Write(Path.Combine(folder, Results), "The results", LastResults);
        Save(Path.Combine(folder, "history.edn"), results.WriteHistoryEdn);
        Save(Path.Combine(folder, "history.txt"), results.WriteHistoryText);
        return TestFolder.Keep(record, plan, new TestPage(record, run.Result, LogsOf(run), story?.Picture) { Story = story?.Lines ?? [] });

        void Warn(string sentence)
        {
            if (warnings.Count < MaxWarnings)
            {
                warnings.Enqueue(sentence);
                warn(sentence);
            }
        }
    }

    /// <summary>Builds the program, once.</summary>
    /// <exception cref="BadInput">The program cannot be run.</exception>
    public async Task<UserProgram> Build(Action<string> progress, CancellationToken stopped) =>
        _program ??= await build(progress, stopped).ConfigureAwait(false);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <exception cref="BadInput">The faults make no sense for a program.</exception>
    public FaultPlan PlanFor(TestRequest request)
    {
        var nodes = options.Nodes.ToSet();
        var given = request.ReadPlan();
        new FaultPlanCheck(nodes, "the test", null!, () => []) { Host = FaultHosts.ProgramProcesses }.Require(given);
        var pace = ProcessPace.For(new TestForm(), request.Time);
        var drawn = FaultPlanner.Draw(request.FaultsOn(FaultHosts.ProgramProcesses), pace, nodes, request.Seed, request.Time);
        var byTurns = Nemesis.Kinds.SelectMany(kind => FaultPlanner.ByTurns(nodes, kind, request.Seed, request.Time, Nemesis.Interval));
        var plan = FaultPlanner.Merge(given, drawn.Schedule.Concat(byTurns.Take(FaultJson.MostScheduled + 1)), request.Time);
        FaultStriker.RequirePossible(plan);
        return plan;
    }

    private static void Save(string path, Action<TextWriter> write) => WholeFile.Write(path, "The history", file =>
    {
        using var text = new StreamWriter(file, bufferSize: 1 << 16, leaveOpen: true);
        write(text);
    });

    private static string MessagesOf(ProgramResult run, MaelstromResults results) =>
        $"{run.Net.ServersSent:N0} between servers"
        + (results.ServerMessagesPerOperation is { } each ? $", {each:#,0.#} an operation" : "")
        + (results.StableLatencyMedianMillis is { } median
            ? $"; stable latency: median {median:N0} ms, maximum {results.StableLatencyMaxMillis:N0} ms"
            : "");

    private static string RouterOf(ProgramResult run) =>
        $"{(run.Net.ServersSent + run.Net.ClientsSent) * 1e6 / Math.Max(1, run.Result.HealedAt):N0} messages a second, "
        + $"99 % at most {run.Router.Lateness.At(0.99).TotalMilliseconds:0.0} ms late; {run.Cores:0.00} of a core with the checks";

    private static List<LogLine> LogsOf(ProgramResult run) =>
        [.. run.Router.Journal.Read().Where(one => one.Kind == TraceKind.Note)
            .Select(one => new LogLine(one.At, one.From.Name, "", "", one.Text))];

    /// <summary>The terminal gets the end of a log after an exit. Otherwise it gets the most telling lines of the story.</summary>
    private static List<string> Told(ProgramResult run, FailureStory? story)
    {
        if (run.Result.Failure?.Name == ProgramRunNodes.KeepRunning)
        {
            return [.. run.LastLines];
        }

        var lines = story?.Lines ?? [];
        var shown = lines.GroupBy(line => line.Mark).OrderBy(same => same.Key)
            .SelectMany(same => same.Key == StoryMark.Operation ? same.TakeLast(ToldLines / 2) : same.Take(ToldLines / 3))
            .Take(ToldLines).OrderBy(line => line.At).ToList();
        var width = shown.Select(line => line.Who.Length).DefaultIfEmpty().Max();
        return
        [
            .. shown.Select(
                line => $"{line.At / 1e6,8:0.000} s  {line.Who.PadRight(width)}  {SafeText.Shorten(line.What, ToldLetters - width)}"),
            .. shown.Count < lines.Count ? [$"            The report has {Counted.Of(lines.Count - shown.Count, "more line")}."]
                : Seq<string>.Empty,
        ];
    }
}
