using ActorLab.Core;

namespace ActorLab.Tests.Isolation;

/// <summary>
/// Levels by their operational meaning, without any graph: tries every order of commits and every snapshot, and executes the
/// transactions. One of unknown outcome may be left out.
/// </summary>
internal sealed class BruteForce(History history, IsolationLevel level)
{
    private readonly List<HistoryOperation> _candidates = [.. history.Operations.Where(one => one.Outcome != Outcome.Failed)];
    private readonly List<HistoryOperation> _committed = [];
    private readonly List<Map<string, Seq<string>>> _states = [default];

    public bool Allows()
    {
        var waiting = _candidates.FindAll(one => !_committed.Contains(one));
        if (waiting.TrueForAll(one => one.Outcome == Outcome.Unknown))
        {
            return true;
        }

        foreach (var next in waiting.Where(one => !waiting.Exists(other => MustPrecede(other, one)) && CanCommit(one)))
        {
            _committed.Add(next);
            _states.Add(StepsOf(next).Aggregate(_states[^1], Apply));
            if (Allows())
            {
                return true;
            }

            _committed.RemoveAt(_committed.Count - 1);
            _states.RemoveAt(_states.Count - 1);
        }

        return false;
    }

    public static Map<string, Seq<string>> Apply(Map<string, Seq<string>> state, TxnStep step) => step.Kind switch
    {
        TxnStepKind.Write => state.Set(step.Key, [step.Value!]),
        TxnStepKind.Append => state.Set(step.Key, state.Find(step.Key).Add(step.Value!)),
        _ => state,
    };

    private bool CanCommit(HistoryOperation txn)
    {
        var steps = StepsOf(txn);
        var reads = Enumerable.Range(0, steps.Count).Where(i => steps[i].Kind == TxnStepKind.Read && txn.Outcome == Outcome.Ok).ToList();
        if (level == IsolationLevel.ReadCommitted)
        {
            // Each read may see any committed state, or the latest with some of the transaction's own earlier writes.
            return reads.TrueForAll(i => _states.Concat(Enumerable.Range(0, i + 1).Select(own => After(_states[^1], own))).Any(state => Sees(i, state)));
        }

        var oldest = 1 + _committed.FindLastIndex(other =>
            level.Implies(IsolationLevel.Serializable) || MustPrecede(other, txn) || KeysWritten(other).Intersect(KeysWritten(txn)).Any());
        return _states.Skip(oldest).Any(snapshot => reads.TrueForAll(i => Sees(i, After(snapshot, i))));

        Map<string, Seq<string>> After(Map<string, Seq<string>> state, int count) => steps.Take(count).Aggregate(state, Apply);

        bool Sees(int i, Map<string, Seq<string>> state) => state.Find(steps[i].Key) == (steps[i].Value is { } value ? [value] : steps[i].Elements);
    }

    private bool MustPrecede(HistoryOperation one, HistoryOperation other) => one.Outcome == Outcome.Ok && one.CompletedAt < other.InvokedAt
        && (level.Order == TxnOrder.RealTime || (level.Order == TxnOrder.Session && one.Client == other.Client));

    private static Seq<TxnStep> StepsOf(HistoryOperation txn) => ((Txn)(txn.Reply ?? txn.Command)).Steps;

    private static IEnumerable<string> KeysWritten(HistoryOperation txn) => StepsOf(txn).Where(step => step.Kind != TxnStepKind.Read).Select(step => step.Key);
}
