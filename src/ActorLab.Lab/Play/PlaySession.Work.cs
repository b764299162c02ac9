using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

// What goes on beside the run, in workers of its own: one search, or one run under a debugger. A build ends it.
internal sealed partial class PlaySession
{
    private (Task Task, CancellationTokenSource Stop)? _work;

    private object? FindBug()
    {
        var open = _own;
        return Begin(async stopped =>
        {
            var search = new BugSearch(ShowWork, stopped);
            if (await search.FromStart(open).ConfigureAwait(false) is { } replay)
            {
                Later(() => OpenFailure(replay));
            }
            else
            {
                var doubt = open.Project.IsDrafted ? " Wrong answers can pass until you add checks of your data to its description." : "";
                ShowNews($"No bug was found. {search.Summary}{doubt}");
            }
        });
    }

    private object? FindBugFromHere(ProjectRun run)
    {
        run.Cursor.Settle();
        var (moment, launcher) = (run.Now, Shown.Launcher!);
        if (run.HasOwnEnd || moment.Ending is not null || moment.Akka.Program!.Clients != ClientsPhase.Sending)
        {
            throw new CommandFailed("A search can start at any moment of your own run between its start and its check.");
        }

        return Begin(async stopped =>
        {
            var search = new BugSearch(ShowWork, stopped);
            if (await search.From(moment, run, launcher).ConfigureAwait(false) is not { } line)
            {
                ShowNews($"No bug was found from {moment.Name}. {search.Summary}");
                return;
            }

            var broken = Use(_ =>
            {
                run.Show(moment);
                run.Obey(line);
                run.PlayToEnd();
                return run.Branch[^1].BrokenSince(moment);
            });
            var news = broken is null ? "A failure did not repeat itself." : $"After {line} at {moment.Name}: {NewsOf(broken)}";
            ShowNews(news, isBad: broken is not null);
            Status.Change(status => status with { Moves = status.Moves + 1 });
        });
    }

    private object? Debug(ProjectRun run)
    {
        if (run.Cursor.Current is not { } step || !StepKinds.IsHalt(step) || step.Actor.Kind != PlaceKind.Own)
        {
            throw new CommandFailed("Go to a step of one of your actors first, with Next message.");
        }

        var (moment, launcher) = (run.Now, Shown.Launcher!);
        var earlierHalts = moment.Messages.Steps.TakeWhile(other => !ReferenceEquals(other, step)).Count(StepKinds.IsHalt);
        return Begin(stopped => Task.Run(
            () =>
            {
                using var worker = new PlayWorker(launcher, stopped)
                {
                    AwaitsDebugger = process => ShowWork($"Attach your debugger to process {process}. It stops in the handler."),
                };
                var copy = run.CopyUpTo(moment.Before!, worker, new Breakpoint.Debug(At: null));
                if (earlierHalts > 0)
                {
                    copy.Obey($"message step {earlierHalts}");
                }

                copy.Latest.BreakAtNextHandler();
                copy.Obey("message step");
                ShowNews("The debugged handler has ended. Your run is as it was.");
            },
            CancellationToken.None));
    }

    private void ShowWork(string text) => Status.Change(status => status with { Work = Secrets.Hide(text) });

    /// <summary>Call it with the gate held.</summary>
    private object? Begin(Func<CancellationToken, Task> work)
    {
        if (IsBuilding || _work is { Task.IsCompleted: false })
        {
            throw new CommandFailed(IsBuilding ? "Wait until the build has ended." : "Stop the search or the debugged run first.");
        }

        _work?.Stop.Dispose();
        var stop = CancellationTokenSource.CreateLinkedTokenSource(_stopped);
        ShowNews(null);
        ShowWork("starting");
        _work = (Task.Run(Do, CancellationToken.None), stop);
        return null;

        async Task Do()
        {
            try
            {
                await work(stop.Token).ConfigureAwait(false);
            }
            catch (Exception e)
            {
                ShowNews(stop.IsCancellationRequested ? null : SentenceOf(e), isBad: true);
            }
            finally
            {
                Status.Change(status => status with { Work = null });
            }
        }
    }

    private object? StopWork()
    {
        lock (Gate)
        {
            _work?.Stop.Cancel();
            return null;
        }
    }

    private Task EndWork()
    {
        lock (Gate)
        {
            IsBuilding = true;
            _work?.Stop.Cancel();
            return _work?.Task ?? Task.CompletedTask;
        }
    }
}
