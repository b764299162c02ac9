using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Puts selected acts into words. What one turn does stands under its first line, and repeats are folded.</summary>
internal sealed class ActWords(ActSelection acts)
{
    private const string Indent = "  ", InTurn = "    ";

    /// <summary>What happens within this time may share a line.</summary>
    private const long SoonMicros = 50_000;

    private readonly HashSet<Act> _told = [.. acts.Told];

    /// <summary>Such as <c>Add</c> for <c>Add { Item = 7 }</c>.</summary>
    public static string TypeOf(string message) => message.Split(" {")[0];

    public static string SubjectOf(Act act) => act.Actor.Length > 0 ? act.Actor : act.Method.Length > 0 ? act.Method : "code";

    /// <summary>The act's message, or else what happened, as a clause without its subject.</summary>
    public static string TextOf(Act act) => act.Detail switch
    {
        ActDetail.Started started => $"starts under {started.Parent}",
        ActDetail.Restarted => "restarts",
        ActDetail.Threw threw => $"throws {threw.Exception}",
        ActDetail.Stopped => "stops",
        ActDetail.Recovered recovered => TextOf(recovered),
        ActDetail.RecoveryFailed failed => $"cannot recover ({failed.Exception})",
        ActDetail.Stored stored => $"hears that it is stored as event {stored.EventNumber}",
        ActDetail.WriteFailed failed => $"hears that the write has failed ({failed.Exception})",
        ActDetail.WriteRejected rejected => $"hears that the write was rejected ({rejected.Exception})",
        _ => act.Call is { } call ? CallWords.Of(act.Text, call) : act.Text,
    };

    public List<StoryRow> Rows()
    {
        var rows = new List<(StoryRow Row, string Shape, int Repeats)>();
        var told = acts.Told.Where(act => act.Kind != ActKind.Operation && act.Question is null).ToList();
        Act? turn = null;
        foreach (var (place, act) in told.Index())
        {
            var followsCause = place > 0 && told[place - 1] == act.Cause && acts.TimeOf(act) - rows[^1].Row.At < SoonMicros;
            if (act.Detail is ActDetail.Stored stored && followsCause)
            {
                var together = $"{rows[^1].Row.Text}; {act.Cause!.Target} stores it as event {stored.EventNumber}";
                var write = Including(rows[^1].Row, act);
                var action = write.Action! with { Remark = $"stored as event {stored.EventNumber}" };
                rows[^1] = (write with { Text = together, Action = action }, "", rows[^1].Repeats);
                turn = act;
                continue;
            }

            var isOfTurn = act.Kind is ActKind.Send or ActKind.Persist or ActKind.Call or ActKind.Failure
                && act.Cause == turn && act.Actor == turn?.Actor;
            if (!isOfTurn)
            {
                turn = act.Kind is ActKind.Receive or ActKind.Confirmation ? act : null;
            }

            var subject = isOfTurn ? InTurn : $"{Indent}{SubjectOf(act)} on {act.Node}{PurposeOf(act)} ";
            SourceLine[] sources = [.. new[] { SourceOf(act), act.CalledFrom }.OfType<SourceLine>()];
            var source = StoryRow.TextOf(sources);
            var mishap = MishapOf(act);
            var remark = mishap ?? (act.Call is null ? null : CallWords.RemarkOn(act.Call));
            var shape = $"{subject}{act.Kind} {(act.Call is null ? TypeOf(TextOf(act)) : TextOf(act))} {source} {remark}";
            var isOfOtherCall = act.Call is not null && place > 0 && told[place - 1].Operation != act.Operation;
            if (!isOfOtherCall && rows is [.., var last] && last.Shape == shape && acts.TimeOf(act) - last.Row.At < SoonMicros)
            {
                rows[^1] = last with { Row = Including(last.Row, act), Repeats = last.Repeats + 1 + acts.Repeats.GetValueOrDefault(act) };
                continue;
            }

            var text = $"{subject}{PredicateOf(act)}{source}{(remark is null ? "" : $"; {remark}")}";
            var isMishap = mishap is not null || ActSelection.IsEndForGood(act) || (act.Call is { } call && CallWords.HasGoneWrong(call))
                || act.Kind == ActKind.Throw || act.Detail is ActDetail.Threw or ActDetail.WriteFailed or ActDetail.WriteRejected;
            var row = new StoryRow(acts.TimeOf(act), text) { Sources = sources, IsMishap = isMishap };
            rows.Add((row with { Action = ActionOf(act, remark) }, shape, acts.Repeats.GetValueOrDefault(act)));
        }

        return rows.ConvertAll(one => one.Repeats == 0 ? one.Row : one.Row with { Text = $"{one.Row.Text}; {one.Repeats} more like it" });
    }

