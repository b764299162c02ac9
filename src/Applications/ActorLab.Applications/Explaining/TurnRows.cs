using ActorLab.Agent;
using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Puts a whole turn of an actor into one line: what it gets, what it does, and which of its messages came to nothing.</summary>
internal sealed class TurnRows(CauseGraph graph)
{
    private const int MaxLetters = 100, MaxClauses = 5, MaxChanges = 2;

    public static string Shortened(string text) => Secrets.Shorten(text, MaxLetters);

    /// <summary>A secret may be known only by the name of its field, which a sentence may put further away.</summary>
    public static string ValueOf(string field, string value) => HasSecret($"{field} = {value}") ? Secrets.Masked : Shortened(value);

    /// <summary>A label has the values of a message without their names, so one with a secret is only named.</summary>
    public static string LabelOf(Hop hop) => HasSecret(hop.Message.Text) ? hop.Message.Type : hop.Message.Label;

    /// <summary>The line of the turn in which an item happens.</summary>
    /// <param name="rank">Of the line.</param>
    /// <param name="item">Any item of the turn.</param>
    /// <param name="remark">Stands at the end, in the place of what became of the turn's messages.</param>
    public Clue ClueOf(ClueRank rank, TraceItem item, string? remark = null)
    {
        var turn = graph.TurnOf(item);
        var items = ToldItemsOf(turn);
        var clauses = items.Take(MaxClauses).Select(ClauseOf).Concat(ChangesOf(turn)).ToList();
        var last = clauses.Count > 1 ? $", and {clauses[^1]}" : clauses[^1];
        var end = (remark ?? FirstMishapOf(turn)) is { } clause ? $"; {clause}" : "";
        var text = $"{TraceRows.SubjectOf(turn)} on {turn.Node} {string.Join(", ", clauses.SkipLast(1))}{last}{end}";
        return new Clue(rank, new StoryRow(turn.At, text) { Sources = [.. items.SelectMany(SourcesOf)], IsMishap = HasMishap(turn) }, turn);
    }

    /// <summary>The line of the first turn that is like that of an item, with the number of the others.</summary>
    /// <param name="rank">Of the line.</param>
    /// <param name="item">Any item of a turn.</param>
    /// <param name="among">The items whose turns may be folded.</param>
    public Clue FoldedClueOf(ClueRank rank, TraceItem item, IEnumerable<TraceItem> among)
    {
        var shape = ShapeOf(graph.TurnOf(item));
        var alike = among.Append(item).Select(graph.TurnOf).Distinct().Where(turn => ShapeOf(turn) == shape).ToList();
        var clue = ClueOf(rank, alike[0]);
        var others = alike switch
        {
            [_] => "",
            [_, var second] => $"; and again at {StoryRow.TimeOf(second.At)}",
            _ => $"; {alike.Count - 1:N0} more like it until {StoryRow.TimeOf(alike[^1].At)}",
        };
        if (alike.DistinctBy(FirstMishapOf).Count() > 1)
        {
            others += alike.Count == 2 ? ", with another outcome" : ", not all with this outcome";
        }

        return clue with { Row = clue.Row with { Text = clue.Row.Text + others }, Repetitions = alike[1..] };
    }

    public bool HasMishap(TraceItem turn) => graph.ItemsOf(turn).Any(item => MishapOf(item) is not null || TraceRows.HasFailed(item));

    /// <summary>One item without its subject, and with its lines of code.</summary>
    public string ClauseOf(TraceItem item) => item.Taken?.Is(HopTraits.Timer) == true
        ? $"gets {LabelOf(item.Taken)}{StoryRow.TextOf(item.Sources)} from its timer{StoryRow.TextOf(TimerLineOf(item))}"
        : PredicateOf(item) + StoryRow.TextOf(item.Sources);

    /// <summary>The mistake may be in the handler of a timer's message, or where the timer was set.</summary>
    public IReadOnlyList<SourceLine> SourcesOf(TraceItem item) => [.. item.Sources, .. TimerLineOf(item)];

    private static bool HasSecret(string text) => Secrets.Hide(text) != text;

    private static string PredicateOf(TraceItem item) => item switch
    {
        { Act: { } act } => CallWords.Of(act),
        { Taken: { Journal.Outcome: JournalOutcome.Stored } hop } => $"hears that {Shortened(hop.Message.Text)} is stored",
        { Step: { Hop: { } hop } step } when HasSecret(hop.Message.Text) => Secrets.Shorten(HopWords.PredicateOf(step), 2 * MaxLetters),
        _ => Secrets.Shorten(HopWords.BriefPredicateOf(item.Step!), 2 * MaxLetters),
    };

    private SourceLine[] TimerLineOf(TraceItem item) =>
        item.Taken is { } hop && graph.Trace.Fates.TimerLineOf(hop) is var (file, line) ? [new SourceLine(file, line)] : [];

    /// <summary>That the journal has answered goes without saying.</summary>
    private List<TraceItem> ToldItemsOf(TraceItem turn) =>
        [.. graph.ItemsOf(turn).Where(item => item == turn || (item.Taken is null && TraceRows.HasRow(item)))];

    /// <summary>An event says more than the fields that it changes.</summary>
    private IEnumerable<string> ChangesOf(TraceItem turn) => turn.Taken is { Journal: null } hop
        ? graph.Lives.ChangesBy(hop).Take(MaxChanges).Select(change => $"sets {change.Field} to {ValueOf(change.Field, change.Value)}")
        : [];

    private string? FirstMishapOf(TraceItem turn) => ToldItemsOf(turn).Select(MishapOf).FirstOrDefault(clause => clause is not null);

    private string? MishapOf(TraceItem item) => item.Sent is { } hop ? graph.Trace.Fates.MishapOf(hop) : null;

    /// <summary>Turns that send other contents are no repetition, even if their messages have the same types.</summary>
    private string ShapeOf(TraceItem turn) => $"{turn.Actor} {turn.Step?.What} "
        + string.Join(' ', ToldItemsOf(turn).Select(item => $"{RunEffects.KeyOf(item)} {item.Act?.Source} {item.Sent?.Message.Text}"));
}
