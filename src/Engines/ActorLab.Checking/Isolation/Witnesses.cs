using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Finds the reads that prove the order of two versions, where the two steps of a dependency do not show it themselves. It runs only for
/// the cycles that are reported.
/// </summary>
internal sealed class Witnesses(TxnHistory history, IsolationOptions options)
{
    private readonly Dictionary<string, LongestRead?> _longest = new(StringComparer.Ordinal);

    public Anomaly AddTo(Anomaly anomaly)
    {
        FindLongestReads(anomaly.Cycles.SelectMany(cycle => cycle).Where(edge => edge.Kind == DependencyKind.WriteWrite).Select(edge => edge.Later!.Key));
        var cycles = anomaly.Cycles.Select(cycle => cycle.Select(edge => edge with { Witness = edge.IsInferred ? null : WitnessOf(edge) }).ToSeq()).ToSeq();
        var readers = cycles.SelectMany(cycle => cycle).Select(edge => edge.Witness?.Transaction).OfType<int>();
        return anomaly with { Cycles = cycles, Transactions = [.. anomaly.Transactions.Union(readers).Order()] };
    }

    private Citation? WitnessOf(Dependency edge) => edge switch
    {
        { Kind: DependencyKind.WriteWrite, Earlier: { Kind: TxnStepKind.Append } earlier, Later: { } later } => _longest[later.Key]?.Showing(earlier, later),

        // A write follows the version that its own transaction read. Every write follows the initial one, which needs no proof.
        { Kind: DependencyKind.ReadWrite, Earlier: { } read, Later.Kind: TxnStepKind.Write } when read.Value != options.Initial(read.Key) =>
            ReadsOf(edge.To).Where(own => own.Key == read.Key && own.Value == read.Value).Select(own => new Citation(edge.To, own, [])).FirstOrDefault(),
        _ => edge.Witness,
    };

    /// <summary>The first of the longest reads of a list is the one that gave the order of its versions.</summary>
    private void FindLongestReads(IEnumerable<string> keys)
    {
        var wanted = keys.Where(key => _longest.TryAdd(key, null)).ToHashSet(StringComparer.Ordinal);
        foreach (var (place, step) in wanted.Count > 0 ? history.PeekAll() : [])
        {
            if (!step.Elements.IsEmpty && wanted.Contains(step.Key) && step.Elements.Count > (_longest[step.Key]?.Length ?? 0))
            {
                _longest[step.Key] = new LongestRead(place.Txn, history.Cite(place).Step);
            }
        }
    }

    private IEnumerable<TxnStep> ReadsOf(int txn) =>
        history.OutcomeOf(txn) == Outcome.Ok ? history.StepsOf(txn).Where(step => step.Kind == TxnStepKind.Read) : [];

    private sealed class LongestRead(int txn, TxnStep read)
    {
        public int Length => read.Elements.Count;

        private ILookup<string, int> Positions => field ??= read.Elements.Index().ToLookup(element => element.Item, element => element.Index);

        /// <summary>Null unless it has the earlier append. It may lack the later one, which proves the order too.</summary>
        public Citation? Showing(TxnStep earlier, TxnStep later) => Positions.Contains(earlier.Value!)
            ? new Citation(txn, read, [Positions[earlier.Value!].First(), .. Positions[later.Value!].Take(1)])
            : null;
    }
}
