using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// "Find a bug" in the tab. A seed is one console command in a copy of the reader's run: a <see cref="LateStorm"/> for a cluster or a
/// description, and another order of messages for any other program and for tests. The page gives the seeds to several engines.
/// </summary>
/// <param name="application">The code that runs.</param>
/// <param name="setup">Of the reader's run.</param>
/// <param name="plan">From <see cref="Plan"/>.</param>
/// <param name="report">Told how far a run is, which shows the page that the engine is alive.</param>
internal sealed class SeedTrials(IPageApplication application, ClusterSetup setup, SearchPlan plan, Action<string> report)
{
    private const int MaxTrialsOfShrinking = 6;
    private const long MicrosAfterLastCommand = 60_000_000, MaxMicrosOfSeed = 1_200_000_000;

    /// <param name="run">The reader's. Its nodes will have to run again from the start.</param>
    /// <param name="fromHere">Whether the seeds take over at the moment that is shown.</param>
    /// <exception cref="CommandFailed">They cannot.</exception>
    public static SearchPlan Plan(ClusterRun run, bool fromHere)
    {
        var program = (ProgramRun)run.Latest.Application;
        var shown = run.Now;
        if (fromHere && (shown.Ending is not null || shown.Akka.Program?.Clients >= ClientsPhase.Finishing || shown.Path().Exists(IsSeed)))
        {
            throw new CommandFailed("A search can start at any moment of your own run between its start and its check.");
        }

        // Without clients, only the reader's own commands give a cluster something to do.
        var commands = run.Branch.Where(moment => moment.Command is not null && !IsSeed(moment)).ToList();
        var start = fromHere ? shown
            : program is { TakesStorms: true, Clients: null } ? commands.LastOrDefault() ?? run.Branch[0]
            : run.Branch[0];
        List<string> before = [.. start.Path().Where(moment => moment.Move != "" && !IsSeed(moment)).Select(moment => moment.Move)];
        before.Add(TimedMove.Of(start.Time, ""));
        if (program.TakesStorms)
        {
            return new SearchPlan(HasFaults: true, before, After: [], Limit: 0);
        }

        var last = run.Branch[^1].Ending is not null ? run.Branch[^1] : commands.LastOrDefault() ?? start;
        var after = commands.Where(moment => moment.Number > start.Number).Select(moment => moment.Move);
        var plan = new SearchPlan(HasFaults: false, before, [.. after], Math.Max(last.Time, start.Time) + MicrosAfterLastCommand);
        run.GiveUpNodes();
        return plan with { Usual = OutcomeOf(new SeedTrials(run.Application, run.Setup, plan, _ => { }).Play(null, out _)) };
    }

    /// <param name="seed">Draws the faults and the order of messages.</param>
    /// <param name="shrinks">Whether a failure loses the faults at its start and its end that it does not need.</param>
    public SeedTrial Try(int seed, bool shrinks)
    {
        var (whole, check) = Try($"{(plan.HasFaults ? LateStorm.Name : ProgramCommands.Shuffle)} {seed}");
        if (!shrinks || !plan.HasFaults || check is null)
        {
            return whole;
        }

        var shortest = whole;
        var trials = 0;
        LateStorm.Shrink(whole.Command, line =>
        {
            var (trial, broken) = ++trials <= MaxTrialsOfShrinking ? Try(line) : throw new OperationCanceledException();
            if (broken == check)
            {
                shortest = trial;
            }

            return broken == check;
        });
        return shortest;
    }

    private static bool IsSeed(ClusterMoment moment) => Commands.WordsOf(moment.Command ?? "") is [var palette, var name, ..]
        && $"{palette} {name}" is LateStorm.Name or ProgramCommands.Shuffle;

    private static UsualOutcome OutcomeOf(ClusterRun run)
    {
        var printed = run.Latest.Log!.Printed.Where(line => line.Kind == PrintedAs.Console).Select(line => $"{line.Node} {line.Text}");
        return new UsualOutcome(
            [.. run.Now.Verdicts.Where(verdict => verdict.IsBroken).Select(verdict => verdict.Name)],
            $"{Dice.Fold(string.Join('\n', printed))}", FirstErrorOf(run) is not null, run.Now.ExitCode);
    }

