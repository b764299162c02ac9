using System.Collections.Concurrent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Takes a run through its phases: workload and faults, healing, recovery, the last reads, the judges.</summary>
internal sealed class Runner
{
    public const string RecoveryName = "Recovery";

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    /// <summary>How long operations that are under way at the end may take.</summary>
    private static readonly TimeSpan Drain = TimeSpan.FromSeconds(1);

    private readonly Run _run;
    private readonly RunClients _clients;
    private readonly BiteWatch _bites;
    private readonly Action<string> _progress;

    private Runner(Run run, Action<string> progress)
    {
        (_run, _progress) = (run, progress);
        _clients = new RunClients(run.Nodes.Ask, run.Workload, run.Seed);
        _bites = new BiteWatch(run.Nodes, () => _clients.Now);
    }

    /// <summary>No fault of the run is in force afterwards. Nodes stay down only if it was interrupted, or a judge ended it early.</summary>
    /// <param name="run">What to do.</param>
    /// <param name="progress">Told what is going on, about once a second.</param>
    /// <param name="stopped">Ends it early: what has happened is judged.</param>
    public static Task<RunResult> Do(Run run, Action<string> progress, CancellationToken stopped) => new Runner(run, progress).Do(stopped);

    private async Task<RunResult> Do(CancellationToken stopped)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        using var abandoned = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var load = _clients.Drive(_run.Pace, over.Token, abandoned.Token);
        var (healedAt, recoveries, isWhole) = (0L, Seq<Recovery>.Empty, false);
        try
        {
            var isBroken = await Disturb(load, stopped).ConfigureAwait(false);
            healedAt = _clients.Now;
            recoveries = isBroken ? [] : await Recover(healedAt, stopped).ConfigureAwait(false);
            await EndLoad().ConfigureAwait(false);
            await (isBroken ? Task.CompletedTask : ReadLast(stopped)).ConfigureAwait(false);
            isWhole = true;
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            healedAt = healedAt > 0 ? healedAt : _clients.Now;
        }
        finally
        {
            await EndLoad().ConfigureAwait(false);
        }

        _progress($"judging {Counted.Of(_clients.Count, "operation")}");
        var history = _clients.ToHistory();
        var findings = await Judge(history, recoveries, isWhole && !recoveries.IsEmpty).ConfigureAwait(false);
        return new RunResult(_clients.Began, history, _bites.Bites(history), healedAt, recoveries, findings)
        {
            CutShort = isWhole ? null : $"The run was interrupted after {healedAt / 1e6:0.0} s, and nothing had broken until then.",
        };

