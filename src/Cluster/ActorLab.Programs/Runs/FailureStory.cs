using System.Text.RegularExpressions;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>
/// The few messages and lines of logs that led to a failure. Nobody knows why a program sends what it does, so they are picked by time and
/// place: what the nodes did during the operations that prove the failure, and where a lost value went.
/// </summary>
internal sealed class FailureStory
{
    private const int MaxOperations = 8;
    private const int MessagesOfOperation = 8, MessagesOfValue = 12, LastMessages = 6, LinesOfOperation = 6, LastLines = 12;

    /// <summary>A node may write to its peers and to its log just after it has answered.</summary>
    private const long AfterMicros = 5_000;

    private const long LogMicros = AfterMicros + (1_000 * NodeLog.GatherMillis);

    private readonly List<JournalEntry> _all;
    private readonly HashSet<long> _messages = [];
    private readonly HashSet<(long At, Party Node)> _lines = [];
    private readonly long _began;
    private long _culprit = -1;

    private FailureStory(ProgramResult run, RunFinding failure, string title)
    {
        (_all, _began) = ([.. run.Router.Journal.Read()], run.Result.Began);
        var (proof, followsValues) = (ProofOf(failure, run), failure.Evidence?.Verdict.Judge is "set" or "log");
        foreach (var operation in proof)
        {
            Follow(operation, operation == proof[^1], followsValues ? proof[^1].Client.Node.Name : null);
        }

        var until = _began + (proof.Count > 0 ? proof[^1].InvokedAt : failure.At ?? 0);
        var node = proof.Count > 0 ? proof[^1].Client.Node.Name : run.Culprit;
        var before = _all.Where(one => node is not null && one.At <= until + (one.Kind == TraceKind.Note ? LogMicros : 0))
            .Where(one => one.From.Name == node || one.To?.Name == node);
        Pick(proof.Count > 0
            ? before.Where(one => IsOfServers(one) && one.To!.Name == node).TakeLast(followsValues ? 0 : LastMessages / 2)
            : before.Where(one => one.Kind == TraceKind.Send).TakeLast(LastMessages));
        Pick(before.Where(one => one.Kind == TraceKind.Note && proof.Count == 0).TakeLast(LastLines));

        List<JournalEntry> picked =
            [.. _all.Where(one => one.Kind == TraceKind.Note ? _lines.Contains((one.At, one.From)) : _messages.Contains(one.Message))];
        var faults = picked.Count == 0 ? [] : FaultsDuring(run.Struck, picked[0].At, picked[^1].At);
        var concerned = proof.Select(one => one.Client.Node.Name).Append(node).ToHashSet();
        faults.RemoveAll(one => !Concerns(one.Action, concerned, picked));
        var picture = ProgramPicture.Of(title, picked, faults, _began);
        var last = picture.Events.LastOrDefault(one => one.Trace is { Kind: TraceKind.Deliver } trace && trace.Message == _culprit + 1);
        Picture = picture with
        {
            Violation = new PictureViolation(failure.Name, "", failure.Sentence, (int)(last?.Trace.Index ?? picture.Events.Count - 1)),
            IsExcerpt = true,
            Remarks =
            [
                "Only the messages around the failure. What a node sends is drawn with what it had just received.",
                .. run.Router.Journal.Gap is var (from, to)
                    ? [$"There were too many to keep those from {(from - _began) / 1e6:0.0} to {(to - _began) / 1e6:0.0} s."]
                    : Seq<string>.Empty,
            ],
        };
        Lines = [.. LinesOf(picked).Concat(faults.Select(LineOf))
            .OrderBy(line => line.At)];
    }

    public Picture Picture { get; }

    public IReadOnlyList<StoryLine> Lines { get; }

    /// <returns>Null if nothing broke, or no message has to do with it.</returns>
    public static FailureStory? Of(ProgramResult run, string title) =>
        run.Result.Failure is { } failure && new FailureStory(run, failure, title) is { Lines.Count: > 0 } story ? story : null;

    /// <summary>A judge that only counts has no proof: the first operation that went wrong stands for it.</summary>
    private static List<HistoryOperation> ProofOf(RunFinding failure, ProgramResult run) =>
        failure.Evidence is { Verdict.Proof.IsEmpty: false } evidence
            ? [.. evidence.Verdict.Proof.TakeLast(MaxOperations).Select(place => evidence.History.Operations[place])]
        : failure.Name == Recovery.Name ? [.. Silence.Onsets(run.Result.History).Where(run.Result.Recovery!.IsOfLateNode).Take(1)]
        : failure.Basis == Basis.Nodes ? []
        : [.. run.Result.History.Operations.Where(one => one.Outcome != Outcome.Ok && !(one.CompletedAt < failure.At)).Take(1)];

    private static bool IsOfServers(JournalEntry one) =>
        one is { Kind: TraceKind.Send, From.Kind: not PartyKind.Client, To.Kind: not PartyKind.Client };

