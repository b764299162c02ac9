using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>Played cases as a table of anomaly by level, or one of them step by step.</summary>
internal static class AnomalyView
{
    public static void Matrix(IReadOnlyList<PlayedCase> plays, OutputWriter output)
    {
        output.Table(
            ["case", "code", .. plays.Select(play => new Column(play.Level)).Distinct()],
            plays.GroupBy(play => play.Case).Select(row => (Cell[])[row.Key.Name, Cell.Dim(row.Key.Code), .. row.Select(play => Toned(play, play.Outcome))]));
        output.Line("ANOMALY: it happened. Otherwise it was prevented: by an abort, by a wait, or without either (ok).");
        output.Line($"The slowest of {plays.Count} cases took {plays.Max(play => play.Took.TotalSeconds):0.00} s.", Tone.Dim);
    }

    public static void Story(PlayedCase play, OutputWriter output)
    {
        output.Line($"{play.Case.Name} ({play.Case.Code}) at {play.Level}", Tone.Strong);
        output.Table(
            [Column.Right("step"), .. play.Sessions.Select(session => new Column($"T{session}"))],
            play.Events.Select((one, i) => (Cell[])[i + 1, .. play.Sessions.Select(session => session == one.Step.Session ? CellOf(one) : "")]));
        foreach (var refusal in play.Events.Select(one => one.Refusal).OfType<string>())
        {
            output.Line(refusal, Tone.Warn);
        }

        output.Line($"Afterwards: {Text(play.Final)}");
        output.Say(Toned(play, play.Outcome == PlayedCase.Anomaly ? "The anomaly happened." : "The anomaly was prevented."));
        if (play.Outcome == PlayedCase.Anomaly && Judge(play).Anomalies.MinBy(found => found.Cycles.IsEmpty) is { } anomaly)
        {
            Explain(anomaly, play.Sessions.Count(), output);
        }
    }

    /// <summary>The sessions as a history, followed by a transaction that reads the final rows. A scan reads every key, also the absent ones.</summary>
    internal static IsolationResult Judge(PlayedCase play)
    {
        var sessions = play.Sessions.Select(session => Operation(session, play.Committed(session), play.Events.Where(one => one.Succeeded && one.Step.Session == session)));
        var final = Operation(0, true, [new StepEvent(new CaseStep(0, "scan"), play.Final)]);
        return IsolationChecker.Check(new History([.. sessions, final]), new IsolationOptions { Initial = AnomalyCase.Initial.Find, HasRealTime = false });

        static HistoryOperation Operation(int session, bool committed, IEnumerable<StepEvent> events)
        {
            var txn = new Txn([.. events.SelectMany(one => one.Step switch
            {
                (_, "write", { } key, { } value) => [TxnStep.Write(key, value)],
                (_, "read", { } key, _) => [TxnStep.Read(key, one.Rows.Find(key))],
                (_, "scan", _, _) => AnomalyCase.Initial.Keys.Select(key => TxnStep.Read(key, one.Rows.Find(key))),
                _ => [],
            })]);
            return new HistoryOperation(new Address(new NodeId($"{session}"), ""), 1, txn, 0, 1, committed ? Outcome.Ok : Outcome.Failed, txn);
        }
    }

    private static void Explain(Anomaly anomaly, int sessions, OutputWriter output)
    {
        output.Line($"{anomaly.Summary}{(anomaly.Transactions.Contains(sessions) ? $" ({Anomaly.NameOf(sessions)} is the read afterwards)" : "")}");
        foreach (var (i, cycle) in anomaly.Cycles.Index())
        {
            var ring = string.Concat(cycle.Select(edge => $"{Anomaly.NameOf(edge.From)} ──{edge.Label} {edge.Earlier?.Key}──▶ ")) + Anomaly.NameOf(cycle[0].From);
            output.Line($"{IsolationReport.CaseOf(anomaly, i)}  {ring}", Tone.Bad);
            foreach (var edge in IsolationReport.StepsOf(cycle))
            {
                output.Line($"  {edge}");
            }
        }
    }

    private static Cell CellOf(StepEvent one) => one switch
    {
        { WaitsFor: { } other } => Cell.Warn($"{one.Step}: waits for T{other}"),
        { Refusal: not null } => Cell.Bad($"{one.Step}: aborted"),
        { Step.Verb: "read" } => $"read {Text(one.Rows)}",
        { Step.Verb: "scan" } => $"scan {Text(one.Rows)}",
        _ => $"{one.Step}",
    };

    private static Cell Toned(PlayedCase play, string text) => play.Outcome == PlayedCase.Anomaly ? Cell.Bad(text) : Cell.Good(text);

    private static string Text(Map<string, string> rows) => string.Join(", ", rows.Select(row => $"{row.Key} = {row.Value}"));
}
