using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Controller;

/// <summary>The page of one run.</summary>
/// <param name="Record">The summary of the run.</param>
/// <param name="Result">Its history and findings.</param>
/// <param name="Logs">The logs of all nodes. Lines from before the run are left out.</param>
/// <param name="Picture">The turns around the failure; null if there are none.</param>
public sealed record TestPage(TestRecord Record, RunResult Result, IReadOnlyList<LogLine> Logs, Picture? Picture)
{
    private const int MaxFaults = 500;
    private const int MaxLogLines = 300;
    private const int OperationsBefore = 15, OperationsAfter = 5;
    private const int MaxLetters = 200;

    /// <summary>Lines from the start of the nodes explain a failure at the start of the run.</summary>
    private const long LogLeadMicros = 2_000_000;

    /// <summary>For a program: the messages and the lines of logs that led to the failure.</summary>
    public IReadOnlyList<StoryLine> Story { get; init; } = [];

    private IEnumerable<LogLine> LogsOfRun => Logs.Where(line => line.At >= Result.Began - LogLeadMicros);

    /// <summary>For an application: its story and its lines of code.</summary>
    public ReportPart Opening { get; init; } = Empty;

    /// <summary>The report of an application's failure opens with its story and its diagram.</summary>
    private bool IsStoryFirst => Record is { Application: not null, Verdict: VerdictKind.Violated };

    private ReportPart Summary => Section(
        "",
        Paragraph(Cell.Strong("Promise. "), Record.Promise),
        Paragraph(Cell.Strong("Operations. "), $"{TestWords.OperationsOf(Record)}."),
        Paragraph(Cell.Strong("Faults. "), $"{TestWords.FaultsOf(Record)}."),
        Record.Program is { } program ? Of(program) : Empty, Plots(TestPlots.Of(Result)));

    private ReportPart Diagram => Picture is null ? Empty : Section(
        Record.Simulation is null ? "The space-time diagram at that moment" : "The space-time diagram",
        DiagramHtml.Embedded(Masked(Picture)));

    public ReportPage ToPage() => new(
        $"{Record.Name} on {Counted.Of(Record.Nodes, "node")}, seed {Record.Seed}",
        Record.Application is null ? Empty : Contents,
        Join(Record.Application?.Warnings.Select(warning => Paragraph(Cell.Warn(warning))) ?? []),
        IsStoryFirst ? Join(Opening, Diagram) : Join(Summary, LastErrorOf(Record), Opening),
        Story.Count > 0 ? Section("The messages that led to it, and what the nodes logged", StoryOf(Story)) : Empty,
        Result.Failure is { } failure ? Around(failure) : Empty,
        IsStoryFirst ? Summary : Diagram,
        Section("Checks",
            Table(new Output.Table(
                ["check", "verdict", "reads", "why"], [.. Result.Findings.OrderByDescending(one => one.Verdict).Select(RowOf)]))),
        Record.Recovery.Count == 0 ? Empty : Section("Recovery", Table(new Output.Table(
            ["node", "served after the faults ended"],
            [.. Record.Recovery.Select(
                node => new[] { Cell.Strong(node.Key), node.Value is { } seconds ? $"{seconds:0.0} s" : Cell.Bad("not in time") })]))),
        Record.Faults.Count == 0 ? Empty : Section("What each fault did", Faults()),
        Record.Application is not { } application ? Empty : Join(
            application.AkkaGaps.Count == 0 ? Empty : Section("Known gaps of Akka", application.AkkaGaps.Select(gap => Paragraph(gap))),
            application.Deployment is null ? Empty : Section("The deployment", Paragraph($"{application.Deployment}.")),
            Section("What the resolver decided", application.Decisions.DefaultIfEmpty("Nothing.").Select(decision => Paragraph(decision))),
            Section(
                "What the lab overrode",
                Table(new Output.Table(
                    ["setting", "value"], [.. application.Overrides.Select(pair => new Cell[] { pair.Key, pair.Value })])))),
        Section("The nodes' logs", LogsOfRun.GroupBy(line => line.Node).Select(LogOf)
            .DefaultIfEmpty(Paragraph(Cell.Dim("No node wrote a line.")))))
    {
        Banner = BannerOf(Record),
        Command = Record.Command,
    };

    /// <summary>What a page of the user's own code says before anyone shares it.</summary>
    public static ReportPart Contents => Paragraph(Cell.Dim(
        "Before you share this page: it holds lines of your code, the contents of messages, and logs. What looks like a password, a token "
        + "or a connection string is masked, but that is a guess."));

    public static Picture Masked(Picture picture) => Secrets.OfProcess is not { } secrets ? picture : picture with
    {
        Title = secrets.Mask(picture.Title),
        Events = [.. picture.Events.Select(one => one with { Trace = one.Trace with { Text = secrets.Mask(one.Trace.Text) } })],
        Violation = picture.Violation is { } broken
            ? broken with { Claim = secrets.Mask(broken.Claim), Reason = secrets.Mask(broken.Reason) }
            : null,
    };

    /// <summary>The nodes of an algorithm serve many runs. All others were started for this one, so all that they wrote counts.</summary>
    public string? FindLastError() => Record is { Application: null, Program: null }
        ? LoggedErrors.LastIn(LogsOfRun)
        : LoggedErrors.LastIn(KeptLogs.Read(Record.Folder!).Concat(Logs));

