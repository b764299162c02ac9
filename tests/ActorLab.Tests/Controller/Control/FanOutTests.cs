using System.Diagnostics;
using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

public sealed class FanOutTests : IDisposable
{
    private readonly DirectoryInfo _logs = Directory.CreateTempSubdirectory("actorlab-test-");

    public void Dispose() => _logs.Delete(recursive: true);

    [LinuxFact]
    public async Task A_late_answer_to_an_older_plan_does_not_make_a_node_lag()
    {
        await using var supervisor = new Supervisor(
            ["n1"], (_, _) => IdleProcess(), node => Path.Combine(_logs.FullName, $"{node}.out"), TimeSpan.FromSeconds(2));
        await supervisor.Start("n1");
        var lateAnswer = new TaskCompletionSource<long>();
        using var plans = new FaultPlans(supervisor, (_, plan, _) => plan.Version == 1 ? lateAnswer.Task : Task.FromResult(plan.Version));

        var older = plans.Change("older", plan => plan, default);
        Assert.Empty((await plans.Change("newer", plan => plan, default)).Missing);
        Assert.False(older.IsCompleted);
        lateAnswer.SetResult(1);

        Assert.Empty((await older).Missing);
    }

    private static ProcessStartInfo IdleProcess() =>
        new("tail", ["-f", "/dev/null"]) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true };
}
