using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

/// <summary>What a fake worker knows when it gets a job.</summary>
/// <param name="Number">Workers count from 1, in the order in which they were started.</param>
/// <param name="EarlierRuns">How many runs this worker has made before. It stands for a static field.</param>
internal sealed record FakeWorkerState(int Number, int EarlierRuns);

/// <summary>Workers without processes. A test says what comes of each job, or throws what a real worker would.</summary>
internal sealed class FakeWorkers : IWorkerSource, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");
    private int _started;
    private int _ended;

    public FakeWorkers(Subject subject)
    {
        var request = new AppRequest(["fake.dll"]) { Subject = subject };
        Application = new Application(request.TestName ?? "Fake", request, [new ProgramManifest("fake.dll", 1, [], [], [])]);
    }

    public Application Application { get; }

    public WorkerLogs Logs => new(Root);

    public string Build => "fake";

    public string Root => _folder.FullName;

    public int Started => _started;

    public int Running => _started - _ended;

    public string[] TestNames { get; init; } = ["Only"];

    public Func<StormJob, FakeWorkerState, StormOutcome> OnStorm { get; set; } = (job, _) => new(Held(job));

    public Func<TestJob, FakeWorkerState, TestOutcome> OnTest { get; set; } = (job, _) => new(Held(job));

    public static TestRecord Held(RunJob job, string hash = "same") => RecordOf(job, VerdictKind.Holds, hash);

    public static TestRecord Failed(RunJob job, string hash = "same") =>
        RecordOf(job, VerdictKind.Violated, hash) with { Failure = "Judge" };

    public IWorker Start(bool isDebugged = false) => new Worker(this, Interlocked.Increment(ref _started));

    public void Dispose() => _folder.Delete(recursive: true);

    private static TestRecord RecordOf(RunJob job, VerdictKind verdict, string hash) =>
        TestRecord.NotMade("Fake", job.Seed, "", $"The run is {verdict}.") with
        {
            Verdict = verdict,
            TraceHash = hash,
            Simulation = new(1, 1, 1),
            Judges = [new("Judge", Basis.Clients, verdict, "")],
            Faults = [new(0, 1, "crash", "n1 crashes", "", DidBite: true)],
            Folder = job.Report is { } report ? Directory.CreateDirectory(report.Folder).FullName : null,
        };

    private sealed class Worker(FakeWorkers owner, int number) : IWorker
    {
        private int _runs;

        public bool IsSpent { get; private set; }

        public Task<StormOutcome> Do(StormJob job, CancellationToken stopped) => Run(state => owner.OnStorm(job, state), stopped);

        public Task<TestOutcome> Do(TestJob job, CancellationToken stopped) => Run(state => owner.OnTest(job, state), stopped);

        public Task<List<ListedTest>> Do(ListTestsJob job, CancellationToken stopped) =>
            Task.FromResult(owner.TestNames.Select(name => new ListedTest("Tests", name, name, []) { Name = name }).ToList());

        public void Dispose() => Interlocked.Increment(ref owner._ended);

        private async Task<TOutcome> Run<TOutcome>(Func<FakeWorkerState, TOutcome> answer, CancellationToken stopped)
            where TOutcome : RunOutcome
        {
            if (IsSpent)
            {
                throw new InvalidOperationException("A spent worker got another job.");
            }

            IsSpent = true;
            await Task.Yield();
            var outcome = answer(new(number, _runs++));
            stopped.ThrowIfCancellationRequested();
            IsSpent = outcome.IsLast;
            return outcome;
        }
    }
}

/// <summary>Keeps what a search says.</summary>
internal sealed class FakeSearchView : ISearchView
{
    public List<string> Warnings { get; } = [];

    /// <summary>How many seeds ran twice, according to the sum.</summary>
    public int Repeated { get; private set; }

    public int Stories { get; private set; }

    public Action<string>? OnProgress { get; set; }

    public void Progress(string text) => OnProgress?.Invoke(text);

    public void Warn(string sentence) => Warnings.Add(sentence);

    public void ShowSum(IReadOnlyList<TestRecord> records, int runs, int repeated, SearchCoverage coverage, TimeSpan took) =>
        Repeated = repeated;

    public void Progress(int done, int? runs, int reached, TimeSpan took)
    {
    }

    public void Remark(string text)
    {
    }

    public void Show(TestRecord record)
    {
    }

    public void ShowKept(TestRecord record)
    {
    }

    public void ShowShrunk(Storm whole, Storm smallest, bool isMinimal, TestRecord shrunk)
    {
    }

    public void ShowStory(TestRecord record) => Stories++;

    public void ShowReplay(TestRecord record)
    {
    }
}
