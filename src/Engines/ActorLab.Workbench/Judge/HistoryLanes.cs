using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Where the bars of a history stand on its page.</summary>
internal sealed class HistoryLanes
{
    private const int Left = 10;
    private const int Step = 26;

    private readonly Dictionary<long, int> _columns;

    /// <param name="operations">Those of the history.</param>
    /// <param name="shown">The indexes of those that are drawn.</param>
    /// <param name="widthOf">How wide a bar has to be for its words.</param>
    public HistoryLanes(Seq<HistoryOperation> operations, IReadOnlyList<int> shown, Func<int, int> widthOf)
    {
        Lanes = LanesOf(operations, shown);
        (_columns, Width) = ColumnsOf(operations, shown, widthOf);
    }

    /// <summary>A lane for each client, and more for one whose operations overlap; these have no name.</summary>
    public IReadOnlyList<(string Name, List<int> Operations)> Lanes { get; }

    public int Width { get; }

    /// <summary>Where an operation begins and ends. One of unknown outcome is open to the end.</summary>
    public (int From, int To) BarOf(HistoryOperation operation) => (
        _columns[operation.InvokedAt], operation.Outcome == Outcome.Unknown ? Width - 6 : _columns[operation.CompletedAt!.Value]);

    /// <summary>What matters is which event came first: each gets as much room as the words of the bars that end there need.</summary>
    private static (Dictionary<long, int> Columns, int Width) ColumnsOf(
        Seq<HistoryOperation> operations, IReadOnlyList<int> shown, Func<int, int> widthOf)
    {
        var columns = new Dictionary<long, int>();
        var ends = shown.Where(i => operations[i].Outcome != Outcome.Unknown)
            .ToLookup(i => operations[i].CompletedAt!.Value);
        var x = Left;
        foreach (var time in shown.SelectMany(i => Ends(operations[i])).Distinct().Order())
        {
            foreach (var i in ends[time].Where(i => columns.ContainsKey(operations[i].InvokedAt)))
            {
                x = Math.Max(x, columns[operations[i].InvokedAt] + widthOf(i));
            }

            columns[time] = x;
            x += Step;
        }

        var open = shown.Where(i => operations[i].Outcome == Outcome.Unknown)
            .Select(i => columns[operations[i].InvokedAt] + widthOf(i)).DefaultIfEmpty(0).Max();
        return (columns, Math.Max(x, open) + 14);
    }

    private static IEnumerable<long> Ends(HistoryOperation operation) => operation.Outcome == Outcome.Unknown
        ? [operation.InvokedAt]
        : [operation.InvokedAt, operation.CompletedAt!.Value];

    private static List<(string Name, List<int> Operations)> LanesOf(Seq<HistoryOperation> operations, IReadOnlyList<int> shown) =>
        [.. shown.GroupBy(i => operations[i].Client)
            .OrderBy(client => client.Key.ToString().Length).ThenBy(client => client.Key.ToString(), StringComparer.Ordinal)
            .SelectMany(client => Apart(operations, client).Select((own, i) => (i == 0 ? client.Key.ToString() : "", own)))];

    /// <summary>Operations of one client that overlap get a lane each.</summary>
    private static List<List<int>> Apart(Seq<HistoryOperation> operations, IEnumerable<int> own)
    {
        var lanes = new List<(long End, List<int> Operations)>();
        foreach (var i in own.OrderBy(i => operations[i].InvokedAt))
        {
            var operation = operations[i];
            var end = operation.Outcome == Outcome.Unknown ? long.MaxValue : operation.CompletedAt!.Value;
            var free = lanes.FindIndex(lane => lane.End < operation.InvokedAt);
            if (free < 0)
            {
                lanes.Add((end, [i]));
            }
            else
            {
                lanes[free].Operations.Add(i);
                lanes[free] = (end, lanes[free].Operations);
            }
        }

        return [.. lanes.Select(lane => lane.Operations)];
    }
}
