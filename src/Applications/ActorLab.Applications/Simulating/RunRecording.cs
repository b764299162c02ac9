using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Keeps the logs and events of a simulated run. It takes no step and draws no dice, so the run is the same without it.
/// </summary>
/// <param name="isFull">Whether messages and the actors' lives are kept too.</param>
internal sealed class RunRecording(bool isFull)
{
    /// <summary>The source of a line that a process has printed.</summary>
    public const string OfConsole = "console";

    private const int MaxKept = 200_000;

    private readonly List<LogLine> _logs = [];
    private readonly List<RunEvent> _events = [];
    private readonly Dictionary<(string From, string To, ulong Hash), Queue<RunEvent>> _inFlight = [];
    private readonly List<SqlTransaction> _transactions = [];
    private string _aim = "";
    private bool _isHealed;

    public event Action<LogLine>? Logged;

    public IReadOnlyList<LogLine> Logs => _logs;

    public IReadOnlyList<RunEvent> Events => _events;

    /// <summary>The sections of a test's stores that the lab has moved or replaced.</summary>
    public SortedSet<string> MovedStores { get; } = new(StringComparer.Ordinal);

    /// <summary>For <see cref="AgentChannel.OnLocalMessage"/>.</summary>
    public Action<string?, string, object>? Local => !isFull ? null : (from, to, message) =>
    {
        var sent = new RunEvent(TraceRing.Now, from ?? "test", TraceKind.Send, message) { Peer = to, Identity = new object() };
        Add(sent);
        Add(sent with { Where = to, Kind = TraceKind.Deliver, Peer = sent.Where });
    };

    /// <summary>For <see cref="AgentChannel.OnPacketSent"/>.</summary>
    public Action<string, ReadOnlyMemory<byte>, object>? PacketsFrom(string node) => !isFull ? null : (peer, bytes, message) =>
    {
        var sent = new RunEvent(TraceRing.Now, node, TraceKind.Send, message) { Peer = peer, Identity = new object() };
        var key = (node, peer, HashOf(bytes));
        _inFlight.TryAdd(key, []);
        _inFlight[key].Enqueue(sent);
        Add(sent);
    };

    /// <summary>For <see cref="AgentChannel.OnPacketReceived"/>. A packet is known again by its bytes.</summary>
    public Action<string, ReadOnlyMemory<byte>>? PacketsTo(string node) => !isFull ? null : (peer, bytes) =>
    {
        if (_inFlight.GetValueOrDefault((peer, node, HashOf(bytes)))?.TryDequeue(out var sent) == true)
        {
            Add(sent! with { At = TraceRing.Now, Where = node, Kind = TraceKind.Deliver, Peer = peer });
        }
    };

    public void Serves(string host, string clause) =>
        Add(new(TraceRing.Now, host, TraceKind.Note, SafeText.Shorten(clause, 200)) { IsOfService = true });

    public void Begins(SqlTransaction transaction)
    {
        if (isFull && _transactions.Count < MaxKept)
        {
            _transactions.Add(transaction);
        }
    }

    /// <summary>Call it after the run, when it is known which statements of that time matter.</summary>
    public void AddStatements(long from, long until) => _events.AddRange(new SqlStory(_transactions, from, until).Events());

    public void Follow(AgentReports reports)
    {
        reports.Logged += Log;
        reports.Happened += (moment, node) =>
        {
            if (moment == Moment.Decision && reports.Decisions is [.., var last])
            {
                Note(node, TraceKind.Note, last.Sentence);
            }
        };
    }

    public void Log(LogLine line)
    {
        Logged?.Invoke(line);
        if (_logs.Count < MaxKept)
        {
            _logs.Add(line);
        }
    }

    public void Print(SimulatedProcess process, string? line, string? node = null)
    {
        if (!process.IsDead && !string.IsNullOrWhiteSpace(line))
        {
            Log(new LogLine(TraceRing.Now, node ?? process.Name, OfConsole, "info", line));
        }
    }

    public void Note(string node, TraceKind kind, string clause) => Add(new(TraceRing.Now, node, kind, clause) { IsInStory = true });

    public void Hear(string node, AgentEvent told)
    {
        if (isFull && told.Kind is AgentEventKind.Started or AgentEventKind.Stopped)
        {
            Add(RunEvent.OfLife(node, told));
        }
        else if (told.Kind == AgentEventKind.Killed)
        {
            var late = _isHealed ? ", because that write began before the faults ended" : "";
            Note(node, _isHealed ? TraceKind.Fault : TraceKind.Note, $"{node} is about to be killed {told.Text}{late}");
        }
    }

    /// <summary>The next fault is aimed, and this says at what.</summary>
    public void Aims(string clause) => _aim = $", {clause}";

    /// <summary>Ends and starts of processes are told when they happen.</summary>
    /// <param name="action">Null for one that changes nothing.</param>
    public void Strikes(FaultAction? action)
    {
        _isHealed &= action is not FaultAction.CrashAtWrite;
        var clause = action switch
        {
            FaultAction.Cut cut => CutWords.Of(cut.Links),
            FaultAction.Flap flap => $"on and off, every {flap.Period.TotalSeconds:0.0} s: {CutWords.Of(flap.Links)}",
            FaultAction.Heal => "the links heal",
            FaultAction.Stop stop => $"{stop.Node} is asked to stop",
            FaultAction.Pause pause => $"{pause.Node} freezes",
            FaultAction.Resume resume => $"{resume.Node} goes on",
            FaultAction.Slow { By.Most: > 0 } slow => $"the packets of {slow.Node} take up to {slow.By.Most / 1_000} ms longer",
            FaultAction.Crash crash when _aim.Length > 0 => $"the lab kills {crash.Node}",
            null or FaultAction.Crash or FaultAction.PowerCut or FaultAction.CrashAtWrite => null,
            FaultAction.Restart or FaultAction.RestartAll => null,
            _ => FaultWords.Of(action),
        };
        var cuts = action switch
        {
            FaultAction.Cut cut => cut.Links,
            FaultAction.Flap flap => flap.Links,
            FaultAction.Heal => [],
            _ => (Set<Link>?)null,
        };
        if (clause is not null)
        {
            Add(new(TraceRing.Now, "", TraceKind.Fault, clause + _aim) { IsInStory = true, Cuts = cuts });
        }

        _aim = "";
    }

    public void Heals(bool isAnyInForce)
    {
        _isHealed = true;
        if (isAnyInForce)
        {
            Add(new(TraceRing.Now, "", TraceKind.Fault, "all faults end") { IsInStory = true, Cuts = [] });
        }
    }

    private static ulong HashOf(ReadOnlyMemory<byte> bytes) => System.IO.Hashing.XxHash3.HashToUInt64(bytes.Span);

    private void Add(RunEvent one)
    {
        if (_events.Count < MaxKept)
        {
            _events.Add(one);
        }
    }

    private static class CutWords
    {
        /// <summary>Nodes that lose the same peers are named together.</summary>
        public static string Of(Set<Link> links)
        {
            var both = links.Where(link => links.Contains(new Link(link.To, link.From))).ToList();
            var hub = both.CountBy(link => link.From).OrderByDescending(pair => pair.Value).Select(pair => pair.Key).ToList();
            var clauses = both.Where(link => hub.IndexOf(link.From) < hub.IndexOf(link.To)).GroupBy(link => link.From, link => link.To)
                .Select(same => $"{same.Key} is cut off from {string.Join(" and ", same)}");
            return string.Join("; ", clauses.Concat(links.Except(both).Select(link => $"{link.To} no longer hears {link.From}")));
        }
    }
}
