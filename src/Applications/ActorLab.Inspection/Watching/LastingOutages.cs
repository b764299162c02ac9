using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// Judges the recovery of a running lab: once the faults are over, each kind of request is answered again, on each node and for each key.
/// Akka rightly leaves requests unanswered for a while, so an outage is undecided until it has outlasted the time to recover.
/// </summary>
public sealed class LastingOutages
{
    public const string Name = RunFinding.RecoveryName;

    private const string Claim = "Once the faults are over and the cluster has had time to recover, each kind of request is answered.";
    private const long Second = 1_000_000;

    /// <summary>Fewer losses are no outage: a busy machine causes some, and so does a single request during a fault.</summary>
    private const int DoubtfulLosses = 3;

    private const int BreakingLosses = 5;
    private const long RecentMicros = 10 * Second;
    private const long PartForgottenMicros = 30 * Second;
    private const int MaxOutages = 2_000;

    private readonly OrderedDictionary<Target, Outage> _outages = [];
    private readonly Queue<long> _lastLosses = new();
    private readonly HashSet<string> _answeredKinds = [];

    /// <summary>For each kind that has never been answered, how many of its requests are under way.</summary>
    private readonly OrderedDictionary<string, int> _unproven = [];
    private RunFinding? _broken;
    private long? _healthySince;

    /// <summary>How long the cluster may take, by its own settings.</summary>
    public TimeSpan RecoversWithin { get; set; } = RecoveryTime.Min;

    /// <param name="healthySince">Since when all nodes run and are one cluster, without a fault; null if that is not so.</param>
    public void Look(long? healthySince)
    {
        if (healthySince != _healthySince)
        {
            _healthySince = healthySince;
            foreach (var part in _outages.Keys.Where(target => target.Part != "").ToList())
            {
                _outages.Remove(part); // a fault explains it, and that node or key may not be asked again for a long time
            }
        }
    }

    public void Began(WatchedRequest request)
    {
        if (!_answeredKinds.Contains(request.Kind))
        {
            _unproven[request.Kind] = _unproven.GetValueOrDefault(request.Kind) + 1;
        }
    }

    public void Ended(PendingRequest pending, long now, Outcome outcome)
    {
        var request = pending.Request;
        Target[] targets = [new(request.Kind, ""), new(request.Kind, $" on {request.Node}"), new(request.Kind, $" for {request.Key}")];
        targets = request.Key is null ? targets[..^1] : targets;
        if (_unproven.TryGetValue(request.Kind, out var underWay))
        {
            _unproven[request.Kind] = underWay - 1;
        }

        if (outcome == Outcome.Ok)
        {
            _answeredKinds.Add(request.Kind);
            _unproven.Remove(request.Kind);
            Array.ForEach(targets, target => _outages.Remove(target));
            return;
        }

        _lastLosses.Enqueue(now);
        if (_lastLosses.Count > DoubtfulLosses)
        {
            _lastLosses.Dequeue();
        }

        foreach (var target in targets)
        {
            // A late timeout of a request that a fault met says nothing about the time after that fault.
            if (target.Part == "" || (pending.Began >= _healthySince && _outages.Count < MaxOutages))
            {
                Lose(target, pending.Began, now);
            }
        }
    }

    public RunFinding Verdict(long now)
    {
        if (_broken is not null)
        {
            return _broken;
        }

        foreach (var (target, outage) in _outages)
        {
            if (outage.Losses >= DoubtfulLosses && (target.Part == "" || outage.IsLasting(now)))
            {
                return Finding(VerdictKind.Undecided, $"{target.Unanswered(outage)}. {Outlook(outage, now)}");
            }
        }

        if (_lastLosses.Count == DoubtfulLosses && now - _lastLosses.Peek() < RecentMicros)
        {
            return Finding(VerdictKind.Undecided, $"Several requests of the last {RecentMicros / Second} s got no answer.");
        }

        if (_unproven.FirstOrDefault(kind => kind.Value > 0).Key is { } awaited)
        {
            return Finding(VerdictKind.Undecided, $"No request “{awaited}” has been answered yet.");
        }

        if (_outages.Keys.FirstOrDefault(target => target.Part == "") is { } lost)
        {
            return Finding(VerdictKind.NotJudged, $"The last “{lost.Kind}” got no answer, and none has been sent since.");
        }

        return _answeredKinds.Count == 0
            ? Finding(VerdictKind.NotJudged, "No request has ended yet.")
            : Finding(VerdictKind.Holds, $"The last request of each kind was answered: {Kinds()}.", now);
    }

    private static RunFinding Finding(VerdictKind verdict, string sentence, long? at = null) =>
        new(Name, Basis.Nodes, verdict, sentence) { Claim = Claim, At = at };

    private string Kinds() => Phrases.Listed(_answeredKinds.Order(StringComparer.Ordinal));

    private void Lose(Target target, long began, long now)
    {
        var earlier = _outages.GetValueOrDefault(target);
        var outage = new Outage(earlier?.Since ?? began, (earlier?.Losses ?? 0) + 1, now);
        _outages[target] = outage;

        // As in a test, an application that has never answered anything has not failed to recover.
        if (outage.Losses >= BreakingLosses && began >= DeadlineOf(outage) && _answeredKinds.Count > 0)
        {
            var sentence = $"{target.Unanswered(outage)}, although all nodes were one cluster without a fault for "
                + $"{Durations.Format(RecoversWithin)}.";
            _broken ??= Finding(VerdictKind.Violated, sentence, now);
        }
    }

    private long? DeadlineOf(Outage outage) =>
        _healthySince is { } since ? Math.Max(since, outage.Since) + (long)RecoversWithin.TotalMicroseconds : null;

    private string Outlook(Outage outage, long now) => DeadlineOf(outage) switch
    {
        null => "A fault, a node that is down or a change of members may explain that.",
        _ when _answeredKinds.Count == 0 => "No request has ever been answered.",
        var deadline when deadline > now => $"The cluster has {Durations.Format(RecoversWithin)} to recover.",
        _ => "Further requests will decide.",
    };

    /// <param name="Kind">Of request.</param>
    /// <param name="Part">Words that limit it to a node or a key; empty for all requests of the kind.</param>
    private sealed record Target(string Kind, string Part)
    {
        public string Unanswered(Outage outage) => $"The last {outage.Losses:N0} requests “{Kind}”{Part} got no answer";
    }

    /// <summary>Requests that were lost in a row: when the first began, how many they are, and when the last ended.</summary>
    private sealed record Outage(long Since, int Losses, long LastAt)
    {
        public bool IsLasting(long now) => LastAt - Since > RecentMicros && now - LastAt < PartForgottenMicros;
    }
}
