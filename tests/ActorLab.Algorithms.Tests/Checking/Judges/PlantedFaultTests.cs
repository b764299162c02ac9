using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Judges;

/// <summary>Histories of correct objects hold, and one wrong answer in them is found and blamed. A failure names its seed.</summary>
public sealed class PlantedFaultTests : IDisposable
{
    private const int Seeds = 40;
    private const int Operations = 300;

    private static readonly PlainOptions Strict = new() { Strict = true };

    private readonly string _file = Path.GetTempFileName();

    public static TheoryData<string> Judges() => [.. PlainJudges.All.Select(judge => judge.Name)];

    public void Dispose() => File.Delete(_file);

    [Theory]
    [MemberData(nameof(Judges))]
    [Trait("Tier", "CI")]
    public void A_correct_object_holds_also_strictly_and_from_a_file(string name)
    {
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var history = PlainGenerator.Of(name, seed, Operations);
            Assert.Equal(Operations, history.Operations.Count);
            Assert.Equal((seed, VerdictKind.Holds), (seed, PlainJudges.Named(name).Explain(history).Kind));
            Assert.Equal((seed, VerdictKind.Holds), (seed, JudgeTwice(name, history).Kind));
        }
    }

    [Theory]
    [MemberData(nameof(Judges))]
    public void Without_an_answer_nothing_is_decided(string name)
    {
        var history = PlainGenerator.Of(name, 1, Operations);
        foreach (var outcome in new[] { Outcome.Failed, Outcome.Unknown })
        {
            var verdict = PlainJudges.Named(name).Explain(
                new History([.. history.Operations.Select(one => one with { Outcome = outcome, Reply = null })]));
            Assert.Equal((VerdictKind.Undecided, 0), (verdict.Kind, verdict.Judged));
        }

        Assert.Equal(VerdictKind.Undecided, PlainJudges.Named(name).Explain(History.Empty).Kind);
    }

    [Theory]
    [InlineData("set", "lost")]
    [InlineData("set", "stale")]
    [InlineData("set", "never-added")]
    [InlineData("counter", "wrong")]
    [InlineData("bank", "wrong-total")]
    [InlineData("bank", "negative")]
    [InlineData("unique-ids", "doubled")]
    [InlineData("queue", "lost")]
    [InlineData("queue", "doubled")]
    [InlineData("queue", "reordered")]
    [InlineData("queue", "never-enqueued")]
    [InlineData("log", "skipped")]
    [InlineData("log", "reordered")]
    [InlineData("log", "overwritten")]
    [InlineData("echo", "wrong")]
    [InlineData("convergence", "disagree")]
    [Trait("Tier", "Weekly")]
    public void One_wrong_answer_is_found_and_is_part_of_a_short_proof(string name, string fault)
    {
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var (all, random) = (PlainGenerator.Of(name, seed, Operations).Operations, new Random(seed));
            var (place, reply) = Enumerable.Range(0, all.Count).Where(i => all[i].Outcome == Outcome.Ok)
                .Select(i => (Place: i, Reply: Plant($"{name} {fault}", all, all[i]))).Where(one => one.Reply is not null).MinBy(
                    _ => random.Next());
            var verdict = JudgeTwice(name, new History(all.SetItem(place, all[place] with { Reply = reply })));
            Assert.True(
                verdict is { Kind: VerdictKind.Violated, Proof.Count: <= 6 } && verdict.Figures[fault] > 0
                    && verdict.Proof.Contains(place)
                && verdict.At == all[verdict.Proof.Last].CompletedAt,
                $"Seed {seed}, operation {place}: {verdict}");
        }
    }

    /// <summary>A wrong reply for an operation; null if this fault cannot be planted there.</summary>
    private static object? Plant(string fault, Seq<HistoryOperation> all, HistoryOperation operation)
    {
        var before = all.Where(one => one is { Outcome: Outcome.Ok } && one.CompletedAt < operation.InvokedAt);
        var (call, polled) = ((PlainCall)operation.Command,
            operation.Reply is object[][] and [["poll", KeyValuePair<int, List<long[]>>[] and [var pair]]] ? pair : default);
        var acknowledged = before.Select(one => ((PlainCall)one.Command).Value).OfType<long>();
        return (fault, operation.Reply) switch
        {
            ("set lost" or "queue lost", long[] items) when call.IsFinal => Without(items),
            ("set stale", long[] items) when !call.IsFinal => Without(items),
            ("set never-added" or "queue never-enqueued", long[] items) => items.Append(-1).ToArray(),
            ("counter wrong", long sum) => sum + 1_000,
            ("bank wrong-total", int[] balances) => balances.Select((balance, i) => balance + (i == 0 ? 1 : 0)).ToArray(),
            ("bank negative", int[] balances) => balances.Select((balance, i) => balance + (i == 0 ? 200 : i == 1 ? -200 : 0)).ToArray(),
            ("unique-ids doubled", string) => before.LastOrDefault()?.Reply,
            ("queue doubled", long[] items) => items.Append(before.Select(one => one.Reply).OfType<long>().First()).ToArray(),
            ("queue reordered", long[] items) => Enumerable.Reverse(items).ToArray(),
            ("log skipped", _) when polled.Value is [var first, _, _, ..] records && all.Any(one => Acknowledges(one, records[1])) =>
                Poll([first, .. records[2..]]),
            ("log reordered", _) when polled.Value is [var first, var second, .. var rest] => Poll([.. rest, second, first]),
            ("log overwritten", _) when polled.Value is [var first, var second, .. var rest]
                && before.Any(one => Acknowledges(one, first)) =>
                Poll([[first[0], second[1]], second, .. rest]),
            ("echo wrong", string text) => text + "!",
            ("convergence disagree", long value) when call.IsFinal => value + 1,
            _ => null,
        };

        long[]? Without(long[] items) => items.Intersect(acknowledged).ToList() is [.., var known] ? [.. items.Except([known])] : null;

        object Poll(List<long[]> records) =>
            new[] { new object[] { "poll", new Dictionary<int, List<long[]>> { [polled.Key] = records } } };

        static bool Acknowledges(HistoryOperation send, long[] record) =>
            send.Reply is object[][] and [["send", _, var sent]] && sent == record;
    }

    /// <summary>Judges strictly, in memory and from a saved file, which must agree.</summary>
    private HistoryVerdict JudgeTwice(string name, History history)
    {
        var judge = PlainJudges.Named(name);
        var verdict = judge.Explain(history, Strict);
        HistoryFile.Save(_file, history);
        var again = judge.Explain(Histories.Load(_file, judge), Strict);
        Assert.Equal((verdict.Kind, verdict.Sentence, verdict.Judged, verdict.Proof),
            (again.Kind, again.Sentence, again.Judged, again.Proof));
        Assert.Equal(verdict.Figures, again.Figures);
        return verdict;
    }
}
