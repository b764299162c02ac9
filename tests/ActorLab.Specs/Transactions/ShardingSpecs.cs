using System.Text.RegularExpressions;

namespace ActorLab.Specs.Processes;

/// <summary>Claim: while ranges move under load, every acknowledged transaction is kept, and each is kept whole.</summary>
[Trait("Tier", "CI")]
public sealed class ShardingSpecs
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(120);

    private int _acknowledged;
    private int _unknown;

    [Fact]
    public async Task Ranges_survive_a_kill_a_rebalance_a_cut_and_the_end_of_the_cluster()
    {
        // The failure detector gets slack, so that a busy node is not downed. Dead ones are downed after that, which is the slow part.
        await using var lab = await LabProcess.Start("--nodes=3", "--run=tx", "--settings=akka.cluster.failure-detector.acceptable-heartbeat-pause=6s");
        await LoadUntilRangesAreOn(lab, "n1", "n2", "n3");

        await Do(lab, "link drop --scenario tx --message Request");
        Assert.Contains("did not answer in time", (await lab.Pbm("tx run scan --node n1 --timeout 3s")).Output, StringComparison.Ordinal);
        await Do(lab, "link clear");
        await Do(lab, "link delay 20ms --scenario tx");
        await Do(lab, "tx run scan --node n1");
        await Do(lab, "link clear");

        await Task.WhenAll(Increment(lab), Do(lab, "node kill n2"));
        await Do(lab, "node start n2");
        await LoadUntilRangesAreOn(lab, "n1", "n2", "n3");

        await Task.WhenAll(Increment(lab), Do(lab, "partition isolate n3"));
        await LoadUntilRangesAreOn(lab, "n1", "n2");
        await lab.Until(async () => (await lab.NodePids()).Count == 2, Limit, "the minority has shut itself down");

        await lab.Until(
            async () => (await Do(lab, "node list")).Contains("n3 was ended by the split-brain resolver: it lost contact with n1, n2, and its side had only 1 of 3", StringComparison.Ordinal),
            Limit, "the lab says why n3 ended");

        // Two nodes start while the last member cannot answer, and then that one dies.
        foreach (var line in (string[])["partition heal", "node pause n1", "node kill n2", "node start n2,n3"])
        {
            await Do(lab, line);
        }

        await lab.Pbm("node kill n1"); // on a slow machine the lab has ended it already
        var counts = Regex.Matches(await Do(lab, "tx run scan --node n2 --timeout 60s"), @" = (\d+)").Select(match => int.Parse(match.Groups[1].Value)).ToList();
        Assert.Equal([counts[0], counts[0], counts[0]], counts);
        Assert.InRange(counts[0], _acknowledged, _acknowledged + _unknown);
    }

    private Task LoadUntilRangesAreOn(LabProcess lab, params string[] nodes) => lab.Until(
        async () => await Increment(lab)
            && Regex.Matches(await Do(lab, "tx status"), @"^(n\d) +[a-z]-[a-z] ", RegexOptions.Multiline).Select(match => match.Groups[1].Value).ToHashSet().SetEquals(nodes),
        Limit,
        $"transactions commit with ranges on {string.Join(", ", nodes)}");

    private async Task<bool> Increment(LabProcess lab)
    {
        var (exit, output) = await lab.Pbm("tx run \"add alice 1; add kim 1; add zoe 1\" --node n1");
        _acknowledged += exit == 0 ? 1 : 0;
        _unknown += exit != 0 && !output.Contains("was aborted", StringComparison.Ordinal) ? 1 : 0;
        return exit == 0;
    }

    private static async Task<string> Do(LabProcess lab, string line)
    {
        var (exit, output) = await lab.Pbm(line);
        Assert.True(exit == 0, $"{line}: {output}");
        return output;
    }
}
