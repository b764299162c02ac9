using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>
/// Recognises, by their causes, what goes wrong in Akka's cluster with no mistake of the program: docs/extend/resolver-gaps.md. The same
/// symptoms under auto-down, with a quorum that lets both sides stay, with unequal settings or with a slow shutdown have other causes,
/// and stay failures. The caller keeps other threads out.
/// </summary>
internal sealed class AkkaGaps(MemberViews views)
{
    public const string Name = "No Known Gap of Akka";

    /// <summary>The resolvers of two sides decide this close to each other, unless one is held up.</summary>
    private const long TogetherMicros = 3_000_000;

    /// <summary>An agent repeats within this time that its connections are still crossed.</summary>
    private const long CrossedMicros = 15_000_000;

    private const int MaxKept = 500;

    private readonly List<Decision> _decisions = [];
    private readonly List<Downing> _downings = [];
    private readonly List<(string Leaver, long At, string Cause)> _handOvers = [];
    private readonly HashSet<MemberView> _restarted = [];

    public void Hear(Decision decision)
    {
        _decisions.Add(decision);
        _decisions.RemoveRange(0, Math.Max(0, _decisions.Count - MaxKept));
    }

    public void Hear(string host, AgentEvent told)
    {
        if (told.Kind == AgentEventKind.Started && told.Subject.StartsWith("singleton", StringComparison.Ordinal))
        {
            NoteFalseHandOver(views.All.Last(view => view.Host == host), told.At);
        }
        else if (told.Kind == AgentEventKind.Member && told.Text.Split(' ') is [var name, "Down"]
            && _decisions.FindLast(one => one.By == host && one.Downed.Contains(name)) is { IsOfResolver: true } decision
            && told.At - decision.At < TogetherMicros
            && views.All.FirstOrDefault(view => view.Uid == told.Subject) is { EndedAt: null, Resolver: not "" } member
            && views.All.Last(view => view.Host == host).Resolver == member.Resolver
            && !_downings.Exists(one => one.Member == member))
        {
            _downings.Add(new(member, decision, member.Uptime));
            _downings.RemoveRange(0, Math.Max(0, _downings.Count - MaxKept));
        }
    }

    /// <returns>The gap that made another node start this member's actors by then; null if there is none.</returns>
    public string? WhyStillRunning(string? uid, long at) =>
        _downings.Find(one => one.Member.Uid == uid && one.Decision.At <= at && IsLate(one)) is { } late
            ? CauseOf(late)
            : _handOvers.Find(one => one.Leaver == uid && one.At == at).Cause;

    /// <summary>The nodes that a gap has left running for good, each once. An operator would restart them.</summary>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="now">As in <see cref="AgentEvent.At"/>.</param>
    public List<(string Host, string Cause)> TakeStuck(TimeSpan patience, long now)
    {
        var stuck = new List<(string, string)>();
        foreach (var view in views.All.Where(view => view is { EndedAt: null, EndingAt: null, OwnStatus: not ("Down" or "Removed") }))
        {
            var late = _downings.Find(one => one.Member == view && IsLate(one) && view.Uptime - one.Uptime > 1.5 * patience);
            var cause = late is not null && IsShutOut(view) ? $"{CauseOf(late)} It went on outside the cluster."
                : view.OwnStatus is "Joining" or "WeaklyUp" && view.Uptime - view.ChangedAt > 1.5 * patience ? WhyStillJoining(view)
                : view.OwnStatus is null && view.Uptime > 1.5 * patience ? WhyNeverWelcomed(view, now)
                : null;
            if (cause is not null && _restarted.Add(view))
            {
                stuck.Add((view.Host, cause));
            }
        }

        return stuck;
    }

    private static string CauseOf(Downing late) =>
        $"The resolver of {late.Decision.By} downed {late.Member.Host}, whose own resolver did not decide in time.";

    /// <summary>The member did not begin to end. If both sides decided in time, and each to stay, the settings are at fault.</summary>
    private bool IsLate(Downing downing)
    {
        var (member, decision, _) = downing;
        return !((member.EndingAt ?? member.EndedAt) < decision.At + TogetherMicros)
            && !_decisions.Exists(other => other.By != decision.By && decision.Downed.Contains(other.By)
                && Math.Abs(other.At - decision.At) < TogetherMicros && other.Downed.Contains(decision.By)
                && !other.Downed.Contains(other.By) && !decision.Downed.Contains(decision.By));
    }

    /// <summary>Whether a running member has dropped it. One that was downed itself, and has then ended, does not count.</summary>
    private bool IsShutOut(MemberView member) => views.All.Any(other => other is { EndedAt: null, EndingAt: null, OwnStatus: "Up" }
        && !_restarted.Contains(other) && other.Members.GetValueOrDefault(member.Uid!) is null or "Down" or "Removed");

    private string? WhyStillJoining(MemberView joiner)
    {
        var knew = views.All.Where(view => view != joiner && view.Members.ContainsKey(joiner.Uid!)).ToList();
        return knew.Find(view => view.EndedAt is not null) is { } contact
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
    private void NoteFalseHandOver(MemberView starter, long at)
    {
        if (starter.LastReturn is not var (successor, seenAt) || at - seenAt > TogetherMicros)
        {
            return;
        }

        foreach (var leaver in views.All.Where(leaver => WasNextInLine(successor, leaver, starter)))
        {
            _handOvers.Add((leaver.Uid!, at,
                $"{successor.Host} had restarted, and told {starter.Host} that a hand-over was done, "
                + $"which {leaver.Host} had not made yet."));
        }

        _handOvers.RemoveRange(0, Math.Max(0, _handOvers.Count - MaxKept));
    }

    /// <summary>Whether it stood between the two by age, and was still a member when the starter saw the leaver exit.</summary>
    private static bool WasNextInLine(MemberView successor, MemberView leaver, MemberView starter) =>
        starter.Members.GetValueOrDefault(leaver.Uid ?? "") == "Exiting"
        && leaver.UpAt <= successor.UpAt && successor.UpAt <= starter.UpAt
        && starter.StatusSince[leaver.Uid!] <= starter.StatusSince[successor.Uid!];

    private sealed record Downing(MemberView Member, Decision Decision, TimeSpan Uptime);
}
