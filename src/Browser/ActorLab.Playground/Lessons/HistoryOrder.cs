using System.Globalization;
using System.Text.RegularExpressions;
using ActorLab.Checking;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>
/// Reads and writes of one number, which a reader puts in order by hand. Each gets the earliest instant that is left for it.
/// <see cref="LinearizabilityChecker"/> says whether the order can be completed.
/// </summary>
/// <param name="Operations">One for each person.</param>
/// <param name="Placed">The first ones of the order.</param>
public sealed partial record HistoryOrder(Seq<HistoryOrder.Operation> Operations, Seq<HistoryOrder.Operation> Placed)
{
    private const int MaxOperations = 8;

    /// <summary>So many instants fit into one unit of the history's time.</summary>
    private const int Ticks = 2 * MaxOperations;

    public bool IsComplete => Placed.Count == Operations.Count;

    /// <summary>Those that can come next, whatever that leaves for the others.</summary>
    public IEnumerable<Operation> Possible => Operations.Except(Placed).Where(operation => WhyNot(operation) is null);

    private static HistoryModel RegisterModel => HistoryModel.Textbook.First(model => model.Name == "register");

    private int Value => Placed.LastOrDefault(operation => operation.IsWrite)?.Value ?? 0;

    /// <exception cref="BadInput">One of them is not written like "Ann writes 1 0-6".</exception>
    public static HistoryOrder Parse(IEnumerable<string> texts)
    {
        Seq<Operation> all = [.. texts.Select(OperationIn)];
        return all.Count is > 0 and <= MaxOperations && all.DistinctBy(operation => operation.Who).Count() == all.Count
            ? new HistoryOrder(all, [])
            : throw new BadInput($"A history has 1 to {MaxOperations} operations, each of another person.");
    }

    /// <exception cref="CommandFailed">It cannot come next.</exception>
    public HistoryOrder With(string who)
    {
        var next = Operations.FirstOrDefault(operation => operation.Who == who)
            ?? throw new BadInput(Suggest.Unknown("person", who, Operations.Select(operation => operation.Who)));
        return WhyNot(next) is { } reason ? throw new CommandFailed(reason) : this with { Placed = Placed.Add(next) };
    }

    public bool CanBeCompleted()
    {
        var instants = Instants();
        var history = Operations.Select((operation, number) =>
        {
            var (from, to) = instants.TryGetValue(operation, out var instant)
                ? (instant, instant)
                : (Math.Max(Ticks * operation.From, instants.Values.DefaultIfEmpty().Max() + 1), (Ticks * operation.To) + Ticks - 1);
            var value = operation.Value == 0 ? null : $"{operation.Value}";
            ObjectCommand command = operation.IsWrite ? new ObjectCommand.Write(value) : new ObjectCommand.Read();
            var client = new Address(new NodeId($"n{number + 1}"), "client");
            return new HistoryOperation(client, 1, command, from, to, Outcome.Ok, operation.IsWrite ? null : new ObjectReply.Value(value));
        });
        var result = LinearizabilityChecker.Check(new History([.. history.OrderBy(one => one.InvokedAt)]), RegisterModel);
        return result.Verdict == VerdictKind.Holds;
    }

    /// <summary>An attempt that is meant to fail goes on for as long as anything can be placed.</summary>
    public GoalOutlook Ponder(LessonGoal goal) =>
        Possible.FirstOrDefault(next => goal.IsRetry || With(next.Who).CanBeCompleted()) is { } good
            ? new GoalOutlook($"model place {good.Who}")
            : new GoalOutlook(null, "The checker finds no order that begins like this.");

    public string Describe() => Placed.IsEmpty ? "x starts at 0."
        : $"{string.Join(", then ", Placed.Select(operation => $"{operation.Who} {operation.Deed}"))}."
            + (IsComplete ? " All are in order." : Possible.Any() ? "" : " Nothing can come next.");

    public Shot ToShot()
    {
        var instants = Instants();
        var bars = Operations.Select(operation =>
            new Spot(operation.Who, operation.Who, operation.From, BoxOf(operation)) { Until = operation.To });
        var lines = Placed.Select((operation, place) =>
            new Spot($"{place}", null, Math.Min(operation.To, DrawnAt(instants[operation])), $"{place + 1}. {operation.Who}"));
        var figure = new Timeline(
            "Operations", "Time runs to the right. A bar lasts from a request to its answer.",
            [.. Operations.Select(operation => operation.Who)], [.. bars, .. lines]);
        var scenario = new ScenarioFrame("history", new Dictionary<string, int>(), "", "", HasLeaders: false, [], null)
        {
            Figures = FigureJson.Of([figure]),
        };
        var frame = new Frame(0, [], [], []) { Scenarios = [scenario] };
        return new Shot("A history, and the checker of lab judge linearizable", frame, Describe());
    }

    /// <summary>Instants within one unit are drawn further apart than they are.</summary>
    private static double DrawnAt(long instant) => (instant / Ticks) + (instant % Ticks * 0.4);

    private static Operation OperationIn(string text)
    {
        var match = Written().Match(text);
        int NumberAt(int group) => int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture);
        return match.Success && NumberAt(4) < NumberAt(5)
            ? new Operation(match.Groups[1].Value, match.Groups[2].Value == "writes", NumberAt(3), NumberAt(4), NumberAt(5))
            : throw new BadInput($"\"{SafeText.Shorten(text, 40)}\" is not an operation such as Ann writes 1 0-6, or Bob reads 1 2-4.");
    }

    [GeneratedRegex("^([A-Za-z]{1,20}) (writes|reads) ([0-9]{1,2}) ([0-9]{1,2})-([0-9]{1,2})$")]
    private static partial Regex Written();

    private Box BoxOf(Operation operation) => new(operation.Deed, Box.InkOf(operation.Value), IsDashed: !Placed.Contains(operation));

    private string? WhyNot(Operation next)
    {
        if (Placed.Contains(next))
        {
            return $"{next.Who} is in the order already.";
        }

        if (Operations.Except(Placed).FirstOrDefault(other => other.To < next.From) is { } earlier)
        {
            return $"{earlier.Who} had an answer before {next.Who} began, so {earlier.Who} must come first.";
        }

        return next.IsWrite || next.Value == Value ? null : $"{next.Who} has read {next.Value}, but x is {Value} at this point.";
    }

    private Dictionary<Operation, long> Instants()
    {
        var instants = new Dictionary<Operation, long>();
        var last = 0L;
        foreach (var operation in Placed)
        {
            last = instants[operation] = Math.Max(last, Ticks * operation.From) + 1;
        }

        return instants;
    }

    public sealed record Operation(string Who, bool IsWrite, int Value, int From, int To)
    {
        public string Deed => $"{(IsWrite ? "writes" : "reads")} {Value}";
    }
}