    /// <summary>Those in force at the start, and all until the end.</summary>
    private static List<(long At, FaultAction Action)> FaultsDuring(IReadOnlyList<(long At, FaultAction Action)> struck, long from, long to)
    {
        var (shown, open) = (new List<(long At, FaultAction Action)>(), new List<(long At, FaultAction Action)>());
        foreach (var one in struck.Where(one => one.At <= to))
        {
            var ended = open.RemoveAll(fault => FaultSpans.Ends(fault.Action, one.Action)
                && (fault.Action, one.Action) is not (FaultAction.PowerCut, FaultAction.Restart));
            open.AddRange(FaultSpans.IsRepair(one.Action) ? [] : [one]);
            if (one.At < from)
            {
                shown = [.. open];
            }
            else if (ended > 0 || !FaultSpans.IsRepair(one.Action))
            {
                shown.Add(one);
            }
        }

        return shown;
    }

    /// <summary>Cuts matter where a message was lost in one, and the other faults on the nodes that were asked.</summary>
    private static bool Concerns(FaultAction fault, HashSet<string?> nodes, List<JournalEntry> picked) => fault switch
    {
        FaultAction.Crash crash => nodes.Contains(crash.Node.Name),
        FaultAction.Restart restart => nodes.Contains(restart.Node.Name),
        FaultAction.Pause pause => nodes.Contains(pause.Node.Name),
        FaultAction.Resume resume => nodes.Contains(resume.Node.Name),
        FaultAction.Cut or FaultAction.Flap or FaultAction.Heal =>
            picked.Exists(one => one is { Kind: TraceKind.Drop, Text: Router.LinkIsCut }),
        _ => fault is FaultAction.PowerCut,
    };

    private StoryLine LineOf((long At, FaultAction Action) fault) =>
        new(fault.At - _began, "", SafeText.Shorten(FaultWords.Of(fault.Action), 120), StoryMark.Fault);

    /// <param name="operation">One of the proof.</param>
    /// <param name="isLast">Whether its answer is the impossible one.</param>
    /// <param name="lacking">The node that should have learnt of the operation's value; null if values are not followed.</param>
    private void Follow(HistoryOperation operation, bool isLast, string? lacking)
    {
        var (client, node) = (operation.Client.Role, operation.Client.Node.Name);
        var (start, end) = (_began + operation.InvokedAt, _began + (operation.CompletedAt ?? operation.InvokedAt));
        var during = _all.Where(one => one.At >= start && one.At <= end + AfterMicros).ToList();
        var own = during.FindAll(one => one.Kind == TraceKind.Send && one.At <= end && (one.From.Name == client || one.To!.Name == client));
        Pick(own);
        Pick(during.Where(one => IsOfServers(one) && (one.From.Name == node || one.To!.Name == node)).Take(MessagesOfOperation));
        Pick(_all.Where(one => one.Kind == TraceKind.Note && one.From.Name == node && one.At >= start && one.At <= end + LogMicros)
            .Take(LinesOfOperation));
        _culprit = isLast && own.Count > 0 ? own.FindLast(one => one.To!.Name == client) is { To: not null } answer
            ? answer.Message : -1 : _culprit;
        if (lacking is not null && operation.Command is PlainCall { Value: { } value } && PlainValue.Of(value).Integer() is { } number)
        {
            var mention = new Regex($"""(?<!(msg_id|in_reply_to)"\s*:\s*)(?<![\w.-]){number}(?![\w.])""");
            var digits = System.Text.Encoding.ASCII.GetBytes($"{number}");
            var carriers = _all.Where(
                one => one.At >= start && IsOfServers(one) && one.Bytes.Span.IndexOf(digits) >= 0 && mention.IsMatch(one.Text));
            Pick(carriers.Take(MessagesOfValue / 2));
            Pick(carriers.Where(one => one.To!.Name == lacking).Take(MessagesOfValue / 2));
        }
    }

    private void Pick(IEnumerable<JournalEntry> entries)
    {
        foreach (var entry in entries)
        {
            _ = entry.Kind == TraceKind.Note ? _lines.Add((entry.At, entry.From)) : _messages.Add(entry.Message);
        }
    }

    private IEnumerable<StoryLine> LinesOf(List<JournalEntry> picked)
    {
        var drops = picked.Where(one => one.Kind == TraceKind.Drop).ToLookup(one => one.Message, one => one.Text);
        return picked.Where(one => one.Kind is TraceKind.Send or TraceKind.Note).Select(one =>
            one.Kind == TraceKind.Note ? new StoryLine(one.At - _began, $"{one.From} logs", one.Text, StoryMark.Log)
            : drops[one.Message].FirstOrDefault() is { } why
                ? new StoryLine(one.At - _began, $"{one.From} → {one.To}", $"lost ({why}): {ProgramPicture.TextOf(one)}", StoryMark.Lost)
            : new StoryLine(
                one.At - _began, $"{one.From} → {one.To}", ProgramPicture.TextOf(one),
                one.Message == _culprit ? StoryMark.Culprit : IsOfServers(one) ? StoryMark.Message : StoryMark.Operation));
    }
}
