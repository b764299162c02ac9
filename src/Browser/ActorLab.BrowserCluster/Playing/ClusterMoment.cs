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

    private readonly Sight _sight;

    /// <param name="before">Null for the first.</param>
    /// <param name="move">What leads here.</param>
    /// <param name="nodes">They are at this moment.</param>
    /// <param name="isHalt">See <see cref="IsHalt"/>.</param>
    /// <param name="ending">Why the run cannot go on, if the nodes do not know that themselves.</param>
    public ClusterMoment(ClusterMoment? before, string move, IPlayedNodes nodes, bool isHalt = false, string? ending = null)
        : base(before, move)
    {
        _sight = nodes.See(isHalt ? before!.Akka : null);
        IsHalt = isHalt;
        Ending = ending ?? _sight.Ending;
        Faults = nodes.InForce;
        Recorded = nodes.Record.All;
        News = nodes.Inspector.EventsAfter(before?.LastEvent ?? 0);
        LastEvent = News.Length > 0 ? News.Max(told => told.Number) : before?.LastEvent ?? 0;
        Lines = nodes.Inspector.LinesAfter(before?.LineCount ?? 0);
        LineCount = nodes.Inspector.LineCount;
        Marks = MarksAfter(before?.Marks ?? []);
        nodes.Waiting.ForEach(reply => reply.Poll(TimeSpan.FromMicroseconds(Time)));
        Answered = [.. nodes.Waiting.Where(reply => !reply.IsWaiting)];
        nodes.Waiting.RemoveAll(reply => !reply.IsWaiting);
        Waiting = [.. nodes.Waiting];
    }

    public long Time => Akka.Now;

    public string Name => NameOf(Time);

    /// <summary>That of the branch which ends here.</summary>
    public string Title => Array.Find(Verdicts, verdict => verdict.IsBroken) is { } broken ? $"{Name}: “{broken.Name}” is broken" : Name;

    public AkkaFrame Akka => _sight.Akka;

    /// <summary>
    /// Whether the nodes have halted at a message, between two regular moments. The inspector and the judges do not look then, so that
    /// stepping changes nothing.
    /// </summary>
    public bool IsHalt { get; }

    public MessageStretch Messages => _sight.Messages;

    /// <summary>The record of messages up to here.</summary>
    public MessageRecord Record => new(
        Path().ConvertAll(moment => moment.Messages.Steps), Messages.After ?? ActorsState.Empty,
        node => Array.Find(Akka.Nodes, known => known.Name == node)?.Life ?? NodeState.Down, Time);

    /// <summary>The line of the command that has led here; null if only time has passed.</summary>
    public string? Command =>
        Move != "" && TimedMove.Parse(Move).Line is var line && StepCommand.StepsIn(line) is null ? line : null;

    /// <summary>Whether the record of faults has what that command did. A node that leaves is recorded as stopped when it exits.</summary>
    public bool ShowsAsFault => Commands.WordsOf(Command ?? "")
        is ["partition" or "link", ..] or ["journal", not "crash", ..] or ["node", not ("add" or "starve"), ..] or ["cluster", "leave", ..];

    public FaultPlan Faults { get; }

    /// <summary>A fault since the moment before, in a few words, where a host has faults that no command makes. Null for none.</summary>
    public string? Struck => _sight.Struck;

    /// <summary>All faults up to here.</summary>
    public IReadOnlyList<DatedFault> Recorded { get; }

    public FaultBand[] Bands => [.. FaultRecord.Bands(Recorded, Time - FaultBand.WindowMicros)];

    public RunFinding[] Verdicts => _sight.Verdicts;

    /// <summary>The requests a second; null if the page shows no requests of clients.</summary>
    public int? Rate => _sight.Rate;

    public PeriodFrame[] Periods => _sight.Periods;

    public LoggedOperation[] Operations => _sight.Operations;

    public RequestTotals Requests => _sight.Requests;

    public ulong TraceHash => _sight.TraceHash;

    /// <summary>The events since the moment before.</summary>
    public AkkaEvent[] News { get; }

    /// <summary>What Akka has logged since the moment before.</summary>
    public AkkaLogLine[] Lines { get; }

    /// <summary>The named moments of the time line up to here, the newest first.</summary>
    public Cached<EventFrame>[] Marks { get; }

    /// <summary>Why the run cannot go on.</summary>
    public string? Ending { get; }

    /// <inheritdoc cref="PlayFrame.ExitCode"/>
    public int? ExitCode => _sight.ExitCode;

    /// <inheritdoc cref="PlayFrame.Progress"/>
    public string? Progress => Ending is null ? _sight.Progress : null;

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

    /// <summary>A check that is broken here, and was not at an earlier moment; null for none.</summary>
    public RunFinding? BrokenSince(ClusterMoment earlier) => Array.Find(
        Verdicts, verdict => verdict.IsBroken && !Array.Exists(earlier.Verdicts, other => other.IsBroken && other.Name == verdict.Name));

    /// <summary>What a command that acts has printed by this moment.</summary>
    public ReplyFrame ReplyTo(string id)
    {
        if (Array.Find(Waiting, reply => reply.Id == id) is { } waiting)
        {
            return Ending is null ? Replies.Pending(waiting) : Replies.Failed([], Ending);
        }

        return EndedReply(id) is { } ended ? Replies.Of(ended) : Replies.Failed([], "You went back to before this command.");
    }

    /// <summary>The reply of a command that acts, once it no longer waits; null if it was not given up to here.</summary>
    public Reply? EndedReply(string id) =>
        Path().SelectMany(moment => moment.Answered.Prepend(moment.Reply)).LastOrDefault(reply => reply?.Id == id);

    /// <summary>Whether a command of faults left the record as it was. A stop is recorded only when the node has ended.</summary>
    private bool ChangedNothing(string line) => Recorded.Count == Before?.Recorded.Count
        && Commands.WordsOf(line) is ["partition" or "link" or "journal", ..] or ["node", not ("stop" or "add"), ..];

    private Cached<EventFrame>[] MarksAfter(Cached<EventFrame>[] earlier)
    {
        EventFrame mark;
        if (Commands.WordsOf(Command ?? "") is ["request", _, var first, var second, ..])
        {
            mark = new EventFrame(Number, "decision", SafeText.Shorten($"{first} {second}", 40));
        }
        else if (Command is { } line && !ChangedNothing(line))
        {
            mark = EventFrame.OfFault(
                Number, line.Split(' ', 2) is ["node" or "partition" or "cluster" or "message", var rest] ? rest : line);
        }
        else if (Struck is { } fault)
        {
            mark = EventFrame.OfFault(Number, fault);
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
