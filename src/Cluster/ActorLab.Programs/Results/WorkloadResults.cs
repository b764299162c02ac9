using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>What <c>results.edn</c> has under <c>:workload</c>. It is read off the verdict, not checked again.</summary>
internal static class WorkloadResults
{
    /// <summary>The results are printed, and a list of every stale element would bury the rest. The counts are complete.</summary>
    private const int MaxListed = 32;

    private static readonly object[] Quantiles = [0, 0.5, 0.95, 0.99, 1];

    public static EdnMap Of(ProgramWorkload workload, RunFinding? finding, JepsenHistory history)
    {
        if (finding?.Evidence?.Verdict is not { } verdict)
        {
            return [];
        }

        var results = workload switch
        {
            SetWorkload => OfSet(verdict),
            CounterWorkload => OfCounter(verdict, history),
            UniqueIdsWorkload => OfIds(history.Operations),
            KafkaWorkload => KafkaResults.Of(verdict, history),
            TxnWorkload => OfTransactions(verdict),
            LinKvWorkload => OfRegisters(verdict, history.Operations),
            _ => new() { ["errors"] = verdict.Kind == VerdictKind.Violated ? new[] { verdict.Sentence } : null },
        };
        _ = verdict.Kind != VerdictKind.Holds && results.TryAdd("explanation", verdict.Sentence);
        return results;
    }

    /// <summary>In whole milliseconds; null if no element is stable.</summary>
    public static long? StableLatency(HistoryVerdict? verdict, double quantile) =>
        verdict?.Cases.Where(one => one.Kind == "stable").Select(one => one.Amount / 1_000).Order().ToList() is { Count: > 0 } sorted
            ? sorted[Math.Min((int)(sorted.Count * quantile), sorted.Count - 1)]
            : null;

    private static EdnMap MapOf<T>(IEnumerable<T> items, Func<T, object> keyOf, Func<T, object?> valueOf)
    {
        var map = new EdnMap();
        foreach (var item in items)
        {
            map[keyOf(item)] = valueOf(item);
        }

        return map;
    }

    private static EdnMap OfSet(HistoryVerdict verdict)
    {
        var cases = verdict.Cases.ToLookup(one => one.Kind);
        var stale = cases["stable"].Where(one => one.Amount >= 1_000).ToList();
        var results = new EdnMap
        {
            ["attempt-count"] = (long)verdict.Figures.GetValueOrDefault("attempted"),
            ["stable-count"] = cases["stable"].Count(),
            ["lost-count"] = cases["lost"].Count(),
            ["lost"] = Elements(cases["lost"]),
            ["never-read-count"] = cases["never-read"].Count(),
            ["never-read"] = Elements(cases["never-read"]),
            ["stale-count"] = stale.Count,
            ["stale"] = Elements(stale),
            ["worst-stale"] = stale.OrderByDescending(one => one.Amount).Take(8).Select(one => new EdnMap
            {
                ["element"] = one.Value,
                ["outcome"] = new Keyword("stable"),
                ["stable-latency"] = one.Amount / 1_000,
            }),
            ["duplicated-count"] = (long)verdict.Figures.GetValueOrDefault("doubled"),
        };
        _ = cases.Contains("stable") && results.TryAdd(
            "stable-latencies", MapOf(Quantiles, share => share, share => StableLatency(verdict, share as double? ?? (int)share)));
        return results;

        static IEnumerable<Edn> Elements(IEnumerable<PlainCase> some) =>
            some.Select(one => one.Value).OrderBy(value => value.Integer()).Take(MaxListed);
    }

    private static EdnMap OfCounter(HistoryVerdict verdict, JepsenHistory history)
    {
        var errors = verdict.Cases.Where(one => one.Kind == "wrong").Select(one => history.CompletionOf((int)one.Amount)).ToList();
        return new()
        {
            ["errors"] = errors.Count > 0 ? errors.Take(MaxListed) : null,
            ["final-reads"] = history.Operations.Where(one => one is { Outcome: Outcome.Ok, Command: PlainCall { IsFinal: true } })
                .OrderBy(one => one.CompletedAt).Select(one => one.Reply),

            // Consecutive sums are all the same distance from their index.
            ["acceptable"] = verdict.Cases.Where(one => one.Kind == "acceptable").Select(one => one.Amount).Index()
                .GroupBy(one => one.Item - one.Index, one => one.Item).Select(range => new[] { range.First(), range.Last() }),
        };
    }

    private static EdnMap OfIds(Seq<HistoryOperation> operations)
    {
        var ids = operations.Where(one => one.Outcome == Outcome.Ok).Select(one => (Edn)one.Reply!).ToList();
        var doubled = ids.GroupBy(id => id.Id()).Where(same => same.Count() > 1).ToList();
        var order = Comparer<Edn>.Create((one, other) => (one, other) is (Edn.Whole left, Edn.Whole right)
            ? left.Value.CompareTo(right.Value)
            : string.CompareOrdinal(one.Text, other.Text));
        return new()
        {
            ["attempted-count"] = operations.Count,
            ["acknowledged-count"] = ids.Count,
            ["duplicated-count"] = doubled.Count,
            ["duplicated"] = MapOf(doubled.Take(MaxListed), same => same.First(), same => same.Count()),
            ["range"] = new[] { ids.Min(order), ids.Max(order) },
        };
    }

    private static EdnMap OfTransactions(HistoryVerdict verdict) => verdict.Cases.IsEmpty ? [] : new()
    {
        ["anomaly-types"] = verdict.Cases.Select(one => new Keyword(one.Kind)).Distinct(),
        ["anomalies"] = MapOf(verdict.Cases, one => one.Kind, one => new[] { one.Value }),
    };

    /// <summary>The search ends at the first key that is broken.</summary>
    private static EdnMap OfRegisters(HistoryVerdict verdict, Seq<HistoryOperation> operations) => new()
    {
        ["failures"] = verdict.Proof.TakeLast(1).Select(i => new Edn.Atom(((ObjectCommand)operations[i].Command).Key, IsBare: true)),
    };
}
