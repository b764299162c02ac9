using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>A time in which a gap of Akka's left two instances of an actor. Its symptom is null if that alone breaks no promise.</summary>
public sealed record KnownOverlap(string Actor, long From, long To, string Cause, string? Symptom);

/// <summary>
/// Judges that no entity or singleton lives in two running processes at once. It goes only by what the agents report, on one machine's
/// clock: an actor lives until it stops or its process's last sign of life, and a gap between two signs is a pause. The caller keeps other
/// threads out.
/// </summary>
public sealed class SingleInstanceJudge
{
    public const string Name = "One Instance";
    public const string Claim = "No entity or singleton is alive on two running nodes at once, unless one was downed during a pause.";

    /// <summary>Akka reports an actor's end after it has told its watchers, who may start the next one first.</summary>
    private const long ToleranceMicros = 500_000;

    /// <summary>A stay is forgotten this long after its end, when every report that it could overlap has arrived.</summary>
    private const long KeptMicros = 30_000_000;

    private readonly Dictionary<string, Life> _lives = [];
    private readonly Dictionary<string, List<Stay>> _stays = [];
    private readonly Dictionary<string, long> _downedAt = [];
    private readonly HashSet<string> _leftovers = [];
    private readonly OrderedDictionary<(string Actor, long From), KnownOverlap> _excused = [];
    private (long At, string Actor, string Sentence)? _overlap;
    private long _starts;
    private long _settledAt;

    /// <summary>See <see cref="AkkaGaps.WhyStillRunning"/>.</summary>
    public Func<string?, long, long, Suspicion?> SuspectGap { get; init; } = (_, _, _) => null;

    /// <summary>The overlaps that known gaps explain, as of the last <see cref="Judge"/>.</summary>
    public IEnumerable<KnownOverlap> Excused => _excused.Values;

    /// <summary>Says that an actor has run twice without breaking the claim, as of the last <see cref="Judge"/>; else null.</summary>
    public string? Caveat => _leftovers.Count > 0
        ? "Actors ran twice after a node was downed during a pause. No resolver can prevent that, so it does not count."
        : Excused.FirstOrDefault(overlap => overlap.Symptom is not null)?.Cause;

    /// <summary>Events of one node come in order; those of different nodes need not.</summary>
    public void Hear(string node, AgentEvent told)
    {
        var life = _lives.GetValueOrDefault(node) ?? (_lives[node] = new Life(node) { SeenAt = told.At });
        if (life.Uid is not null && told.At - life.SeenAt > MemberViews.PauseMicros)
        {
            life.Pauses.Add((life.SeenAt, told.At));
        }

        life.SeenAt = Math.Max(life.SeenAt, told.At);
        switch (told.Kind)
        {
            case AgentEventKind.Tick:
                life.Uid = told.Subject;
                break;
            case AgentEventKind.Member when told.MemberChange().Status == "Down":
                _downedAt[told.Subject] = Math.Min(told.At, _downedAt.GetValueOrDefault(told.Subject, long.MaxValue));
                break;
            case AgentEventKind.Started:
                (_stays.GetValueOrDefault(told.Subject) ?? (_stays[told.Subject] = [])).Add(new Stay(life, told.At, told.Home()));
                _starts++;
                break;
            case AgentEventKind.Stopped:
                // The oldest, because an actor's successor on the same node may be reported first.
                _stays.GetValueOrDefault(told.Subject)?.Find(stay => stay.Life == life && stay.StoppedAt is null)?.StoppedAt = told.At;
                break;
            default:
                break; // only a sign of life
        }

        if (told.At - _settledAt > KeptMicros)
        {
            Settle(_settledAt = told.At);
        }
    }

    /// <summary>The node's process has ended, and all its events were heard.</summary>
    public void Ended(string node)
    {
        _lives.Remove(node, out var life);
        life?.HasEnded = true;
    }

    public RunFinding Judge()
    {
        Settle(_settledAt);
        var leftovers = _leftovers.Count == 0 ? "" : $" Not counted: {Counted.Of(_leftovers.Count, "leftover")} of a node that was "
            + $"paused while the others marked it as down, such as {_leftovers.Min(StringComparer.Ordinal)}.";
        var gaps = Excused.Any(one => one.Symptom is not null) ? ", but for a known gap of Akka" : "";
        return _overlap is var (at, actor, sentence)
                ? new(Name, Basis.Actors, VerdictKind.Violated, sentence) { At = at, Actor = actor, Key = actor.Split('/')[^1] }
            : _starts == 0 ? new(Name, Basis.Actors, VerdictKind.NotJudged, "No entity or singleton has started.")
            : new(Name, Basis.Actors, VerdictKind.Holds, $"{Counted.Of(_starts, "start")} of entities and singletons, and none "
                + $"while another running node had the same one{gaps}.{leftovers}");
    }

