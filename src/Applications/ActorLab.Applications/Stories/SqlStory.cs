using System.Globalization;
using System.Text.RegularExpressions;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Picks the transactions that matter, and puts them into words: those that write, wait, fail or hold another up, and the reads that
/// first see something in a table that was written. So an application's polling stays out of the story.
/// </summary>
internal sealed partial class SqlStory
{
    public const string Lane = "database";

    /// <summary>Writes are told for this long after the storm, because that is when a retry or a projection catches up.</summary>
    private const long AfterMicros = 10_000_000;

    private const int MaxLetters = 130, MaxColumns = 4;
    private const string HiddenValue = $"'{Secrets.Masked}'";

    private readonly List<SqlTransaction> _told;

    /// <param name="all">In the order in which they began.</param>
    /// <param name="from">The start of the storm.</param>
    /// <param name="until">Its end.</param>
    public SqlStory(IEnumerable<SqlTransaction> all, long from, long until)
    {
        var during = all.Where(one => !(one.Statements[^1].EndedAt < from))
            .Where(one => one.Statements[0].SentAt - until <= (one.Statements.Exists(statement => statement.HasWritten) ? AfterMicros : 0))
            .ToList();
        var statements = during.SelectMany(one => one.Statements).ToList();
        var written = statements.Where(one => one.HasWritten).SelectMany(TablesOf).ToHashSet();
        var firstErrors = statements.Where(one => one.Error is not null).DistinctBy(one => (one.Text, one.Error)).ToHashSet();
        var firstReads = during.SelectMany(one => one.Statements, (one, statement) => (one.Node, Statement: statement))
            .Where(read => read.Statement.Rows.Count > 0 && written.Overlaps(TablesOf(read.Statement)))
            .DistinctBy(read => (read.Node, TextOf(read.Statement), ResultOf(read.Statement))).Select(read => read.Statement).ToHashSet();
        var matter = during.FindAll(one => one.Statements.Exists(statement => statement.HasWritten || statement.Blockers.Count > 0
            || firstErrors.Contains(statement) || firstReads.Contains(statement)));
        var blockers = matter.SelectMany(one => one.Statements).SelectMany(one => one.Blockers);
        _told = [.. matter.Union(blockers).OrderBy(one => one.Statements[0].EndedAt ?? one.Statements[0].SentAt)];
    }

    /// <summary>For each statement an arrow to the database, and a line of the story when it has ended.</summary>
    public IEnumerable<RunEvent> Events()
    {
        foreach (var transaction in _told)
        {
            var name = NameOf(transaction);
            var tables = transaction.Statements.SelectMany(TablesOf).ToList();
            foreach (var statement in transaction.Statements.Where(one => one.Tag != "BEGIN"))
            {
                var isLost = transaction.HasLostAnswer && statement == transaction.Statements[^1];
                var text = $"{name}: {TextOf(statement)}{ResultOf(statement)}{WaitOf(statement)}{(isLost ? "; the answer is lost" : "")}";
                var sent = new RunEvent(statement.SentAt, transaction.Node, TraceKind.Send, LabelOf(statement)) { Identity = statement };
                var ended = statement.EndedAt ?? statement.SentAt;
                yield return sent with { Peer = Lane };
                yield return sent with { At = ended, Where = Lane, Kind = TraceKind.Deliver, Peer = transaction.Node };
                yield return new RunEvent(ended, Lane, TraceKind.Note, text)
                {
                    IsOfService = true,
                    Sources = SourcesOf(statement),
                    Tables = tables,
                };
            }

            if (transaction.AbandonedAt is { } at)
            {
                yield return new(at, Lane, TraceKind.Note, $"{name} is rolled back: its connection has ended") { IsOfService = true };
            }
        }
    }

    /// <summary>The calls of an operation are told themselves, with their lines.</summary>
    private static IReadOnlyList<Seeded.SourceLine> SourcesOf(SqlStatement statement) =>
        statement.Call is { Operation: null } call ? call.Sources : [];

    private static IEnumerable<string> TablesOf(SqlStatement statement) =>
        Table().Matches(statement.Text.Replace("\"", "")).Select(match => match.Groups[1].Value.ToLowerInvariant());

    /// <summary>Such as <c>UPDATE stock</c>.</summary>
    private static string LabelOf(SqlStatement statement) =>
        $"{TextOf(statement).Split(' ')[0].ToUpperInvariant()} {TablesOf(statement).FirstOrDefault()}".TrimEnd();

    /// <summary>On one line, with its parameters in their places, and without long lists of columns.</summary>
    private static string TextOf(SqlStatement statement)
    {
        var text = IsAboutSecret(statement) ? Literal().Replace(statement.Text, HiddenValue) : Secrets.Hide(statement.Text);
        var line = Columns().Replace(Spaces().Replace(text.Replace("\"", ""), " ").Trim(), "…");
        return Secrets.Shorten(Parameter().Replace(line, ValueOf), MaxLetters);

        string ValueOf(Match parameter) => int.Parse(parameter.ValueSpan[1..], CultureInfo.InvariantCulture) is var number
            && number <= statement.Parameters.Count ? Shown(statement.Parameters[number - 1], statement) : parameter.Value;
    }

    /// <summary>Which value belongs to which column takes a parser to tell, so all texts of such a statement are masked.</summary>
    private static bool IsAboutSecret(SqlStatement statement) =>
        SecretSpellings.Mentions(string.Join(' ', statement.ColumnNames.Prepend(statement.Text)));

    private static string Shown(SqlValue value, SqlStatement statement) =>
        value.IsText && IsAboutSecret(statement) ? HiddenValue : $"{value}";

    private static string ResultOf(SqlStatement statement)
    {
        long? count = long.TryParse(statement.Tag.Split(' ')[^1], out var rows) ? rows : null;
        return statement switch
        {
            { Error: { } error } => $" -> error {Secrets.Shorten(error, MaxLetters)}",
            { EndedAt: null } => " -> no answer",
            { Rows: [{ Count: <= MaxColumns }, ..] } when count == statement.Rows.Count => " -> " + string.Join(
                ", ", statement.Rows.Select(row => $"({string.Join(", ", row.Select(value => Shown(value, statement)))})")),
            _ => count is null ? "" : $" -> {Counted.Of(rows, "row")}",
        };
    }

    [GeneratedRegex(@"\b(?:from|into|update|join|copy)\s+(?:\w+\.)?(\w+)", RegexOptions.IgnoreCase)]
    private static partial Regex Table();

    [GeneratedRegex(@"\b(?:[a-z_][\w.]*, ){4,}[a-z_][\w.]*", RegexOptions.IgnoreCase)]
    private static partial Regex Columns();

    [GeneratedRegex(@"\$[1-9][0-9]{0,4}")]
    private static partial Regex Parameter();

    [GeneratedRegex(@"'(\\'|''|[^'])*'?")]
    private static partial Regex Literal();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    private string NameOf(SqlTransaction transaction) => $"T{_told.IndexOf(transaction) + 1} of {transaction.Node}";

    private string WaitOf(SqlStatement statement)
    {
        var whom = string.Join(" and ", statement.Blockers.Distinct().Where(_told.Contains).Select(NameOf));
        var millis = (statement.EndedAt - statement.SentAt) / 1_000;
        return whom.Length == 0 ? "" : millis is null ? $", waiting for {whom}" : $", after waiting {millis:N0} ms for {whom}";
    }
}
