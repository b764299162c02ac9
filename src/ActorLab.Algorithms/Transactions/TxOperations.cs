using System.Text.Json.Nodes;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>The commands of the <c>tx</c> palette, which are also its HTTP operations, and their answers.</summary>
internal static class TxOperations
{
    /// <summary>A character takes up to three bytes.</summary>
    private const int MaxValueBytes = 3 * TxScript.MaxValueLength;

    private const int MaxScriptBytes = TxScript.MaxStatements * (16 + TxScript.MaxNameLength + MaxValueBytes);

    /// <summary>The console may cut more lines than this, and the outcome comes last.</summary>
    private const int ManyRows = 10_000;

    private static readonly OperationParameter Session = new("session", "a name that you choose", TxScript.MaxNameLength, Example: "a");
    private static readonly OperationParameter Key = new("key", "which key", TxScript.MaxNameLength, Example: "alice");
    private static readonly OperationParameter Value = new("value", "its new value", MaxValueBytes, Example: "100");
    private static readonly OperationParameter From = new("from", "the first key", TxScript.MaxNameLength, Optional: true);
    private static readonly OperationParameter To = new("to", "the key before which to stop", TxScript.MaxNameLength, Optional: true);
    public static readonly OperationParameter Level = new("level", $"{string.Join(", ", TxLevels.Names)}; serializable when left out", 40, Optional: true);
    private static readonly OperationParameter Seconds = new("seconds", "how long; 3 when left out", 10, Optional: true) { Range = (1, 30) };
    private static readonly OperationParameter Clients = new("clients", "how many at once; 6 when left out", 10, Optional: true) { Range = (1, 64) };

    private static readonly OperationParameter Script = new(
        "statements", "read KEY, scan [FROM [TO]], write KEY VALUE, delete KEY, add KEY AMOUNT or abort, separated by semicolons", MaxScriptBytes, Example: "scan");

    public static Seq<OperationKind> All { get; } =
    [
        Of("begin", "Opens a session and takes its snapshot.", [Session, Level], given => new TxCommand.Begin(SessionOf(given), LevelOf(given))),
        InSession("read", "Reads a key.", [Key], given => new Statement.Read(KeySpan.Of(KeyOf(given)))),
        InSession("write", "Writes a key, and waits if another transaction has its lock.", [Key, Value], given => new Statement.Write(KeyOf(given), ValueOf(given))),
        InSession("delete", "Deletes a key.", [Key], given => new Statement.Write(KeyOf(given), null)),
        InSession("scan", "Reads all keys, or those in a span.", [From, To], given => TxScript.Scan(given.Find(From.Name), given.Find(To.Name))),
        InSession("commit", "Commits a session's transaction.", [], _ => new Statement.Commit()),
        InSession("abort", "Aborts a session's transaction, even while it waits.", [], _ => new Statement.Abort()),
        Of("run", "Runs statements as one transaction and commits it.", [Script, Level], given => new TxCommand.Run(LevelOf(given), TxScript.Parse(given.FindOr(Script.Name, "")))),
        new(
            "bank", "Resets the accounts a.bank to z.bank, then runs transfers and audits on all nodes.", [Seconds, Level, Clients], Bank.RoleName,
            given => new BankCommand(LevelOf(given), NumberOf(given, Clients, "6"), NumberOf(given, Seconds, "3")))
        {
            Limit = TimeSpan.FromSeconds(60),
        },
    ];

    public static OperationAnswer Answer(object reply) => OperationAnswer.Ok(reply is BankReport report ? JsonOf(report) : JsonOf((TxReply)reply));

    public static void Show(OutputWriter output, JsonObject answer)
    {
        var rows = answer["rows"]?.AsArray() ?? [];
        if (rows.Count > ManyRows)
        {
            output.Line($"{answer["reply"]}, with {rows.Count} rows");
        }

        foreach (var row in rows)
        {
            output.Line($"{new Row((string)row!["key"]!, (string?)row["value"])}");
        }

        if ((string?)answer["reply"] is { Length: > 0 } summary)
        {
            output.Line(summary);
        }

        if ((int?)answer["wrongAudits"] is { } wrong && (int?)answer["audits"] > 0)
        {
            output.Say(wrong == 0 ? Cell.Good("Every audit added up.") : Cell.Bad($"{wrong} of the audits did not add up."));
        }
    }

    public static JsonObject JsonOf(TxReply reply) => new()
    {
        ["reply"] = reply.Summary,
        ["transaction"] = $"{reply.Transaction}",
        ["rows"] = new JsonArray([.. reply.Rows.Select(row => new JsonObject { ["key"] = row.Key, ["value"] = row.Value })]),
    };

    private static JsonObject JsonOf(BankReport report) => new()
    {
        ["reply"] = $"{report.Command.Level.Name()}: {(report.Transfers + report.Audits) / report.Command.Seconds} commits a second; " +
            $"{report.Transfers} transfers, {report.Audits} audits, {report.Aborted} aborted, {report.Unanswered} unanswered",
        ["transfers"] = report.Transfers,
        ["audits"] = report.Audits,
        ["wrongAudits"] = report.WrongAudits,
        ["aborted"] = report.Aborted,
        ["unanswered"] = report.Unanswered,
    };

    private static OperationKind InSession(string name, string summary, Seq<OperationParameter> parameters, Func<Map<string, string>, Statement> build) =>
        Of(name, summary, [Session, .. parameters], given => new TxCommand.Execute(SessionOf(given), build(given)));

    /// <summary>The limit is long enough to outlast the move of a range from a dead node.</summary>
    private static OperationKind Of(string name, string summary, Seq<OperationParameter> parameters, Func<Map<string, string>, object> build) =>
        new(name, summary, parameters, CommitPlaces.CoordinatorRole, build) { Limit = TimeSpan.FromSeconds(30), WaitsFor = WaitsFor };

    /// <summary>A whole transaction has no name, so it is recognised by the statement that waits.</summary>
    private static string? WaitsFor(Map<string, string> given, Seq<RoleReport> nodes) => TxWaits.In(nodes)
        .FirstOrDefault(wait => wait.Session == given.Find(Session.Name)
            && (wait.Session is not null || given.FindOr(Script.Name, "").Contains(wait.Statement, StringComparison.Ordinal)))?.Clause;

    private static string SessionOf(Map<string, string> given) => TxScript.Name("session", given.FindOr(Session.Name, ""));

    private static string KeyOf(Map<string, string> given) => TxScript.Key(given.FindOr(Key.Name, ""));

    private static string ValueOf(Map<string, string> given) => given.FindOr(Value.Name, "") is { Length: <= TxScript.MaxValueLength } value
        ? value
        : throw new FormatException($"A value has at most {TxScript.MaxValueLength} characters.");

    private static TxLevel LevelOf(Map<string, string> given) => TxLevels.Parse(given.FindOr(Level.Name, TxLevel.Serializable.Name()));

    private static int NumberOf(Map<string, string> given, OperationParameter parameter, string otherwise) =>
        TxScript.Number(parameter.Name, given.FindOr(parameter.Name, otherwise), parameter.Range!.Value.Least, parameter.Range.Value.Most);
}
