using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>One actor system of a node, and how it has seen the members. Times are those of <see cref="AgentEvent.At"/>.</summary>
public sealed class MemberView(string host)
{
    public string Host => host;

    /// <summary>Null before its first tick.</summary>
    public string? Uid { get; set; }

    /// <summary>Null before its first tick.</summary>
    public ClusterSettingsReport? Settings { get; set; }

    /// <summary>The times in which a part of Akka stood still here, oldest first.</summary>
    public List<(long From, long To, string What)> HoldUps { get; } = [];

    /// <summary>When Akka's resolver last decided here; null if it has not.</summary>
    public long? DecidedAt { get; set; }

    /// <summary>Who last told it that the hand-over of a singleton was done; null if nobody has.</summary>
    public (string Host, long At)? LastHandOver { get; set; }

    /// <summary>When it first saw itself as down or removed; null if it has not.</summary>
    public long? KnewDownAt { get; set; }

    /// <summary>The time of its last tick.</summary>
    public long SeenAt { get; set; }

    /// <summary>When its last pause ended; null if it has had none.</summary>
    public long? WokeAt { get; set; }

    /// <summary>The members that it has seen as up, by uid.</summary>
    public HashSet<string> SeenUp { get; } = [];

    /// <summary>The last status of each member that it has known, by uid.</summary>
    public Dictionary<string, string> Members { get; } = [];

    /// <summary>When it saw each member get its last status, by uid.</summary>
    public Dictionary<string, long> StatusSince { get; } = [];

    /// <summary>When any node first saw it Up, which gives its age; null if none has.</summary>
    public long? UpAt { get; set; }

    /// <summary>When another node first saw it down or removed; null if none has.</summary>
    public long? DownedAt { get; set; }

    public string? OwnStatus => Members.GetValueOrDefault(Uid ?? "");

    /// <summary>When it last noticed that it does not hear a process, because their connections are crossed.</summary>
    public Dictionary<MemberView, long> LastDeafTo { get; } = [];

    /// <summary>How long it has run, without its pauses.</summary>
    public TimeSpan Uptime { get; set; }

    /// <summary>Its <see cref="Uptime"/> when its own status last changed.</summary>
    public TimeSpan ChangedAt { get; set; }

    /// <summary>When its coordinated shutdown began; null if it has not.</summary>
    public long? EndingAt { get; set; }

    /// <summary>Null while it runs.</summary>
    public long? EndedAt { get; set; }
}

/// <summary>A node saw a member again that it had removed.</summary>
/// <param name="At">When.</param>
/// <param name="Uid">The member's.</param>
/// <param name="IsOfJoiner">Whether the node had never seen it up, and sees it joining again.</param>
/// <param name="Sentence">For people.</param>
public sealed record MemberReturn(long At, string Uid, bool IsOfJoiner, string Sentence);

/// <summary>How every process has seen the cluster. The caller keeps other threads out.</summary>
public sealed class MemberViews
{
    /// <summary>A longer time between two ticks is a pause.</summary>
    public const long PauseMicros = 1_500_000;

    private const int MaxKept = 500;

    private readonly List<MemberView> _all = [];

    public IReadOnlyList<MemberView> All => _all;

    /// <summary>Each combination of statuses that some node has seen, such as <c>Joining, Up, Up</c>.</summary>
    public HashSet<string> States { get; } = [];

    /// <summary>Each time that a node saw a member again after its removal, oldest first.</summary>
    public List<MemberReturn> Returns { get; } = [];

    /// <summary>When the last member of a cluster last ended; null if none has.</summary>
    public long? EmptiedAt { get; private set; }

    public void Hear(string host, AgentEvent told)
    {
        switch (told.Kind)
        {
            case AgentEventKind.Tick:
                Tick(host, told);
                break;
            case AgentEventKind.Settings:
                Of(host).Settings = AgentJson.Read<ClusterSettingsReport>(told.Text);
                break;
            case AgentEventKind.HeldUp:
                HoldUp(Of(host), told);
                break;
            case AgentEventKind.Decided:
                Of(host).DecidedAt = told.At;
                break;
            case AgentEventKind.HandedOver:
                Of(host).LastHandOver = (told.Subject, told.At);
                break;
            case AgentEventKind.Ending:
                Of(host).EndingAt ??= told.At;
                break;
            case AgentEventKind.Member:
                var (name, status) = told.MemberChange();
                Change(Of(host), told, name, status);
                break;
            case AgentEventKind.Crossed when _all.FindLast(view => view.Host == told.Subject && view.EndedAt is null) is { } peer:
                Of(host).LastDeafTo[peer] = told.At;
                break;
            default:
                break; // says nothing of members
        }
    }

    public void Ended(string host, long at)
    {
        Of(host).EndedAt = at;
        EmptiedAt = _all.Exists(view => view is { EndedAt: null, OwnStatus: not null }) ? EmptiedAt : at;
        if (_all.Count > MaxKept)
        {
            _all.RemoveAt(_all.FindIndex(view => view.EndedAt is not null));
        }
    }

    private static void HoldUp(MemberView view, AgentEvent told)
    {
        if (view.HoldUps is [.., var last] && (told.At - last.To < PauseMicros || view.HoldUps.Count == MaxKept))
        {
            view.HoldUps[^1] = last with { To = told.At };
        }
        else
        {
            view.HoldUps.Add((told.At, told.At, told.Text));
        }
    }

    private void Tick(string host, AgentEvent told)
    {
        if (Of(host).Uid is { } uid && uid != told.Subject)
        {
            Ended(host, told.At); // the program has created its actor system anew
        }

        var view = Of(host);
        if (view.Uid is not null && told.At - view.SeenAt > PauseMicros)
        {
            view.WokeAt = told.At;
        }

        view.Uid = told.Subject;
        view.SeenAt = told.At;
        view.Uptime += AgentEvent.TickEvery;
    }

    private void Change(MemberView view, AgentEvent told, string name, string status)
    {
        // A node that shuts down reports all members as removed.
        if (view.Members.GetValueOrDefault(told.Subject) == "Removed" && status is not ("Removed" or "Down" or "Exiting")
            && view.EndingAt is null && Returns.Count < MaxKept)
        {
            var isOfJoiner = status is "Joining" or "WeaklyUp" && told.Subject != view.Uid && !view.SeenUp.Contains(told.Subject);
            Returns.Add(new(
                told.At, told.Subject, isOfJoiner, $"{view.Host} had removed {name}, and then saw that same member again as {status}."));
        }

        var member = _all.Find(one => one.Uid == told.Subject);
        if (status == "Up")
        {
            view.SeenUp.Add(told.Subject);
            member?.UpAt = Math.Min(member.UpAt ?? told.At, told.At);
        }
        else if (status is "Down" or "Removed" && member == view)
        {
            view.KnewDownAt ??= told.At;
        }
        else if (status is "Down" or "Removed" && view.EndingAt is null)
        {
            member?.DownedAt ??= told.At;
        }

        view.Members[told.Subject] = status;
        view.StatusSince[told.Subject] = told.At;
        view.ChangedAt = told.Subject == view.Uid ? view.Uptime : view.ChangedAt;
        States.Add(string.Join(", ", view.Members.Values.Where(one => one != "Removed").Order(StringComparer.Ordinal)));
    }

    public MemberView Of(string host)
    {
        if (_all.FindLast(view => view.Host == host && view.EndedAt is null) is not { } running)
        {
            _all.Add(running = new MemberView(host));
        }

        return running;
    }
}
