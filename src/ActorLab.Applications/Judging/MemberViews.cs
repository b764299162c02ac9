using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>One actor system of a node, and how it has seen the members. Times are those of <see cref="AgentEvent.At"/>.</summary>
internal sealed class MemberView(string host)
{
    public string Host => host;

    /// <summary>Null before its first tick.</summary>
    public string? Uid { get; set; }

    /// <summary>The settings of its resolver, in short.</summary>
    public string Resolver { get; set; } = "";

    /// <summary>The last status of each member that it has known, by uid.</summary>
    public Dictionary<string, string> Members { get; } = [];

    /// <summary>When it saw each member get its last status, by uid.</summary>
    public Dictionary<string, long> StatusSince { get; } = [];

    /// <summary>When any node first saw it Up, which gives its age; null if none has.</summary>
    public long? UpAt { get; set; }

    public string? OwnStatus => Members.GetValueOrDefault(Uid ?? "");

    /// <summary>When it last noticed that it does not hear a process, because their connections are crossed.</summary>
    public Dictionary<MemberView, long> LastDeafTo { get; } = [];

    /// <summary>The last time that it saw a node join or come up whose earlier process it had removed; null if it has not.</summary>
    public (MemberView Earlier, long At)? LastReturn { get; set; }

    /// <summary>How long it has run, without its pauses.</summary>
    public TimeSpan Uptime { get; set; }

    /// <summary>Its <see cref="Uptime"/> when its own status last changed.</summary>
    public TimeSpan ChangedAt { get; set; }

    /// <summary>When its coordinated shutdown began; null if it has not.</summary>
    public long? EndingAt { get; set; }

    /// <summary>Null while it runs.</summary>
    public long? EndedAt { get; set; }
}

/// <summary>How every process has seen the cluster. The caller keeps other threads out.</summary>
internal sealed class MemberViews
{
    private const int MaxKept = 500;

    private readonly List<MemberView> _all = [];

    public IReadOnlyList<MemberView> All => _all;

    /// <summary>Each combination of statuses that some node has seen, such as <c>Joining, Up, Up</c>.</summary>
    public HashSet<string> States { get; } = [];

    /// <summary>The first time that a node saw a member again after its removal; null if none has.</summary>
    public (long At, string Sentence)? Return { get; private set; }

    /// <summary>The same for a member that was removed before all had heard of it. That is a known gap of Akka's gossip.</summary>
    public (long At, string Sentence)? ReturnOfJoiner { get; private set; }

    /// <summary>When the last member of a cluster last ended; null if none has.</summary>
    public long? EmptiedAt { get; private set; }

    public void Hear(string host, AgentEvent told)
    {
        switch (told.Kind)
        {
            case AgentEventKind.Tick:
                if (Of(host).Uid is { } uid && uid != told.Subject)
                {
                    Ended(host, told.At); // the program has created its actor system anew
                }

                Of(host).Uid = told.Subject;
                Of(host).Resolver = told.Text;
                Of(host).Uptime += AgentEvent.TickEvery;
                break;
            case AgentEventKind.Ending:
                Of(host).EndingAt ??= told.At;
                break;
            case AgentEventKind.Member when told.Text.Split(' ') is [var name, var status]:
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

    private void Change(MemberView view, AgentEvent told, string name, string status)
    {
        // A node that shuts down reports all members as removed.
        if (view.Members.GetValueOrDefault(told.Subject) == "Removed" && status is not ("Removed" or "Down" or "Exiting")
            && view.EndingAt is null)
        {
            var seen = (told.At, $"{view.Host} had removed {name}, and then saw that same member again as {status}.");
            if (status is "Joining" or "WeaklyUp" && told.Subject != view.Uid)
            {
                ReturnOfJoiner ??= seen;
            }
            else
            {
                Return ??= seen;
            }
        }

        if (status is "Joining" or "Up" && _all.FindLast(earlier => earlier.Host == name && earlier.Uid != told.Subject
            && view.Members.GetValueOrDefault(earlier.Uid ?? "") == "Removed") is { } replaced)
        {
            view.LastReturn = (replaced, told.At);
        }

        if (status == "Up" && _all.Find(member => member.Uid == told.Subject) is { } up)
        {
            up.UpAt = Math.Min(up.UpAt ?? told.At, told.At);
        }

        view.Members[told.Subject] = status;
        view.StatusSince[told.Subject] = told.At;
        view.ChangedAt = told.Subject == view.Uid ? view.Uptime : view.ChangedAt;
        States.Add(string.Join(", ", view.Members.Values.Where(one => one != "Removed").Order(StringComparer.Ordinal)));
    }

    private MemberView Of(string host)
    {
        if (_all.FindLast(view => view.Host == host && view.EndedAt is null) is not { } running)
        {
            _all.Add(running = new MemberView(host));
        }

        return running;
    }
}
