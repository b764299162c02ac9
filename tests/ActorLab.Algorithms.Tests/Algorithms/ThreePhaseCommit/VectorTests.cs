using System.Text.Json;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.ThreePhase;

/// <summary>See tests/vectors/three_phase_commit.</summary>
public sealed class VectorTests
{
    [Fact]
    public void The_survivors_decide_by_Skeens_rule() => Assert.All(Cases("termination"), one => Assert.Equal(
        one.GetProperty("expect").GetProperty("skeen").GetString(), Assert.Single(Terminate(one, [Bank.Nodes.Remove(Bank.Nodes[0])]))));

    [Fact]
    public void Each_side_of_a_partition_decides_for_itself() => Assert.All(Cases("partition"), one => Assert.Equal(
        one.GetProperty("expect").GetProperty("decisions").EnumerateArray().Select(decision => decision.GetString()!),
        Terminate(one, [.. one.GetProperty("groups").EnumerateArray().Select(group => group.EnumerateArray().Select(i => Bank.Nodes[i.GetInt32()]).ToSet())])));

    /// <summary>Over every world without failures, once with enough money and once without.</summary>
    [Fact]
    public void The_concurrency_sets_are_Skeens()
    {
        var seen = new HashSet<(string Role, char Own, char Other)>();
        var collect = new Property.Always("Collect", "Notes which states occur together.", world =>
        {
            var states = world.All<SiteState>().Select(site => site.State.Disk.StateOf(Bank.First)).Index().ToList();
            seen.UnionWith(states.SelectMany(
                own => states.Where(other => other != own), (own, other) => (own.Index == 0 ? "coordinator" : "participant", own.Item, other.Item)));
            return true;
        });
        foreach (var funds in Seq.Of(0, 100))
        {
            var scenario = ThreePhaseScenario.Family.With(("sites", 4), ("crashes", 0), ("funds", funds));
            Assert.True(ModelChecker.Check(scenario with { Properties = [collect] }, new CheckOptions { Threads = 1 }).Passed);
        }

        Assert.All(Cases("states").Where(one => one.GetProperty("phases").GetInt32() == 3), one => Assert.Equal(
            one.GetProperty("concurrent").EnumerateArray().Select(Letter),
            seen.Where(pair => pair.Role == one.GetProperty("role").GetString() && pair.Own == Letter(one.GetProperty("state"))).Select(pair => pair.Other).Order()));
    }

    private static IEnumerable<string> Terminate(JsonElement one, Seq<Set<NodeId>> groups)
    {
        var bank = new Bank(groups);
        foreach (var site in one.GetProperty("states").EnumerateObject())
        {
            bank.Bring(Bank.Nodes[site.Name[0] - '0'], Letter(site.Value));
        }

        return bank.Terminate();
    }

    private static char Letter(JsonElement state) => state.GetString()![0];

    private static List<JsonElement> Cases(string file) =>
        [.. JsonDocument.Parse(File.ReadAllText($"vectors/three_phase_commit/{file}.json")).RootElement.GetProperty("cases").EnumerateArray()];
}
