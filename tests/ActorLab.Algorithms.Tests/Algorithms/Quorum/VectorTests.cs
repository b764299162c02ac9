using System.Text.Json.Nodes;
using ActorLab.Algorithms.Quorum;

namespace ActorLab.Tests.Quorum;

/// <summary>The roles against tests/vectors/quorum.</summary>
public sealed class VectorTests
{
    [Fact]
    public void Quorums_meet_and_survive_as_counted() => Assert.All(Cases("overlap"), one =>
    {
        var (run, level, n) = (RunOf(one), LevelOf(one), (int)one["n"]!);
        run.Put("new", level, run.All[..level.Write]);
        Assert.Equal((bool)one["overlap"]!, run.AnyGet(level, run.All) == "new");
        Assert.Equal((int)one["reads_survive"]!, run.All.Last(lost => run.Get(level, run.All[lost..]) != "refused"));
        Assert.Equal((int)one["writes_survive"]!, run.All.Last(lost => run.Put("new", level, run.All[lost..]) == "answered"));
        Assert.Equal((bool)one["writes_overlap"]!, QuorumRun.Subsets(run.All, level.Write).All(second =>
        {
            var fresh = RunOf(one);
            fresh.Put("first", level, run.All[..level.Write]);
            fresh.Put("again", level, run.All[..level.Write]);
            fresh.Put("last", level, second);
            return fresh.Get(level with { Read = n }, run.All) == "last";
        }));
    });

    [Fact]
    public void Each_side_of_a_cut_answers_as_counted() => Assert.All(Cases("partition"), one =>
    {
        var (run, level, expect) = (RunOf(one), LevelOf(one), one["expect"]!);
        var (a, b) = (run.All[..(int)one["side_a"]!], run.All[(int)one["side_a"]!..]);
        var write = run.Put("new", level, a, stored: [.. a.Take(level.Write)]);
        Assert.Equal((string?)expect["write_on_a"], write);
        Assert.Equal(Read("read_on_a"), run.AnyGet(level, a));
        Assert.Equal(Read("read_on_b"), run.AnyGet(level, b));
        Assert.Equal(Read("read_after_heal"), run.AnyGet(level, run.All));
        Assert.Equal((bool)expect["both_sides_can_write"]!, write == "answered" && run.Put("other", level, b) == "answered");

        string Read(string name) => ((string)expect[name]!).Replace("answered", "old", StringComparison.Ordinal);
    });

    [Fact]
    public void Sloppy_quorums_answer_where_strict_ones_refuse() => Assert.All(Cases("sloppy"), one =>
    {
        var (run, level, expect) = (RunOf(one), LevelOf(one), one["expect"]!);
        int[] writers = [.. Nodes("side_a") ?? run.All.Except(Nodes("down_at_write")!)];
        Assert.Equal((string?)(expect["write_on_a"] ?? expect["write"]), run.Put("new", level, writers));
        if ((string?)(expect["read_on_b"] ?? expect["read"]) is { } read)
        {
            Assert.Equal(read, run.AnyGet(level, [.. run.All.Except(Nodes("side_a") ?? Nodes("down_at_read")!)]));
        }

        IEnumerable<int>? Nodes(string name) => one[name]?.AsArray().GetValues<int>();
    });

    internal static IEnumerable<JsonNode> Cases(string file) =>
        JsonNode.Parse(File.ReadAllText($"vectors/quorum/{file}.json"))!["cases"]!.AsArray().OfType<JsonNode>();

    private static QuorumRun RunOf(JsonNode one) => new((int)one["n"]!, (int?)one["helpers"] ?? 0);

    private static QuorumLevel LevelOf(JsonNode one) => new((int)one["r"]!, (int)one["w"]!, Sloppy: (bool?)one["sloppy"] ?? false);
}
