using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>A fault, and what it was seen to do.</summary>
/// <param name="From">When it struck, in microseconds of the run.</param>
/// <param name="To">When it ended.</param>
/// <param name="Kind">One word, such as <c>crash</c>.</param>
/// <param name="Fault">In words.</param>
/// <param name="Effect">What it did, as a clause.</param>
/// <param name="DidBite">False if nothing was seen to come of it.</param>
public sealed record Bite(long From, long To, string Kind, string Fault, string Effect, bool DidBite)
{
    /// <summary>False if it failed, or stopped no process. A fault of a link or a journal has struck even if nobody used that.</summary>
    public bool DidStrike { get; init; } = true;
}

/// <summary>Passes faults on to the nodes, and looks at the nodes before each, so that it can tell afterwards what each fault did.</summary>
internal sealed class BiteWatch(IRunNodes nodes) : IFaultTarget
{
    /// <summary>Before a fault, which a longer look would hold up.</summary>
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(250);

    /// <summary>Before a repair: what a busy node has counted would otherwise be lost, and the fault would seem to have done nothing.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly List<Moment> _moments = [];
    private int _count;

    /// <summary>The faults so far, without the repairs.</summary>
    public int Count => Volatile.Read(ref _count);

    /// <inheritdoc cref="RunResult.FirstFaultAt"/>
    public long? FirstFaultAt(long began) => _moments.Find(one => one.Action is { } action && !FaultSpans.IsRepair(action))?.At - began;

    public async Task Strike(FaultAction action, CancellationToken stopped)
    {
        var moment = new Moment(action, await nodes.Look(FaultSpans.IsRepair(action) ? Patience : Glance, stopped).ConfigureAwait(false), TraceRing.Now);
        lock (_moments)
        {
            _moments.Add(moment);
        }

        Interlocked.Add(ref _count, FaultSpans.IsRepair(action) ? 0 : 1);
        try
        {
            await nodes.Strike(action, stopped).ConfigureAwait(false);
        }
        catch (CommandFailed e)
        {
            moment.Trouble = e.Message;
        }
    }

