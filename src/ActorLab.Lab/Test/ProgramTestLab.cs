using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary>Tests a program in any language. Its folder gets Maelstrom's files beside the lab's own.</summary>
/// <param name="view">Told at once of what is wrong.</param>
internal sealed class ProgramTestLab(TestView view) : ITestHost
{
    public const string Results = "results.edn";

    private const int UsualRate = 50;
    private const int MaxWarnings = 10;

    /// <summary>Among fewer, the slowest hundredth are those of the start.</summary>
    private const int EnoughMessages = 1_000;

    private const int ToldLines = 16, ToldLetters = 110;

    /// <summary>Handing messages over later than this distorts the latencies that a run reports.</summary>
    private static readonly TimeSpan MaxLateness = TimeSpan.FromMilliseconds(50);

    private static readonly Scenario Unknown = new() { Name = "A program", Placements = [] };

    private UserProgram? _program;

    /// <summary>In the place of the request's, which is whole.</summary>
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
        var (asked, warnings) = (request.Program!, new ConcurrentQueue<string>(Warnings));
        var plan = PlanFor(request);
        var stops = plan.Schedule.Any(fault => fault.Action is FaultAction.Crash or FaultAction.PowerCut or FaultAction.Pause);
        var rate = Rate ?? request.Rate ?? UsualRate;
        var workload = (asked with { Options = asked.Options with { StopsNodes = stops, Rate = rate } }).Workload(request.Seed);
        var test = new ProgramTest(await Build(request, progress, stopped).ConfigureAwait(false), workload)
        {
            Time = request.Time,
            Rate = rate,
            Latency = asked.Latency,
            Faults = plan,
            NeedsFault = request.NeedsFault() || !Nemesis.Kinds.IsEmpty,
            RecoversWithin = request.Recovery ?? ProgramTest.UsualRecovery,
            Warn = Warn,
            Watch = Watch,
        };
        var run = await ProgramRun.Do(test, folder, progress, stopped).ConfigureAwait(false);
        progress("writing the report");
        var (results, story) = (MaelstromResults.Of(workload, run.Result, run.Net), FailureStory.Of(run, request.Name));
        var wasLate = run.Net.ServersSent >= EnoughMessages && run.Router.Lateness.At(0.99) > MaxLateness;
        if (wasLate)
        {
            warnings.Enqueue(
                "Messages were handed over late, because the machine was busy or the nodes read slowly: latencies are too high.");
        }

        var record = TestRecord.Of(request, workload.Promise, asked.Options.Nodes.Count, run.Result) with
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
                view.Tell(sentence);
            }
        }
    }

    /// <summary>Only the first call does anything.</summary>
    /// <inheritdoc cref="ProgramRequest.Build" path="/exception"/>
    public async Task<UserProgram> Build(TestRequest request, Action<string> progress, CancellationToken stopped) =>
        _program ??= await request.Program!.Build(progress, stopped).ConfigureAwait(false);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <exception cref="BadInput">The faults make no sense for a program.</exception>
    public FaultPlan PlanFor(TestRequest request)
    {
        var nodes = request.Program!.Options.Nodes.ToSet();
        var given = request.Plan is { } path ? SimulateCommand.PlanIn(path) : FaultPlan.None;
        new FaultPlanCheck(nodes, "the test", null!, () => []) { IsOfProgram = true }.Require(given);
        var names = request.Faults ?? (request.Plan is null ? ProcessFaults.All : ProcessFaults.None);
        var faults = ProcessFaults.Parse(names, new TestForm(), Unknown, request.Time, Posix.HasSignals);
        var plan = request.Merge(given, () => FaultPlan.None with
        {
            Schedule =
            [
                .. ProcessFaults.Draw(nodes, faults, request, TimeSpan.Zero).Schedule,
                .. Nemesis.Kinds.SelectMany(kind => RealTimeNemesis.ByTurns(nodes, kind, request.Seed, request.Time, Nemesis.Interval))
                    .Take(FaultJson.MostScheduled + 1),
            ],
        });
        if (faults.ClockEvery > TimeSpan.Zero || plan.Schedule.Any(fault => fault.Action is FaultAction.Clock))
        {
            throw new BadInput("A program reads the machine's own clock, which the lab does not change: leave the clock faults out.");
        }

        return plan.Schedule.Select(fault => fault.Action).FirstOrDefault(action => ObstacleTo(action) is not null) is { } impossible
            ? throw new BadInput($"The test cannot strike \"{FaultWords.Of(impossible)}\": {ObstacleTo(impossible)}")
            : plan;
    }

    private static string? ObstacleTo(FaultAction action) => action is FaultAction.Pause && !Posix.HasSignals
        ? "Windows cannot pause a process."
        : FaultStriker.Obstacle(action, forgets: false);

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
        + $"99 % at most {run.Router.Lateness.At(0.99).TotalMilliseconds:0.0} ms late; {run.Cores:0.00} of a core with the judges";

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
