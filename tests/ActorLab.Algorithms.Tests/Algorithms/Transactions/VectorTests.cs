using System.Text.Json.Nodes;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Tests.Transactions;

/// <summary>The schedules of tests/vectors/mvcc. Their keys x, y and z are put in three different ranges.</summary>
public sealed class VectorTests
{
    private static readonly JsonArray Cases =
        JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "mvcc", "schedules.json")))!["cases"]!.AsArray();

    [Fact]
    public void Snapshot_isolation_gives_exactly_the_listed_commits_reads_and_rows()
    {
        Assert.Equal(57, Cases.Count);
        Assert.All(Cases, schedule =>
        {
            var expected = schedule!["outcome"]!["snapshot-isolation"]!;
            var (committed, reads, final) = Play(schedule, TxLevel.SnapshotIsolation);
            Assert.Equal(expected["committed"]!.AsArray().GetValues<int>(), committed);
            Assert.Equal(expected["reads"]!.AsObject().ToMap(read => read.Key, read => Rows(read.Value!)), reads);
            Assert.Equal(Rows(expected["final"]!), final);
        });
    }

    [Fact]
    public void Serializable_aborts_where_it_must_and_never_without_a_pivot() => Assert.All(Cases, schedule =>
    {
        var keepsAll = Play(schedule!, TxLevel.SnapshotIsolation).Committed.IsSubsetOf(Play(schedule!, TxLevel.Serializable).Committed);
        Assert.True((bool)schedule!["ssi"]![keepsAll ? "si_result_is_serializable" : "pivot"]!);
    });

    private static (Set<int> Committed, Map<string, string> Reads, string Final) Play(JsonNode schedule, TxLevel level)
    {
        var (store, last, reads) = (new ScriptedStore(), new Dictionary<int, ScriptedStore.Answer>(), Map<string, string>.Empty);
        store.Run(string.Join(';', schedule["initial"]!.AsObject().Select(row => $"write {Key(row.Key)} {row.Value}")));
        var left = schedule["steps"]!.AsArray().Select((step, i) => (Number: $"{i}", Txn: (int)step!["t"]!, Step: step)).ToList();
        while (left.FindIndex(step => last.GetValueOrDefault(step.Txn)?.Waits != true) is var next and >= 0)
        {
            var (number, txn, step) = left[next];
            var (session, node, op) = ($"t{txn}", 1 + (txn % 3), $"{step["op"]}");
            left.RemoveAt(next);
            if (!last.ContainsKey(txn))
            {
                store.Begin(session, level, node);
            }

            var keys = step["where"]?["keys"]?.AsArray().GetValues<string>().Order() ?? (IEnumerable<string>)[$"{step["where"]?["key"]}"];
            var answers = keys.Select(key => last[txn] = store.Do(session, $"{op} {Key(key)} {step["set"]}".Trim(), node)).ToList();
            reads = op == "read" && last[txn].Reply is not null ? reads.Set(number, string.Join(", ", answers.Select(answer => answer.Text))) : reads;
        }

        Assert.Empty(left);
        return (last.Where(txn => txn.Value.Text == "committed").Select(txn => txn.Key).ToSet(), reads, store.Run("scan").Text);
    }

    private static string Key(string key) => key.Replace('x', 'a').Replace('y', 'k');

    private static string Rows(JsonNode rows) => string.Join(", ", rows.AsObject().Select(row => $"{Key(row.Key)} = {row.Value}").Order(StringComparer.Ordinal));
}