    /// <summary>A test may make its actors fail on purpose, and has its own verdict.</summary>
    private static AkkaLogLine? FirstErrorOf(ClusterRun run) =>
        ((ProgramRun)run.Latest.Application).HasTests ? null : run.Latest.Log!.All.FirstOrDefault(line => line.Level == "error");

    /// <returns>The trial, and the name of the check that it breaks, if any.</returns>
    private (SeedTrial Trial, string? Check) Try(string command)
    {
        var run = Play(command, out var broken);
        var end = run.Now;
        var printsOtherwise = plan.Usual is not null && OutcomeOf(run).Printed != plan.Usual.Printed;
        var failure = broken is not null ? $"“{broken.Name}” is broken. {broken.Sentence}" : OtherFailure(run);
        var doubt = DoubtOf(end);
        var verdict = failure is not null ? VerdictKind.Violated : doubt is not null ? VerdictKind.Undecided : VerdictKind.Holds;
        return (new SeedTrial(verdict, failure ?? doubt, command, TimedMove.UpTo(end, end.Time), printsOtherwise), broken?.Name);
    }

    /// <summary>Why a run that has found nothing does not hold; null if it does.</summary>
    private string? DoubtOf(ClusterMoment end)
    {
        // The tab has stopped it, or it has crashed as it does in the usual order.
        if (end is { Ending: { } stop, ExitCode: null })
        {
            return stop;
        }

        if (plan.HasFaults && Array.Find(end.Verdicts, verdict => verdict.IsBroken) is { } broken)
        {
            return $"“{broken.Name}” was broken before the search began.";
        }

        var open = Array.Find(end.Verdicts, verdict => verdict.Verdict == VerdictKind.Undecided);
        return open is null ? null : $"{open.Name}: {open.Sentence}";
    }

    /// <summary>A program without checks still fails if it logs an error, or ends with an exit code, that the usual order lacks.</summary>
    private string? OtherFailure(ClusterRun run)
    {
        if (plan.Usual is { LogsError: false } && FirstErrorOf(run) is { } error)
        {
            return $"{error.Node} logs an error, and none in the usual order: {error.Text.TrimEnd('.')}.";
        }

        return plan.Usual is { ExitCode: 0 } && run.Now.ExitCode is > 0 or < 0
            ? $"The program ends with exit code {run.Now.ExitCode}, and with 0 in the usual order."
            : null;
    }

    /// <summary>Plays a copy of the reader's run, until it is over or has failed.</summary>
    /// <param name="command">That of a seed; null for the usual order.</param>
    /// <param name="broken">The check that breaks; null for none.</param>
    private ClusterRun Play(string? command, out RunFinding? broken)
    {
        var needsRecord = !plan.HasFaults || plan.Before.Exists(move => move.Contains(" message ", StringComparison.Ordinal));
        var run = new ClusterRun(setup, application, report, needsRecord);
        run.Restore(plan.Before);
        var start = run.Now;
        var end = start.Time + MaxMicrosOfSeed;
        var reply = command is null ? null : run.Obey(command);
        run.Restore(plan.After);
        while (Broken() is null && OtherFailure(run) is null && run.Now.Ending is null && run.Now.Time < end && GoesOn())
        {
            run.Next();
            report(run.Now.Name);
        }

        broken = Broken();
        return run;

        bool GoesOn() => plan.HasFaults
            ? reply!.IsWaiting
            : run.Now.Time < plan.Limit || run.Now.Akka.Program?.Clients is not (ClientsPhase.None or ClientsPhase.Finished);

        RunFinding? Broken() => command is null ? null
            : plan.Usual is null ? run.Now.BrokenSince(start)
            : Array.Find(run.Now.Verdicts, verdict => verdict.IsBroken && !plan.Usual.Broken.Contains(verdict.Name));
    }
}
