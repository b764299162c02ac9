using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Programs;

/// <summary>
/// The steady load on a program, and what the workload's judges make of it. The load goes in stretches, so that its history stays short and
/// has no data of others. Judges that need final reads get them once the load has stopped and the nodes have had time to settle. What
/// was broken once stays broken. Safe for any thread.
/// </summary>
public sealed class ProgramLoad : IAsyncDisposable
{
    private const string NoLoad = "It is checked on the steady load's operations.";
    private const string NoKeys = "The counter may have additions that are not in the load's history: lab up --fresh starts anew.";
    private const string Interrupted = "A request by hand or a fault got in the way of the final reads: start the load again.";

    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(500), SearchLimit = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly SemaphoreSlim _judging = new(1);
    private readonly CancellationTokenSource _ended = new();
    private readonly OrderedDictionary<string, RunFinding> _claims = [];
    private readonly ConcurrentDictionary<(string Node, int Starts), bool> _malformed = [];
    private readonly Supervisor _supervisor;
    private readonly NodeSurvey _survey;
    private readonly FaultPlans _faults;
    private readonly LabTime _time;
    private readonly ILogger _log;
    private readonly LivePrograms _programs;
    private readonly FreshKeys _keys;
    private readonly Task _running;
    private LoadStretch? _stretch, _closed;
    private (LabMark Mark, long Events, long Since) _calm;
    private long _events, _judgedAt, _settledAt;

    public ProgramLoad(
        Supervisor supervisor, NodeSurvey survey, FaultPlans faults, LabTime time, ILogger log, LivePrograms programs, FreshKeys keys)
    {
        _supervisor = supervisor;
        _survey = survey;
        _faults = faults;
        _time = time;
        _log = log;
        _programs = programs;
        _keys = keys;
        foreach (var claim in ProgramJudges.ClaimsOf(programs.Workload))
        {
            _claims[claim.Name] = new RunFinding(claim.Name, Basis.Clients, VerdictKind.NotJudged, NoLoad);
        }

        _running = KeepUp();
    }

    /// <summary>Their times are microseconds since the Unix epoch: when one broke, or up to when it was judged.</summary>
    public IReadOnlyList<RunFinding> Findings
    {
        get
        {
            lock (_lock)
            {
                return [.. _claims.Values];
            }
        }
    }

    /// <summary>Whether final reads will be made, if the load is off and nothing is done to the lab.</summary>
    public bool IsSettling => End.ReadLast is not null && _stretch is { Keys.IsApart: true } && _settledAt != _events && IsHealthy;

    private QuietEnd End => _programs.Workload.End;

    private bool IsHealthy => _supervisor.Nodes.All(node => node.Life == NodeLife.Running && _programs.IsReady(node.Name))
        && _faults is { Flapping: null, Current: { Cuts.IsEmpty: true, Links.IsEmpty: true, Messages.IsEmpty: true } }
        && _time.Of(_programs.Plan) is null;

    private string NeedsFinalReads =>
        $"Final reads are missing. They are made {End.Settle.TotalSeconds:0} s after the load stops, if all nodes and links are well.";

    /// <summary>One operation of the load.</summary>
    public async Task<bool> Operate()
    {
        Task operating;
        lock (_lock)
        {
            if (_stretch is null or { IsFull: true })
            {
                Close();
                _stretch = new LoadStretch(_programs, _keys, _ended.Token);
                _stretch.Clients.Ended = Ended;
            }

            Interlocked.Increment(ref _events);
            operating = _stretch.Operate();
        }

        await operating.ConfigureAwait(false);
        Interlocked.Increment(ref _events);
        return true;
    }

    /// <summary>Called before a request is sent by hand. If it may write, the judges must not see what comes of it.</summary>
    public void MakeWayFor(JsonObject request)
    {
        if ($"{request["type"]}" is "read" or "poll" or "list_committed_offsets" || !KeyRange.KeepsData(_programs.Name))
        {
            return;
        }

        lock (_lock)
        {
            _keys.Avoid(request);
            Close();
            Amend(finding => finding.Sentence == NeedsFinalReads, Interrupted);
        }
    }