    public static ReportPart LastErrorOf(TestRecord record) =>
        record.LastError is { } error ? Section("The last error that a node logged", Paragraph(Cell.Warn(error))) : Empty;

    public static Banner BannerOf(TestRecord record) => new(
        record.Verdict,
        TestWords.WordOf(record.Verdict).Text + (record.FailedAtSeconds is { } at ? $" at {at:0.0} s" : ""),
        record.Sentence);

    private static ReportPart StoryOf(IReadOnlyList<StoryLine> story) => Table(new Output.Table(
        [Column.Right("time (s)"), "who", "what"],
        [
            .. story.Select(line => new Cell[]
            {
                $"{line.At / 1e6:0.000}", line.Who.Replace(' ', '\u00a0'),
                line.Mark switch
                {
                    StoryMark.Culprit => Cell.Bad(line.What),
                    StoryMark.Lost or StoryMark.Fault => Cell.Warn(line.What),
                    StoryMark.Log => Cell.Dim(line.What),
                    _ => line.What,
                },
            }),
        ]));

    private static ReportPart Of(ProgramRecord program) => Join(
    [
        Paragraph(Cell.Strong("Messages. "), $"{program.Messages}."),
        Paragraph(
            Cell.Strong("Seed. "),
            "It fixes the requests, the faults and the latencies. "
            + "The programs' own timing is not fixed, so another run may end otherwise."),
        .. program.Warnings.Select(warning => Paragraph(Cell.Warn(warning))),
    ]);

    private static Cell[] RowOf(RunFinding finding) =>
    [
        Cell.Strong(finding.Name), TestWords.WordOf(finding.Verdict),
        finding.Basis switch
        {
            Basis.Clients => "the clients' history",
            Basis.Turns => "the roles' turns",
            Basis.Actors => "the actors' lives",
            _ => "the processes",
        },
        finding.Sentence,
    ];

    private static string TextOf(object? value) => Secrets.Shorten(
        value switch
        {
            null => "",
            PlainCall call => $"{call.F} {call.Key} {(call.Value is Edn ? TextOf(call.Value) : call.Value)}",
            Edn or PackedSet => PlainValue.Of(value).Brief(),
            JsonArray or JsonObject => ((JsonNode)value).ToJsonString(),
            string or Txn or JsonNode => $"{value}",
            _ => Canonical.Text(value),
        },
        MaxLetters);

    /// <summary>The judge's own picture if it has one, and otherwise the operations that began closest to the failure.</summary>
    private ReportPart Around(RunFinding failure)
    {
        const string title = "The operations around the failure";
        var judged = Result.Findings.FirstOrDefault(one => one is { Verdict: VerdictKind.Violated, Evidence: not null });
        if (judged is not null)
        {
            return Section(
                title, judged == failure ? Empty : Paragraph(Cell.Bad($"{judged.Name}: "), judged.Sentence), judged.Evidence!.Picture);
        }

        var operations = Result.History.Operations;
        var near = operations.Take(operations.Count(one => one.InvokedAt <= (failure.At ?? long.MaxValue)) + OperationsAfter)
            .TakeLast(OperationsBefore + OperationsAfter);
        return operations.IsEmpty ? Empty : Section(title, Table(new Output.Table(
            [Column.Right("from (s)"), Column.Right("to (s)"), "client", "asked", "answer"],
            [
                .. near.Select(one => new Cell[]
                {
                    $"{one.InvokedAt / 1e6:0.000}", $"{one.CompletedAt / 1e6:0.000}", $"{one.Client}", TextOf(one.Command),
                    one.Outcome == Outcome.Ok ? TextOf(one.Reply)
                        : Cell.Warn($"{(one.Outcome == Outcome.Failed ? "failed" : "unknown")}: {TextOf(one.Reason)}"),
                }),
            ])));
    }

    private ReportPart Faults() => Join(
        Table(new Output.Table(
            [Column.Right("from (s)"), Column.Right("to (s)"), "fault", "effect"],
            [
                .. Record.Faults.Take(MaxFaults).Select(fault => new Cell[]
                {
                    $"{fault.From:0.0}", $"{fault.To:0.0}", fault.Fault,
                    fault.DidBite ? fault.Effect : Cell.Warn($"did nothing: {fault.Effect}"),
                }),
            ])),
        Record.Faults.Count > MaxFaults
            ? Paragraph(Cell.Dim($"The first {MaxFaults} of {Record.Faults.Count:N0}; {TestFolder.Result} has all."))
            : Empty);

    /// <summary>The last lines up to shortly after the failure, or up to the end.</summary>
    private ReportPart LogOf(IGrouping<string, LogLine> node)
    {
        var until = Result.Failure?.At + Result.Began + LogLeadMicros ?? long.MaxValue;
        var shown = node.Where(line => line.At <= until).TakeLast(MaxLogLines).ToList();
        return Log(
            $"{node.Key}: {(shown.Count < node.Count() ? $"{shown.Count} of " : "")}{Counted.Of(node.Count(), "line")}",
            shown.Select(line => $"{(line.At - Result.Began) / 1e6,8:0.000}  "
                + (line.Level.Length > 0 ? $"{line.Level,-5}  {line.Source}  " : "") + Secrets.Shorten(line.Text, 5 * MaxLetters)));
    }
}
