using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>A known gap of Akka that fits what was seen.</summary>
/// <param name="Cause">What Akka did, as a sentence.</param>
/// <param name="Objection">Why the program is at fault all the same, as a clause; null if it is not.</param>
public sealed record Suspicion(string Cause, string? Objection)
{
    /// <summary>The gap explains nothing after this time; null for no limit.</summary>
    public long? Until { get; init; }

    public string Refutation => $"That is not a gap of Akka: {Objection}.";
}

/// <summary>Akka's resolver has marked a running member as down.</summary>
/// <param name="Member">That member.</param>
/// <param name="By">Whose resolver.</param>
/// <param name="At">When it decided.</param>
/// <param name="Uptime">The member's at that time.</param>
public sealed record ResolverDowning(MemberView Member, MemberView By, long At, TimeSpan Uptime);

/// <summary>
/// Recognises by cause what goes wrong in Akka's cluster with no mistake of the program: docs/applications/resolver-gaps.md. A symptom
/// stays a failure unless its cause was seen and there is no <see cref="GapObjections">objection</see>. The caller keeps other threads out.
/// </summary>
public sealed class AkkaGaps(MemberViews views, GapObjections objections)
{
    public const string Name = "No Known Gap of Akka";

    /// <summary>The resolvers of two sides decide this close to each other, unless one is held up.</summary>
    private const long TogetherMicros = 3_000_000;

    /// <summary>What a message causes in its own node follows within this time.</summary>
    private const long AtOnceMicros = 1_000_000;

    /// <summary>An agent repeats within this time that its connections are still crossed.</summary>
    private const long CrossedMicros = 15_000_000;

    private const int MaxKept = 500;

    private readonly List<ResolverDowning> _downings = [];
    private readonly List<(string Leaver, long At, string Cause)> _handOvers = [];
    private readonly HashSet<MemberView> _restarted = [];

    public void Hear(string host, AgentEvent told)
    {
        if (told.Kind == AgentEventKind.Started && told.Subject.StartsWith(Reported.Singleton, StringComparison.Ordinal))
        {
            NoteFalseHandOver(views.All.LastOrDefault(view => view.Host == host), told.At);
        }
        else if (told.Kind == AgentEventKind.Member && told.MemberChange().Status == "Down"
            && views.All.Last(view => view.Host == host) is { DecidedAt: { } decidedAt } decider && told.At - decidedAt < TogetherMicros
            && views.All.FirstOrDefault(view => view.Uid == told.Subject) is { EndedAt: null } member)
        {
            _downings.Add(new(member, decider, decidedAt, member.Uptime));
            _downings.RemoveRange(0, Math.Max(0, _downings.Count - MaxKept));
        }
    }

    /// <returns>The gap that may have made another node run this member's actors between these times; null if there is none.</returns>
    public Suspicion? WhyStillRunning(string? uid, long from, long to)
    {
        if (_downings.Find(one => one.Member.Uid == uid) is { } downing && downing.At <= from && IsLate(downing))
        {
            return Suspect(downing, to);
        }

        return _handOvers.Find(one => one.Leaver == uid && one.At == from).Cause is { } cause
            ? new(cause, objections.ToAnyGap(from, from))
            : null;
    }

    /// <summary>
    /// Gossip brings a member back that was removed before all had heard of it. That is a gap if Akka's resolver downed it,
    /// or if it had ended by then.
    /// </summary>
    public bool Explains(MemberReturn returned) =>
        returned.IsOfJoiner && objections.ToAnyGap(returned.At, returned.At) is null
        && (_downings.Exists(one => one.Member.Uid == returned.Uid)
            || views.All.Any(view => view.Uid == returned.Uid && view.EndedAt <= view.DownedAt));

    /// <summary>The nodes that a gap has left running for good, each once. An operator would restart them.</summary>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="now">As in <see cref="AgentEvent.At"/>.</param>
    public List<(string Host, string Cause)> TakeStuck(TimeSpan patience, long now)
    {
        var stuck = new List<(string, string)>();
        foreach (var view in views.All.Where(view => view is { EndedAt: null, EndingAt: null, KnewDownAt: null }))
        {
            if (WhyStuck(view, 1.5 * patience, now) is { Objection: null } gap && _restarted.Add(view))
            {
                stuck.Add((view.Host, gap.Cause));
            }
        }

        return stuck;
    }

    private Suspicion? WhyStuck(MemberView view, TimeSpan limit, long now)
    {
        if (_downings.Find(one => one.Member == view) is { } downing && IsLate(downing) && view.Uptime - downing.Uptime > limit
            && IsShutOut(view))
        {
            var late = Suspect(downing, now);
            return late with { Cause = $"{late.Cause} It went on outside the cluster." };
        }

        var cause = view.OwnStatus switch
        {
            "Joining" or "WeaklyUp" when view.Uptime - view.ChangedAt > limit => WhyStillJoining(view),
            null when view.Uptime > limit => WhyNeverWelcomed(view, now),
            _ => null,
        };
        return cause is null ? null : new(cause, objections.ToStuckJoiner(view, now));
    }

