using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>All that was seen at one time. Looking back reads these, and runs nothing.</summary>
public sealed class ClusterMoment : Moment<ClusterMoment>
{
    /// <summary>The time between two moments.</summary>
    public const long Micros = 500_000;

    /// <param name="before">Null for the first.</param>
    /// <param name="move">What leads here.</param>
    /// <param name="cluster">It is at this moment.</param>
    /// <param name="isHalt">See <see cref="IsHalt"/>.</param>
    public ClusterMoment(ClusterMoment? before, string move, LiveCluster cluster, bool isHalt = false)
        : base(before, move)
    {
        var requests = cluster.Application.Users.Requests;
        IsHalt = isHalt;
        Akka = isHalt
            ? before!.Akka with { Now = Agent.Reported.Now, OwnLog = before.Akka.OwnLog is null ? null : cluster.Log?.Lines }
            : cluster.Look();
        Messages = cluster.Messages.Cut();
        Faults = cluster.InForce;
        Recorded = cluster.Record.All;
        Verdicts = cluster.Application.Verdicts(Time);
        HasClients = cluster.Application.HasClients;
        Periods = requests.Periods;
        Operations = requests.Last;
        Requests = new RequestTotals(requests.Answered, requests.Lost, requests.OutageSeconds, requests.Summary);
        TraceHash = cluster.Loop.TraceHash;
        News = cluster.Inspector.EventsAfter(before?.LastEvent ?? 0);
        LastEvent = News.Length > 0 ? News.Max(told => told.Number) : before?.LastEvent ?? 0;
        Lines = cluster.Inspector.LinesAfter(before?.LineCount ?? 0);
        LineCount = cluster.Inspector.LineCount;
        Marks = MarksAfter(before?.Marks ?? []);
        cluster.Waiting.ForEach(reply => reply.Poll(cluster.Loop.Now));
        Answered = [.. cluster.Waiting.Where(reply => !reply.IsWaiting)];
        cluster.Waiting.RemoveAll(reply => !reply.IsWaiting);
        Waiting = [.. cluster.Waiting];
        Ending = cluster.Application.Ending;
        ExitCode = cluster.Application.ExitCode;
    }

    public long Time => Akka.Now;

    public string Name => NameOf(Time);

    public AkkaFrame Akka { get; }

    /// <summary>
    /// Whether the nodes have halted at a message, between two regular moments. The inspector and the judges do not look then, so that
    /// stepping changes nothing.
    /// </summary>
    public bool IsHalt { get; }

    public MessageStretch Messages { get; }

    /// <summary>The record of messages up to here.</summary>
    public MessageRecord Record => new(
        Path().ConvertAll(moment => moment.Messages.Steps), Messages.After ?? ActorsState.Empty,
        node => Array.Find(Akka.Nodes, known => known.Name == node)?.Life ?? NodeState.Down, Time);

    /// <summary>The line of the command that has led here; null if only time has passed.</summary>
    public string? Command =>
        Move != "" && TimedMove.Parse(Move).Line is var line && StepCommand.StepsIn(line) is null ? line : null;

    public FaultPlan Faults { get; }

    /// <summary>All faults up to here.</summary>
    public IReadOnlyList<DatedFault> Recorded { get; }

    public FaultBand[] Bands => [.. FaultRecord.Bands(Recorded, Time - FaultBand.WindowMicros)];

    public RunFinding[] Verdicts { get; }

    /// <inheritdoc cref="IApplicationRun.HasClients"/>
    public bool HasClients { get; }

    public PeriodFrame[] Periods { get; }

    public LoggedOperation[] Operations { get; }

    public RequestTotals Requests { get; }

    public ulong TraceHash { get; }

    /// <summary>The events since the moment before.</summary>
    public AkkaEvent[] News { get; }

    /// <summary>What Akka has logged since the moment before.</summary>
    public AkkaLogLine[] Lines { get; }

    /// <summary>The named moments of the time line up to here, the newest first.</summary>
    public Cached<EventFrame>[] Marks { get; }

    /// <summary>Why the run cannot go on.</summary>
    public string? Ending { get; init; }

    /// <inheritdoc cref="PlayFrame.ExitCode"/>
    public int? ExitCode { get; }

    /// <summary>To the command that led here.</summary>
    public Reply? Reply { get; init; }

    /// <summary>The commands that had not ended by now.</summary>
    public Reply[] Waiting { get; }

    /// <summary>The commands that had waited, and have ended since the moment before.</summary>
    public Reply[] Answered { get; }

    private long LastEvent { get; }

    private long LineCount { get; }

    public static string NameOf(long time) => FormattableString.Invariant($"{time / 1e6:0.0} s");

    public static string ExactNameOf(long time) => FormattableString.Invariant($"{time / 1e6:0.0000} s");

    /// <summary>What a command that acts has printed by this moment.</summary>
    public ReplyFrame ReplyTo(string id)
    {
        if (Array.Find(Waiting, reply => reply.Id == id) is { } waiting)
        {
            return Ending is null ? Replies.Pending(waiting) : Replies.Failed([], Ending);
        }

        var ended = Path().SelectMany(moment => moment.Answered.Prepend(moment.Reply)).LastOrDefault(reply => reply?.Id == id);
        return ended is null ? Replies.Failed([], "You went back to before this command.") : Replies.Of(ended);
    }

    /// <summary>Whether a command of faults left the record as it was. A stop is recorded only when the node has ended.</summary>
    private bool ChangedNothing(string line) => Recorded.Count == Before?.Recorded.Count
        && Commands.WordsOf(line) is ["partition" or "link" or "journal", ..] or ["node", not ("stop" or "add"), ..];

    private Cached<EventFrame>[] MarksAfter(Cached<EventFrame>[] earlier)
    {
        EventFrame mark;
        if (Command is { } line && !ChangedNothing(line))
        {
            mark = EventFrame.OfFault(
                Number, line.Split(' ', 2) is ["node" or "partition" or "cluster" or "message", var rest] ? rest : line);
        }
        else if ((Array.Find(News, told => told.Kind == AkkaEventKind.Decision) ?? News.FirstOrDefault()) is { } told)
        {
            mark = new EventFrame(Number, told.Kind == AkkaEventKind.Decision ? "election" : "decision", told.Label);
        }
        else
        {
            return earlier;
        }

        return [mark, .. earlier.Take(EventFrame.MaxEvents - 1)];
    }
}

/// <inheritdoc cref="RequestLog"/>
public sealed record RequestTotals(long Answered, long Lost, long OutageSeconds, string? Summary);
