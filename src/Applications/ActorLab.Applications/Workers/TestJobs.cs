using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Does the jobs of a worker whose subject is tests.</summary>
internal sealed class TestJobs(JobRunner runner, Application application, Subject.Tests tests) : IJobs
{
    private static readonly Scheduling FirstComeOrder = Scheduling.Uniform with { FirstCome = FirstCome.Plain };

    /// <summary>The tests that have run in this worker.</summary>
    private readonly HashSet<string> _warm = [];

    private string? _listAsJson;

    private List<ListedTest> Listed => field ??= AgentJson.Read<List<ListedTest>>(_listAsJson ?? "[]");

    /// <summary>Lists the tests.</summary>
    public void WarmUp() => runner.WarmUp(List);

    public object Do(Job job) => job is TestJob test ? Do(test) : AgentJson.Read<List<ListedTest>>(_listAsJson!);

    private TestOutcome Do(TestJob job)
    {
        using var processor = ProcessorClaim.Take(WorkerStart.ProcessorFolder);
        var task = new TestTask.RunOne(tests.Method, job.Test) { Row = RowOf(job.Test) };
        var isFirstRun = !application.Request.LoadsAfresh && _warm.Add(job.Test);
        if (isFirstRun && job.NeedsWarmUp)
        {
            runner.WarmUp(
                (hosts, recording) => TestProcesses.Start(hosts, tests, task, recording), mayEscape: true, scheduling: FirstComeOrder);
        }

        var request = new TestRequest(job.Test, new Dictionary<string, string>(), job.Seed, TimeSpan.Zero);
        var run = runner.Prepare(job, application, job.Scheduling with { HasTrail = true }, request);
        return runner.Do(run, new TestRun(run, job, tests, task).Do);
    }

    private (string FullName, int Place)? RowOf(string name) => Listed.Find(test => test.Name == name) is { } row
        ? (row.FullName, Listed.FindAll(test => test.FullName == row.FullName).IndexOf(row))
        : null;

    private async Task List(SimulatedHosts hosts, RunRecording recording)
    {
        var task = new TestTask.ListAll(tests.Method, json => _listAsJson = json);
        var thrown = await TestProcesses.Start(hosts, tests, task, recording).ConfigureAwait(false);
        if (_listAsJson is null)
        {
            throw new CannotSimulate($"The tests of {application.Name} cannot be listed: {thrown?.GetBaseException().Message}");
        }
    }
}
