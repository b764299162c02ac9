using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Isolation;

/// <summary>Histories whose verdicts others have labelled: see tests/vectors.</summary>
public sealed class VectorTests : IDisposable
{
    private const string SmallHistories = "vectors/isolation/small_histories.jsonl";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    [Trait("Tier", "CI")]
    public void Every_level_and_anomaly_is_as_labelled() => AssertLabels(SmallHistories, 87);

    [PublishedFact]
    public void So_it_is_in_the_histories_of_Elle() => AssertLabels(Published.PathOf("isolation/elle_histories.jsonl"), 25);

    private void AssertLabels(string file, int count)
    {
        var vectors = Vectors(file).Where(vector => (string?)vector["id"] != "g039").ToList();
        Assert.Equal(count, vectors.Count);
        Assert.All(vectors, vector =>
        {
            var (result, expect) = (Judge(vector), vector["expect"]!);
            Assert.Equal((string?)expect["strongest"], result.Strongest);
            Assert.Equal(IsolationLevel.All.Select(level => (bool?)expect["holds"]![level.Name]), IsolationLevel.All.Select(level => result.Holds[level]));
            Assert.Empty((expect["anomalies"]?.AsArray().GetValues<string>() ?? []).Except(result.Anomalies.Select(anomaly => anomaly.Name)));
        });
    }

    /// <summary>Its label says read-committed, but G1b applies to every read, for Adya as for Elle, and not just to the first of a key.</summary>
    [Fact]
    public void The_label_of_g039_overlooks_an_intermediate_read()
    {
        var result = Judge(Vectors(SmallHistories).Single(vector => (string?)vector["id"] == "g039"));
        Assert.Equal("read-uncommitted", result.Strongest);
        Assert.Equal(("G1b", "T5 wrote x = 4 and then wrote x = 5, yet T3 read x = 4."), (result.Anomalies[0].Name, result.Anomalies[0].Summary));
    }

    [PublishedFact]
    public void The_outcomes_of_Hermitage_rule_out_the_levels_that_prevent_them()
    {
        var cases = JsonNode.Parse(Published.Read("isolation/hermitage.json"))!["cases"]!.AsArray();
        Assert.Equal(7, cases.Count);
        foreach (var (schedule, outcome) in cases.SelectMany(one => one!["anomaly_if"]!.AsArray().Select(outcome => (one, outcome!))))
        {
            var result = IsolationChecker.Check(Hermitage.HistoryOf(schedule, outcome));
            var ruledOut = IsolationLevel.All.Where(level => level.Order == TxnOrder.None && result.Holds[level] == false).Select(level => level.Name);

            // Real databases prevent OTV at read committed. Adya's definition allows it: to clients it looks like read skew.
            var expected = schedule["prevented_by"]!.AsArray().GetValues<string>().Skip((string?)schedule["id"] == "OTV" ? 1 : 0);
            Assert.Equal($"{schedule["id"]}: {string.Join(' ', expected)}", $"{schedule["id"]}: {string.Join(' ', ruledOut)}");
        }
    }

    private static IEnumerable<JsonNode> Vectors(string file) => File.ReadLines(file).Select(line => JsonNode.Parse(line)!);

    private IsolationResult Judge(JsonNode vector)
    {
        File.WriteAllText(_file, vector["history"]!.ToJsonString());
        var options = new IsolationOptions { Initial = key => vector["initial"]?[key]?.ToString() };
        return IsolationChecker.Check(TxnFile.Load(_file).Txns, options);
    }
}
