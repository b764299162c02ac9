using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>The part of <see cref="WorkloadResults"/> for <c>kafka</c>.</summary>
internal static class KafkaResults
{
    public static EdnMap Of(HistoryVerdict verdict, JepsenHistory history)
    {
        var kinds = verdict.Cases.GroupBy(one => one.Kind).OrderBy(kind => kind.Key, StringComparer.Ordinal).ToList();
        var names = kinds.ConvertAll(kind => new Keyword(kind.Key));
        var results = new EdnMap { ["error-types"] = names, ["bad-error-types"] = names, ["worst-realtime-lag"] = WorstLag(history) };
        foreach (var kind in kinds)
        {
            results[kind.Key] = new EdnMap { ["count"] = kind.Count(), ["keys"] = kind.Select(one => one.Value).Distinct().Take(8) };
        }

        return results;
    }

    /// <summary>
    /// The longest that a message had been acknowledged when a poll of its key began and stopped short of it, in seconds.
    /// </summary>
    private static EdnMap? WorstLag(JepsenHistory history)
    {
        var (sends, positions) = (Sends(history.Operations), new Dictionary<Address, Dictionary<string, long>>());
        (long Lag, int Place, string Key)? worst = null;
        foreach (var (place, operation) in history.Operations.Index().Where(one => one.Item.Outcome == Outcome.Ok))
        {
            if (operation.Command is PlainCall { F: "assign", Value: Edn.Vector keys } assign)
            {
                var before = assign.IsFinal ? null : positions.GetValueOrDefault(operation.Client);
                positions[operation.Client] =
                    keys.Items.ToDictionary(key => key.Text!, key => before?.GetValueOrDefault(key.Text!, -1) ?? -1);
            }
            else if (operation.Reply is Edn.Vector { Items: [Edn.Vector { Items: [_, Edn.Map logs] }] }
                && positions.TryGetValue(operation.Client, out var polled))
            {
                foreach (var (key, pairs) in logs.Fields)
                {
                    polled[key] = ((Edn.Vector)pairs).Items.Select(OffsetOf).Append(polled.GetValueOrDefault(key, -1)).Max();
                }

                foreach (var (key, offset) in polled)
                {
                    var log = sends.GetValueOrDefault(key, []);
                    var next = ~Array.BinarySearch(log, (offset, long.MaxValue));
                    var lag = next < log.Length ? Math.Max(0, operation.InvokedAt - log[next].At) : 0;
                    worst = worst?.Lag >= lag ? worst : (lag, place, key);
                }
            }
        }

        return worst is not var (longest, at, name) ? null : new()
        {
            ["time"] = history.Operations[at].InvokedAt / 1e6,
            ["process"] = history.ProcessOf(at),
            ["key"] = name,
            ["lag"] = longest / 1e6,
        };
    }

    private static long OffsetOf(Edn pair) => ((Edn.Vector)pair).Items[0].Integer()!.Value;

    private static Dictionary<string, (long Offset, long At)[]> Sends(Seq<HistoryOperation> operations) => operations
        .Where(one => one is { Outcome: Outcome.Ok, Command: PlainCall { F: "send" } })
        .Select(one => (Step: ((Edn.Vector)((Edn.Vector)one.Reply!).Items[0]).Items, At: one.CompletedAt!.Value))
        .GroupBy(send => send.Step[1].Text!, send => (OffsetOf(send.Step[2]), send.At))
        .ToDictionary(log => log.Key, log => log.Order().ToArray());
}