    /// <summary>Judges all that has happened up to now, and makes the final reads if they are due.</summary>
    public async Task CatchUp(CancellationToken stopped)
    {
        await _judging.WaitAsync(stopped).ConfigureAwait(false);
        try
        {
            await Task.Run(Look, CancellationToken.None).ConfigureAwait(false);
        }
        finally
        {
            _judging.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>What the stretch has so far is judged once more.</summary>
    private void Close()
    {
        _stretch?.Close();
        (_closed, _stretch) = (_stretch ?? _closed, null);
    }

    /// <summary>The judges get a quarter of a core at most.</summary>
    private async Task KeepUp()
    {
        for (var took = TimeSpan.Zero; ;)
        {
            await Task.Delay(Rest + (3 * (took < SearchLimit ? took : SearchLimit)), _ended.Token).ConfigureAwait(false);
            var began = Stopwatch.GetTimestamp();
            try
            {
                await CatchUp(_ended.Token).ConfigureAwait(false);
            }
            catch (Exception e) when (e is not OperationCanceledException)
            {
                _log.Error(e, "The load's history could not be checked");
                Amend(_ => true, $"The checker failed ({e.Message}).");
            }

            took = Stopwatch.GetElapsedTime(began);
        }
    }

    private async Task Look()
    {
        if (Interlocked.Exchange(ref _closed, null) is { Keys.IsApart: true } closed)
        {
            Record(closed, closed.JudgeSoFar);
        }

        var (events, stretch) = (Interlocked.Read(ref _events), _stretch);
        if (stretch is { Keys.IsApart: false })
        {
            Amend(_ => true, NoKeys);
        }
        else if (stretch is not null && events != _judgedAt)
        {
            var judged = Record(stretch, stretch.JudgeSoFar);
            Amend(finding => !judged.Contains(finding.Name), stretch == _stretch ? NeedsFinalReads : Interrupted);
            _judgedAt = events;
        }

        if (stretch is not null && CalmFor(stretch) > End.Settle && IsSettling)
        {
            var (before, history) = (_calm, await stretch.ReadLast(_ended.Token).ConfigureAwait(false));
            _ = CalmFor(stretch);
            if (Finish(stretch, isCalm: _calm == before))
            {
                Record(stretch, stopped => stretch.JudgeWhole(history, stopped));
                if (stretch.SilentIn(history) is { } silent)
                {
                    Amend(finding => finding.Verdict == VerdictKind.Holds, $"{silent} did not answer its final read, so it may be stuck.");
                }

                _settledAt = before.Events;
            }
        }
    }

    /// <summary>Final reads move a client's positions, so a stretch ends with them, unless no other could follow it.</summary>
    private bool Finish(LoadStretch stretch, bool isCalm)
    {
        lock (_lock)
        {
            var isCurrent = _stretch == stretch;
            _stretch = isCurrent && stretch.Keys.HasKeys ? null : _stretch;
            Amend(finding => _stretch is null && !isCalm && finding.Sentence == NeedsFinalReads, Interrupted);
            return isCurrent && isCalm;
        }
    }

    /// <summary>For how long there has been no operation and no fault.</summary>
    private TimeSpan CalmFor(LoadStretch stretch)
    {
        var (mark, events) = (_survey.Mark, Interlocked.Read(ref _events));
        if (!IsHealthy || stretch.IsBusy || (mark, events) != (_calm.Mark, _calm.Events))
        {
            _calm = (mark, events, Stopwatch.GetTimestamp());
        }

        return Stopwatch.GetElapsedTime(_calm.Since);
    }

    /// <returns>The names of the claims that were judged.</returns>
    private List<string> Record(LoadStretch stretch, Func<CancellationToken, List<RunFinding>> judge)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_ended.Token);
        limit.CancelAfter(SearchLimit);
        var (now, findings) = (TraceRing.Now, judge(limit.Token));
        var moved = stretch.Keys is { HasKeys: true, First: > 0 and var first } ? $" The nodes know its key or element 0 as {first}." : "";
        lock (_lock)
        {
            foreach (var finding in findings.Where(one => _claims[one.Name].Verdict != VerdictKind.Violated))
            {
                _claims[finding.Name] = finding with
                {
                    At = finding is { Verdict: VerdictKind.Violated, At: { } at } ? stretch.Clients.Began + at : now,
                    Sentence = finding.Sentence + (finding.Verdict == VerdictKind.Violated ? moved : ""),
                    Evidence = null,
                };
            }
        }

        return [.. findings.Select(finding => finding.Name)];
    }

    /// <summary>Says of some claims why they are not checked.</summary>
    private void Amend(Func<RunFinding, bool> which, string why)
    {
        lock (_lock)
        {
            foreach (var finding in _claims.Values.Where(one => one.Verdict != VerdictKind.Violated).Where(which).ToList())
            {
                _claims[finding.Name] = new RunFinding(finding.Name, Basis.Clients, VerdictKind.Undecided, why);
            }
        }
    }

    /// <summary>Of each process, the first malformed answer is told.</summary>
    private void Ended(HistoryOperation operation)
    {
        var node = operation.Client.Node.Name;
        if (operation.Reply is MalformedAnswer && _malformed.TryAdd((node, _supervisor[node].Starts), true))
        {
            var kind = _programs.Workload.Options.IsStrict ? MishapKind.Protocol : MishapKind.Warning;
            _programs.Diaries.Note(new Mishap(kind, node, operation.Reason));
        }
    }
}
