using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// What a running application's users get, and its verdicts so far, on any host. The host gives the times, in microseconds, and keeps
/// other threads out. Neither its memory nor the cost of a call grows with the length of the run.
/// </summary>
/// <param name="judges">The host tells them its nodes' events.</param>
/// <param name="startsEmpty">Whether all counters start at 0.</param>
/// <param name="staleFor">
/// How long replicas may lag in a calm cluster. Unless that is zero, the host must only read a key that <see cref="IsInDoubt"/>.
/// </param>
/// <param name="hasOtherClients">Whether more than the watched requests may add to a counter.</param>
public sealed class AppWatch(NodeJudges judges, bool startsEmpty, TimeSpan staleFor = default, bool hasOtherClients = false)
{
    private const int MaxText = 160;

    private readonly WholeCluster _cluster = new();
    private readonly LastingOutages _outages = new();
    private KeptWrites _writes = new(startsEmpty, staleFor, hasOtherClients);
    private long? _healthySince;
    private long _stalledUntil;

    public RequestLog Requests { get; } = new();

    /// <inheritdoc cref="KeptWrites.IsInDoubt"/>
    public bool IsInDoubt(string key) => _writes.IsInDoubt(key);

    /// <summary>For when the journal was erased on purpose.</summary>
    public void ForgetWrites() => _writes = new(startsEmpty, staleFor, hasOtherClients);

    public PendingRequest Begin(WatchedRequest request, long now)
    {
        if (request.Stalls > TimeSpan.Zero)
        {
            _stalledUntil = Math.Max(_stalledUntil, now) + (long)request.Stalls.TotalMicroseconds;
        }

        _outages.Began(request);
        return _writes.Begin(request, now);
    }

    /// <param name="pending">From <see cref="Begin"/>.</param>
    /// <param name="now">When it ended.</param>
    /// <param name="outcome">How it ended.</param>
    /// <param name="answer">For people: the reply, or why there is none.</param>
    /// <param name="reply">What a read returned: a <c>long</c> for a counter, and a <c>long[]</c> for a set.</param>
    public void End(PendingRequest pending, long now, Outcome outcome, string answer, object? reply = null)
    {
        var (node, text) = pending.Request;
        var millis = (now - pending.Began) / 1000.0;
        Requests.Add(new(now, node, SafeText.Shorten(text, MaxText), outcome, SafeText.Shorten(answer, MaxText), millis), pending.Began);
        _outages.Ended(pending, now, outcome);
        if (outcome == Outcome.Ok)
        {
            _writes.Answered(pending, now, reply, _cluster.CalmSince);
        }
    }

    /// <summary>To be called about once a second while requests are sent, and before <see cref="Verdicts"/>.</summary>
    /// <param name="now">The time.</param>
    /// <param name="views">One for each living process, paused or not.</param>
    /// <param name="hasFaults">Whether a cut, a pause or another fault acts on those. A node that is down does not count.</param>
    /// <param name="isAnyDown">Requests may need that node, so no outage counts as broken meanwhile.</param>
    public void Look(long now, IReadOnlyList<SeenCluster> views, bool hasFaults, bool isAnyDown)
    {
        _cluster.Look(now, views, hasFaults);
        _healthySince = _cluster.CalmSince is null || isAnyDown || now < _stalledUntil ? null : _healthySince ?? now;
        _outages.RecoversWithin = RecoveryTime.For(judges.LongestWait);
        _outages.Look(_healthySince);
        judges.Requests.Look(_healthySince);
        Requests.Advance(now);
    }

    /// <summary>What was broken once stays broken. The first verdict costs time for each living entity.</summary>
    public RunFinding[] Verdicts(long now)
    {
        var instances = judges.JudgeInstances();
        var caveat = instances.Holds ? judges.InstanceCaveat : null;
        RunFinding?[] onlyIfWrong =
        [
            judges.ShardIdFailure is { } failure ? failure with { Claim = ShardIdJudge.Claim, At = now } : null,
            judges.SeedNodeDoubt is { } doubt ? doubt with { Claim = FirstSeedJudge.Claim, At = now } : null,
            judges.Requests.Verdict(),
        ];
        return
        [
            instances with { Claim = SingleInstanceJudge.Claim, At = instances.At ?? now, Caveat = caveat },
            _writes.Verdict(now),
            _cluster.Verdict,
            _outages.Verdict(now),
            .. onlyIfWrong.OfType<RunFinding>(),
        ];
    }
}