    private void Settle(long now)
    {
        foreach (var (name, stays) in _stays)
        {
            stays.Sort((one, other) => one.From.CompareTo(other.From));
            for (var i = 0; i < stays.Count; i++)
            {
                for (var later = i + 1; later < stays.Count && stays[later].From < stays[i].To; later++)
                {
                    Compare(name, stays[i], stays[later]);
                }
            }

            stays.RemoveAll(stay => (stay.StoppedAt is not null || stay.Life.HasEnded) && now - stay.To > KeptMicros);
            if (stays.Count == 0)
            {
                _stays.Remove(name);
            }
        }
    }

    private void Compare(string name, Stay first, Stay second)
    {
        var from = second.From;
        var to = Math.Min(first.To, second.To);
        if (first.Life == second.Life || first.Role != second.Role)
        {
            return;
        }

        var both = to - from - first.Life.PausedBetween(from, to) - second.Life.PausedBetween(from, to);
        var isLeftover = SleptThroughDowning(first.Life, from) || SleptThroughDowning(second.Life, from);
        var counts = !isLeftover && both > ToleranceMicros;
        var sentence = $"The {name} was alive on {first.Life.Node} and {second.Life.Node} for at least {both / 1e6:0.0} s, "
            + "while both were running.";
        if (first.Parent != second.Parent)
        {
            sentence += $" They put it into the shards {first.Parent} and {second.Parent}, "
                + "so the ShardId of its message extractor differs between processes.";
        }

        if (isLeftover)
        {
            _leftovers.Add(name);
        }

        var suspicions = new[] { Suspect(first.Life, from, to), Suspect(second.Life, from, to) }.OfType<Suspicion>().ToList();
        if (suspicions.Find(one => one.Objection is null) is { } gap)
        {
            _excused[(name, from)] = new(name, from, to, gap.Cause, counts ? sentence : null);
            return;
        }

        _excused.Remove((name, from));
        if (counts && !(_overlap?.At < from))
        {
            _overlap = (from, name, suspicions is [var refuted, ..] ? $"{sentence} {refuted.Refutation}" : sentence);
        }
    }

    /// <summary>A gap explains why a node learnt late that it is down, but not why it then took too long to stop.</summary>
    private Suspicion? Suspect(Life life, long from, long to)
    {
        var suspicion = SuspectGap(life.Uid, from, to);
        return suspicion is { Objection: null, Until: { } until } && to - until - life.PausedBetween(until, to) > ToleranceMicros
            ? suspicion with { Objection = $"{life.Node} saw itself as down, and then took longer than stable-after to stop it" }
            : suspicion;
    }

    /// <summary>No resolver can make such a node end in time: it goes on for a moment as if nothing had happened.</summary>
    private bool SleptThroughDowning(Life life, long before) => _downedAt.TryGetValue(life.Uid ?? "", out var downedAt)
        && life.Pauses.Exists(pause => pause.To >= downedAt && pause.From <= before);

    /// <summary>One process of a node.</summary>
    private sealed class Life(string node)
    {
        public string Node => node;

        /// <summary>Of its member; null before its first tick.</summary>
        public string? Uid { get; set; }

        public long SeenAt { get; set; }

        public bool HasEnded { get; set; }

        public List<(long From, long To)> Pauses { get; } = [];

        public long PausedBetween(long from, long to) =>
            Pauses.Sum(pause => Math.Max(0, Math.Min(to, pause.To) - Math.Max(from, pause.From)));
    }

    private sealed class Stay(Life life, long from, (string Parent, string Role) home)
    {
        /// <summary>The name of its shard or manager.</summary>
        public string Parent => home.Parent;

        /// <summary>Akka keeps one instance for each cluster role.</summary>
        public string Role => home.Role;

        public Life Life => life;

        public long From => from;

        public long? StoppedAt { get; set; }

        public long To => StoppedAt ?? life.SeenAt;
    }
}