    public async Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        _moments.Add(new Moment(null, await nodes.Look(Patience, stopped).ConfigureAwait(false), TraceRing.Now));
        return await nodes.TakeBack(stopped).ConfigureAwait(false);
    }

    /// <summary>After the last <see cref="TakeBack"/>.</summary>
    /// <param name="history">Of the run.</param>
    /// <param name="began">Its time 0, in microseconds since the Unix epoch.</param>
    public Seq<Bite> Bites(History history, long began)
    {
        var failures = history.Operations.Where(one => one.Outcome != Outcome.Ok).ToList();
        var moments = _moments.ConvertAll(moment => moment with { At = Math.Max(0, moment.At - began) });
        return
        [
            .. from one in moments.Index()
               where one.Item.Action is { } action && !FaultSpans.IsRepair(action)
               let end = moments.Skip(one.Index + 1).First(later => later.Action is null || FaultSpans.Ends(one.Item.Action!, later.Action))
               select BiteOf(one.Item, end, failures, history),
        ];
    }

    private static Bite BiteOf(Moment start, Moment end, List<HistoryOperation> failures, History history)
    {
        var (action, before) = (start.Action!, start.Before);
        var hits = end.Before.Hits.ToMap(pair => pair.Key, pair => pair.Value - before.Hits.FindOr(pair.Key, 0));
        var failed = failures.Count(one => one.InvokedAt <= end.At && one.CompletedAt >= start.At);
        var (kind, effect, didBite) = action switch
        {
            FaultAction.Crash crash => Stopping("crash", "killed", crash.Node),
            FaultAction.Stop stop => Stopping("graceful stop", "stopped", stop.Node),
            FaultAction.Pause pause => Stopping("pause", "froze", pause.Node),
            FaultAction.PowerCut => ("power cut", $"killed {Counted.Of(before.Running.Count, "node")}", !before.Running.IsEmpty),
            FaultAction.Cut cut => Cutting(cut.Links),
            FaultAction.Flap flap => Cutting(flap.Links),
            FaultAction.Slow slow => Striking("slow", (FaultsInForce.SlowId(slow.Node), "delayed")),
            FaultAction.Lose => Striking("messages", (FaultsInForce.LoseId, "lost")),
            FaultAction.Duplicate => Striking("messages", (FaultsInForce.DuplicateId, "duplicated")),
            FaultAction.Messages messages => Ruling(messages.Rules.SelectMany(rule => LinkRule.Of(rule.Faults))),
            FaultAction.SetLinks links => Ruling(links.Rules),
            FaultAction.Journal journal when hits.FindOr(NodeFacts.JournalOf(journal.Node), 0) is var calls =>
                ("journal fault", $"{Counted.Of(calls, "call")} {(journal.Fails ? "failed" : "delayed")}", calls > 0),
            FaultAction.CrashAtWrite crash => hits.FindOr(NodeFacts.KillsOf(crash.Node), 0) > 0
                ? ("crash", $"killed {crash.Node} at a write", true)
                : ("crash", $"{crash.Node} wrote nothing meanwhile", false),
            FaultAction.Service service when hits.FindOr(NodeFacts.ServiceAt(service.Host), 0) is var requests =>
                ("service fault", $"met {Counted.Of(requests, "request")}", requests > 0),
            FaultAction.Database database when hits.FindOr(NodeFacts.OfDatabase(database.Trouble), 0) is var times =>
                ("database fault", $"struck a connection {Counted.Of(times, "time")}", times > 0),
            FaultAction.Plugin plugin when hits.FindOr(NodeFacts.OfPlugin(plugin.Trouble), 0) is var calls =>
                ("plug-in fault", $"met {Counted.Of(calls, "call")}", calls > 0),
            FaultAction.HostFault { Trouble: HostTrouble.Resets } host when hits.FindOr(NodeFacts.ResetsOf(host.Node), 0) is var resets =>
                ("reset", $"reset {Counted.Of(resets, "connection")}", resets > 0),
            FaultAction.HostFault host => Stopping("crash", "killed", host.Node),
            FaultAction.RedisFault when hits.FindOr(NodeFacts.OfRedis, 0) is var times =>
                ("Redis fault", $"struck a connection {Counted.Of(times, "time")}", times > 0),
            FaultAction.Deploy when hits.FindOr(NodeFacts.Deployed, 0) is var changes =>
                ("deployment", $"nodes were started or stopped {Counted.Of(changes, "time")} before the healing", changes > 0),
            FaultAction.Clock clock => Skewing(clock.Node),
            _ => ("other fault", "its effect is not measured", true),
        };
        var meanwhile = didBite && failed > 0 && kind is ("crash" or "power cut" or "pause" or "partition") ? $"; {Counted.Of(failed, "operation")} failed meanwhile" : "";
        return start.Trouble is { } trouble
            ? new Bite(start.At, end.At, kind, WordsOf(action), $"could not strike: {trouble}", DidBite: false) { DidStrike = false }
            : new Bite(start.At, end.At, kind, WordsOf(action), effect + meanwhile, didBite)
            {
                DidStrike = didBite || kind is not ("crash" or "graceful stop" or "pause" or "power cut" or "deployment"),
            };

        (string, string, bool) Stopping(string kind, string verb, NodeId node) => before.Running.Contains(node)
            ? (kind, $"{verb} {node}{(node == before.Leader ? ", the leader" : "")}", true)
            : (kind, $"{node} was not running", false);

        (string, string, bool) Cutting(Set<Link> links)
        {
            var lost = hits.FindOr(NodeFacts.Cuts, 0);
            var leader = before.Leader is { } node && links.Any(link => link.From == node || link.To == node) ? $"cut links of {node}, the leader; " : "";
            var unheard = end.Before.Unheard.Intersect(links).Count;
            return lost == 0 && unheard > 0
                ? ("partition", $"{leader}{Counted.Of(unheard, "direction")} of links fell silent", true)
                : ("partition", $"{leader}{Counted.Of(lost, "message")} lost", lost > 0);
        }

        (string, string, bool) Ruling(IEnumerable<LinkRule> rules) => Striking("messages", [.. rules.Select(rule => (rule.Id, VerbOf(rule))).Distinct()]);

        (string, string, bool) Striking(string kind, params (string Id, string Verb)[] rules) => (
            kind,
            string.Join(", ", rules.Select(rule => $"{Counted.Of(hits.FindOr(rule.Id, 0), "message")} {rule.Verb}")),
            rules.Any(rule => hits.FindOr(rule.Id, 0) > 0));

        (string, string, bool) Skewing(NodeId node)
        {
            var answered = history.Operations.Count(one =>
                one.Client.Node == node && one.Outcome == Outcome.Ok && one.InvokedAt >= start.At && one.CompletedAt <= end.At);
            return ("clock", $"{node} answered {Counted.Of(answered, "operation")} with that clock", answered > 0);
        }
    }

    private static string WordsOf(FaultAction action) => action switch
    {
        FaultAction.Messages => "faults of messages",
        FaultAction.Slow slow => $"{slow.Node} slow by up to {Durations.Format(TimeSpan.FromMicroseconds(slow.By.Most))}",
        _ => FaultWords.Of(action),
    };

    private static string VerbOf(LinkRule rule) => rule switch
    {
        LinkRule.Drop => "lost",
        LinkRule.Duplicate => "duplicated",
        LinkRule.Reorder => "reordered",
        LinkRule.Corrupt => "corrupted",
        _ => "delayed",
    };

    /// <param name="Action">Null where all faults are taken back.</param>
    /// <param name="Before">The nodes just before it.</param>
    /// <param name="At">When it struck.</param>
    private sealed record Moment(FaultAction? Action, NodeFacts Before, long At)
    {
        public string? Trouble { get; set; }
    }
}