    private static string TextOf(ActDetail.Recovered recovery)
    {
        var events = recovery.Replayed switch { 0 => "no events", 1 => "1 event", var many => $"{many} events" };
        var snapshot = recovery.Snapshot is null ? "" : $"a snapshot of event {recovery.Snapshot} and ";
        var isIncomplete = (recovery.Snapshot ?? 0) + recovery.Replayed < recovery.Highest;
        var missing = isIncomplete ? $", although the journal's last number is {recovery.Highest}" : "";
        return $"recovers {snapshot}{events} from {recovery.Journal}{missing}";
    }

    private static StoryRow Including(StoryRow row, Act act) => row with { Action = row.Action! with { Acts = [.. row.Action.Acts, act] } };

    private StageAction ActionOf(Act act, string? remark) =>
        new(act.Node, PredicateOf(act), [act], act.Detail is ActDetail.WriteFailed or ActDetail.WriteRejected ? TextOf(act) : remark);

    /// <summary>Names the operation of a method's act if another has come between, because both may run the same lines.</summary>
    private string PurposeOf(Act act) => act is { Actor: "", Operation: { } own } && CodeSelection.IsOfCode(act)
        && acts.Told.SkipWhile(one => one != own).TakeWhile(one => one != act).Any(one => one.Operation is { } other && other != own)
            ? $", for {own.Text},"
            : "";

    /// <summary>Where an actor was set up matters only when nothing starts it again.</summary>
    private SourceLine? SourceOf(Act act) => act switch
    {
        _ when IsLastStop(act) => acts.All.LastOrDefault(one => one.Actor == act.Actor && IsStart(one))?.Source,
        _ when IsStart(act) => null,
        _ => act.Source,
    };

    private static bool IsStart(Act act) => act.Detail is ActDetail.Started;

    /// <summary>A shard starts its entities when they are needed, and an actor without a name of its own gets another one.</summary>
    private bool IsLastStop(Act act) => act.Detail is ActDetail.Stopped && !act.Actor.Contains(" $", StringComparison.Ordinal)
        && !acts.All.Any(other => other.Actor == act.Actor && IsStart(other)
            && (other.At >= act.At || other.Detail is ActDetail.Started { IsEntity: true }));

    private string PredicateOf(Act act) => act switch
    {
        { Kind: ActKind.Send, IsAnswer: true } => $"answers {act.Text}",
        { Kind: ActKind.Send, IsQuestion: true } => $"asks {act.Target}: {act.Text}",
        { Kind: ActKind.Send } => $"tells {act.Target}: {act.Text}",
        { Kind: ActKind.Receive, Cause: { } sending } when _told.Contains(sending) && !HasSiblings(sending) => $"gets {TypeOf(act.Text)}",
        { Kind: ActKind.Receive } => $"gets {act.Text}",
        { Kind: ActKind.Persist } => $"persists {act.Text}",
        _ when IsLastStop(act) => "stops, and nothing starts it again from its Props",
        _ => TextOf(act),
    };

    /// <summary>Whether its type alone would not say which message it is.</summary>
    private bool HasSiblings(Act sending) => acts.Told.Any(other => other != sending && other.Kind == ActKind.Send
        && other.Text != sending.Text && TypeOf(other.Text) == TypeOf(sending.Text));

    private string? MishapOf(Act act) => act.Fate?.Invoke()
        ?? (act.IsAnswer && acts.All.FirstOrDefault(one => one.Cause == act)?.Question?.Operation is { } asker
            && act.Operation is { } own && asker != own
            ? $"this follows from {own.Text}, but it reaches {asker.Text}"
            : null);
}
