using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>A worker process for one test after another. It is replaced whenever a test has ended it or may have damaged it.</summary>
internal sealed class SuiteWorker(IWorkerSource source, CancellationToken stopped) : IDisposable
{
    private IWorker? _process;
    private string? _lastTest;
    private bool _mayBeDamaged;

    /// <summary>Whether its process has run another test than the last.</summary>
    public bool HasRunOthers { get; private set; }

    /// <summary>Starts the process now, so that it warms up meanwhile.</summary>
    public IWorker Start() => _process ??= source.Start();

    /// <summary>A run whose process dies is undecided, unless the test has crashed it.</summary>
    public async Task<TestOutcome> Do(TestJob job)
    {
        if (_lastTest != job.Test)
        {
            RenewIfDamaged();
        }

        HasRunOthers |= _lastTest is not null && _lastTest != job.Test;
        _lastTest = job.Test;
        try
        {
            var outcome = await Start().Do(job, stopped).ConfigureAwait(false);
            _mayBeDamaged |= outcome.WasCutOff;
            if (_process!.IsSpent)
            {
                Renew();
            }

            return outcome;
        }
        catch (CannotSimulate e)
        {
            Renew();
            var record = TestRecord.NotMade(job.Test, job.Seed, job.Report?.Command ?? "", e.Message);
            return e.IsCrashOfProgram ? new(record with { Verdict = VerdictKind.Violated }) { HasCrashed = true } : new(record);
        }
    }

    /// <inheritdoc cref="Do"/>
    public async Task<Trial> Try(TestJob job) => new(job, await Do(job).ConfigureAwait(false));

    /// <exception cref="CannotSimulate">The tests cannot be listed.</exception>
    public Task<List<ListedTest>> ListTests() => Start().Do(new ListTestsJob(), stopped);

    /// <summary>The next run gets a new process.</summary>
    public void Renew()
    {
        _process?.Dispose();
        _process = null;
        _lastTest = null;
        _mayBeDamaged = false;
        HasRunOthers = false;
    }

    /// <summary>A run that was cut off may have left a static lock taken, or the console redirected.</summary>
    public void RenewIfDamaged()
    {
        if (_mayBeDamaged)
        {
            Renew();
        }
    }

    public void Dispose() => Renew();
}
