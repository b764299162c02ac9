using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>One call of <c>lab test</c>: its runs, and the shrinking of the first that failed.</summary>
public sealed class TestSeries(ITester tester, ITestView view, string root, CancellationToken stopped)
{
    private (TestRequest Request, string Folder)? _pending;
    private TestRecord? _notMade;

    public bool StopsAtFailure { get; init; }

    /// <summary>Null unless an algorithm is tested: the simulator runs only roles.</summary>
    public SimulatedRepeat? InSimulator { get; init; }

    public List<TestRecord> Records { get; } = [];

    /// <summary>The records for JSON and JUnit. A run that could not be made is among them, as undecided.</summary>
    public IReadOnlyList<TestRecord> Reported => _notMade is null ? Records : [.. Records, _notMade];

    /// <summary>Why a run was not made or not kept; null if all were.</summary>
    public string? Trouble { get; private set; }

    public int Exit =>
        Records.Select(record => record.Verdict).Append(Trouble is null ? VerdictKind.Holds : VerdictKind.Undecided).Worst().ToExitCode();

    /// <exception cref="BadInput">The request makes no sense.</exception>
    public async Task Run(TestRequest first, int runs, TimeSpan shrinkTime)
    {
        await Noting(() => RunAll(first, runs)).ConfigureAwait(false);
        if (Trouble is not null)
        {
            KeepPending(Trouble);
        }

        if (Records.Count == 0)
        {
            return;
        }

        var worst = Records.MaxBy(record => record.Verdict)!;
        view.Show(worst);
        if (worst is { Verdict: VerdictKind.Violated, Folder: not null } && shrinkTime > TimeSpan.Zero && !stopped.IsCancellationRequested)
        {
            await Noting(async () =>
            {
                var shrinker = new RunShrinker(tester, InSimulator, first with { Seed = worst.Seed }, shrinkTime, view.Progress);
                var shrunk = await shrinker.Shrink(worst, stopped).ConfigureAwait(false);
                Records[Records.IndexOf(worst)] = shrunk;
                view.ShowShort(shrunk, stopped.IsCancellationRequested);
            }).ConfigureAwait(false);
        }
    }

    private async Task RunAll(TestRequest first, int runs)
    {
        for (var run = 0; run < runs && Trouble is null && !(StopsAtFailure && Exit == ExitCode.Failed); run++)
        {
            stopped.ThrowIfCancellationRequested();
            var hadEffect = Records.Exists(one => one.Faults.Any(fault => fault.DidBite));
            var request = first with { Seed = first.Seed + run, MayLackFaults = run < runs - 1 || hadEffect };
            var folder = TestFolder.For(root, request.Name, request.Seed);
            _pending = (request, folder);
            var record = await tester.Test(request, folder, view.Progress, stopped).ConfigureAwait(false);
            _pending = null;
            Records.Add(record);
            Trouble = record.NotKept;
            if (runs > 1)
            {
                view.ShowBriefly(record);
            }
        }
    }

    /// <summary>Reports the run that was about to begin, if there was one.</summary>
    private void KeepPending(string why)
    {
        if (_pending is not var (request, folder))
        {
            return;
        }

        _notMade = FailedStart.Keep(request, folder, why);
        if (_notMade.Folder is not null)
        {
            view.Warn($"{request.Name}, seed {request.Seed}: the run did not begin");
            view.ShowKept(_notMade);
        }
    }

    /// <summary>Sets <see cref="Trouble"/> if the work fails. That says nothing about the code under test.</summary>
    private async Task Noting(Func<Task> work)
    {
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            Trouble = Records.Count == 0 ? "The test was interrupted before it began."
                : "The test was interrupted before all its runs were made.";
        }
        catch (Exception e) when (e is CommandFailed or IOException || (e is BadInput && Records.Count > 0))
        {
            Trouble = e.Message;
        }
        catch (BadInput e)
        {
            KeepPending(e.Message); // such as an application that exits at once
            throw;
        }
    }
}