        async Task EndLoad()
        {
            await over.CancelAsync().ConfigureAwait(false);
            abandoned.CancelAfter(Drain);
            await load.ConfigureAwait(false);
        }
    }

    /// <summary>Plays the faults, and takes them back.</summary>
    /// <returns>Whether something is broken already, so that going on would only bury it.</returns>
    private async Task<bool> Disturb(Task load, CancellationToken stopped)
    {
        var player = new FaultPlayer(_bites, Serilog.Core.Logger.None);
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var broken = Watch(watching.Token);
        try
        {
            await player.Start(_run.Faults, stopped).ConfigureAwait(false);
            while (TimeSpan.FromMicroseconds(_clients.Now) is var now && now < _run.Time && !broken.IsCompleted && !load.IsFaulted
                && _clients.Count < RunClients.MaxOperations)
            {
                _progress($"{now.TotalSeconds:0} of {_run.Time.TotalSeconds:0} s: {_clients.Succeeded:N0} of {Counted.Of(_clients.Count, "operation")} "
                    + $"succeeded, {Counted.Of(_bites.Count, "fault")}");
                await Task.Delay(Poll, stopped).ConfigureAwait(false);
            }

            return broken.IsCompletedSuccessfully;
        }
        finally
        {
            await watching.CancelAsync().ConfigureAwait(false);
            await player.DisposeAsync().ConfigureAwait(false);
            await _bites.TakeBack(CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>Ends when the nodes' own judges have found something.</summary>
    private async Task Watch(CancellationToken stopped)
    {
        do
        {
            await Task.Delay(LookEvery, stopped).ConfigureAwait(false);
        }
        while (!(await _run.Nodes.Judge(stopped).ConfigureAwait(false)).Any(finding => finding.Verdict == RunVerdict.Broken));
    }

    /// <summary>A node with clients serves when an operation that began after the faults succeeds there; another, when it is ready.</summary>
    private async Task<Seq<Recovery>> Recover(long healedAt, CancellationToken stopped)
    {
        var served = new ConcurrentDictionary<NodeId, long>();
        var asked = _run.Workload.Clients.Select(client => client.Node).ToSet();
        _clients.Ended = operation =>
        {
            if (operation.Outcome == Outcome.Ok && operation.InvokedAt >= healedAt && asked.Contains(operation.Client.Node))
            {
                served.TryAdd(operation.Client.Node, operation.CompletedAt!.Value);
            }
        };
        var deadline = healedAt + (long)_run.RecoversWithin.TotalMicroseconds;
        while (_run.Nodes.Ids.Where(node => !served.ContainsKey(node)).ToList() is { Count: > 0 } waiting && _clients.Now < deadline)
        {
            _progress($"healed; waiting for {string.Join(", ", waiting)} to serve");
            await StartAll(stopped).ConfigureAwait(false);
            foreach (var node in waiting.Except(asked))
            {
                _ = await _run.Nodes.IsReady(node, stopped).ConfigureAwait(false) && served.TryAdd(node, _clients.Now);
            }

            await Task.Delay(Poll, stopped).ConfigureAwait(false);
        }

        return [.. _run.Nodes.Ids.Select(node =>
            new Recovery(node, served.TryGetValue(node, out var at) && at <= deadline ? TimeSpan.FromMicroseconds(at - healedAt) : null))];
    }

    private async Task StartAll(CancellationToken stopped)
    {
        try
        {
            await _run.Nodes.Strike(new FaultAction.RestartAll(), stopped).ConfigureAwait(false);
        }
        catch (CommandFailed)
        {
            // It is tried again. A node that never starts does not recover, and the verdict says so.
        }
    }

    private async Task ReadLast(CancellationToken stopped)
    {
        var deadline = _clients.Now + (long)_run.RecoversWithin.TotalMicroseconds;
        while (!await Agree(isFinal: false).ConfigureAwait(false) && _clients.Now < deadline)
        {
            _progress("waiting for the replicas to agree");
            await Task.Delay(5 * Poll, stopped).ConfigureAwait(false);
        }

        await Agree(isFinal: true).ConfigureAwait(false);

        async Task<bool> Agree(bool isFinal)
        {
            var reads = await Task.WhenAll(_run.Workload.Last(isFinal).Select(call => _clients.Send(call, stopped))).ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested();
            return reads.All(read => read.Outcome == Outcome.Ok)
                && reads.GroupBy(read => read.Command, read => read.Reply?.ToString()).All(replies => replies.Distinct().Count() == 1);
        }
    }

    private async Task<Seq<RunFinding>> Judge(History history, Seq<Recovery> recoveries, bool isWhole)
    {
        var own = _run.Nodes.Judge(CancellationToken.None);

        // Without its last reads, a stale answer would pass for a lost write.
        Seq<RunFinding> byClients = isWhole || _run.Workload.Last(isFinal: true).IsEmpty ? [.. _run.Judges.Select(judge => judge(history))] : [];
        return
        [
            .. byClients,
            .. (await own.ConfigureAwait(false))
                .Where(one => !byClients.Any(other => other.Name == one.Name && (one.Verdict != RunVerdict.Broken || other.Verdict == RunVerdict.Broken)))
                .Select(one => one with { At = one.At - _clients.Began }),
            .. recoveries.IsEmpty ? [] : Seq.Of(JudgeRecovery(history, recoveries)),
        ];
    }

    private RunFinding JudgeRecovery(History history, Seq<Recovery> recoveries)
    {
        var limit = Durations.Format(_run.RecoversWithin);
        if (recoveries.Where(one => one.Took is null).Select(one => one.Node).ToList() is not [var first, ..] late)
        {
            var slowest = recoveries.MaxBy(one => one.Took)!;
            return new(RecoveryName, Basis.Nodes, RunVerdict.Holds,
                $"Every node served within {slowest.Took!.Value.TotalSeconds:0.0} s of the end of the faults; {limit} is allowed.");
        }

        var last = history.Operations.Where(one => one.Client.Node == first && one.Reason.Length > 0).TakeLast(_run.Pace.Clients + 1).FirstOrDefault();
        var sentence = $"{string.Join(", ", late)} did not serve within {limit} of the end of the faults. {last?.Reason}".TrimEnd();

        // What never worked has not failed to recover.
        return new(RecoveryName, Basis.Nodes, history.Operations.Any(one => one.Outcome == Outcome.Ok) ? RunVerdict.Broken : RunVerdict.Undecided, sentence);
    }
}