    private Suspicion Suspect(ResolverDowning late, long to)
    {
        var (member, by, _, _) = late;
        var objection = BothStay(late) ? $"the resolvers of {by.Host} and {member.Host} both decided to stay" : null;
        return new(
            $"The resolver of {by.Host} downed {member.Host}, whose own resolver did not decide in time.",
            objection ?? objections.ToLateResolver(late, to))
        {
            Until = member.KnewDownAt + (long?)member.Settings?.StableAfter.TotalMicroseconds,
        };
    }

    private static bool IsLate(ResolverDowning downing) =>
        !((downing.Member.EndingAt ?? downing.Member.EndedAt) < downing.At + TogetherMicros);

    /// <summary>Whether a node that this decision downed decided in time to down the decider, and neither downed itself.</summary>
    private bool BothStay(ResolverDowning downing)
    {
        var together = _downings.FindAll(one => Math.Abs(one.At - downing.At) < TogetherMicros);
        bool Stays(MemberView view) => !(view.KnewDownAt < downing.At + (2 * TogetherMicros));

        return Stays(downing.By) && together.Exists(other => other.Member == downing.By && Stays(other.By)
            && together.Exists(one => one.By == downing.By && one.Member == other.By));
    }

    /// <summary>Whether a running member has dropped it. One that was downed itself, and has then ended, does not count.</summary>
    private bool IsShutOut(MemberView member) => views.All.Any(other => other is { EndedAt: null, EndingAt: null, OwnStatus: "Up" }
        && !_restarted.Contains(other) && other.Members.GetValueOrDefault(member.Uid!) is null or "Down" or "Removed");

    /// <summary>It waits for a member that is up and has never heard of it. A cluster that only lacks members has none.</summary>
    private string? WhyStillJoining(MemberView joiner)
    {
        var knew = views.All.Where(view => view != joiner && view.Members.ContainsKey(joiner.Uid!)).ToList();
        var isIgnored = views.All.Any(view => view is { EndedAt: null, OwnStatus: "Up" } && joiner.Members.ContainsKey(view.Uid!));
        return isIgnored && knew.Find(view => view.EndedAt is not null) is { } contact
            && knew.TrueForAll(view => view.EndedAt is not null || view.OwnStatus is "Joining" or "WeaklyUp")
            ? $"{joiner.Host} stayed Joining, because every member that knew of it, such as {contact.Host}, had ended."
            : null;
    }

    private string? WhyNeverWelcomed(MemberView joiner, long now)
    {
        bool IsDeaf(MemberView one, MemberView to) => one.LastDeafTo.TryGetValue(to, out var at) && now - at < CrossedMicros;

        var members = views.All.Where(view => view is { EndedAt: null, OwnStatus: "Up" }).ToList();
        return members.Count > 0 && members.TrueForAll(member => IsDeaf(joiner, member) || IsDeaf(member, joiner))
            ? $"{joiner.Host} could not join, because its connections with {string.Join(" and ", members.Select(one => one.Host))} "
                + "were crossed: one side wrote where the other had stopped reading."
            : null;
    }

    /// <summary>
    /// The oldest member is leaving, and its successor has ended. The next in line asks that successor's address to hand over, and a
    /// new process there answers that it is done. Nobody asks the oldest.
    /// </summary>
    private void NoteFalseHandOver(MemberView? starter, long at)
    {
        if (starter?.LastHandOver is not var (host, answeredAt) || at - answeredAt > AtOnceMicros
            || views.All.LastOrDefault(view => view.Host == host && view.EndedAt < answeredAt
                && starter.Members.GetValueOrDefault(view.Uid ?? "") == "Removed") is not { } successor)
        {
            return;
        }

        foreach (var leaver in views.All.Where(leaver => WasNextInLine(successor, leaver, starter)))
        {
            _handOvers.Add((leaver.Uid!, at,
                $"{host} had restarted, and told {starter.Host} that a hand-over was done, which {leaver.Host} had not made yet."));
        }

        _handOvers.RemoveRange(0, Math.Max(0, _handOvers.Count - MaxKept));
    }

    /// <summary>Whether it stood between the two by age, and was still a member when the starter saw the leaver exit.</summary>
    private static bool WasNextInLine(MemberView successor, MemberView leaver, MemberView starter) =>
        starter.Members.GetValueOrDefault(leaver.Uid ?? "") == "Exiting"
        && leaver.UpAt <= successor.UpAt && successor.UpAt <= starter.UpAt
        && starter.StatusSince[leaver.Uid!] <= starter.StatusSince[successor.Uid!];
}
