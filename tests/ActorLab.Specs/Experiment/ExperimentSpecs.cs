using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Controller;

namespace ActorLab.Specs.Processes;

/// <summary>Claim: the experiment shows the theorem. Only what holds however slow the machine is gets asserted.</summary>
[Trait("Tier", "CI")]
public sealed class ExperimentSpecs : IDisposable
{
    private readonly string _folder = LabProcess.NewFolder();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Behind_a_cut_a_store_is_either_silent_or_stale()
    {
        var page = Path.Combine(_folder, "cap.html");
        var (exit, output, error) = await Run("experiment", "cap", "--nodes=3", "--seconds=4", "--rate=4", "--json", $"--html={page}");
        Assert.True(exit == 0, error);
        var figures = JsonNode.Parse(output)!;
        Assert.All(figures["proof"]!.AsArray(), store => Assert.NotEqual("nothing", (string?)store!["gaveUp"]));

        var stores = figures["stores"]!.AsArray().ToDictionary(store => (string)store!["store"]!, store => store!);
        Assert.All([stores["raft"], stores["quorum R=W=2 write-back"]], store =>
            Assert.Equal(("holds", 8, 0), ((string?)store["verdict"], (int)store["sides"]![1]!["attempted"]!, (int)store["sides"]![1]!["answered"]!)));
        Assert.Contains(stores.Values, store => (string?)store["verdict"] == "broken");
        Assert.All(stores["crdt set"]["sides"]!.AsArray(), side => Assert.Equal(0, (int)side!["lostUpdates"]!));
        var html = await File.ReadAllTextAsync(page);
        Assert.All(stores.Values, store => Assert.Contains((string)store["sentence"]!, html, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Without_a_cut_a_linearizable_read_is_fresh_and_costs_a_round_trip()
    {
        var page = Path.Combine(_folder, "pacelc.html");
        var (exit, output, error) = await Run("experiment", "pacelc", "--links=20", "--samples=2", "--clients=2", "--json", $"--html={page}");
        Assert.True(exit == 0, error);
        var levels = JsonNode.Parse(output)!["levels"]!.AsArray();
        var linearizable = levels.Where(level => (string?)level!["level"] == "linearizable").ToList();
        Assert.Equal(3, linearizable.Count);
        Assert.All(linearizable, level =>
        {
            Assert.Equal(0, (int)level!["links"]![0]!["staleReads"]!);
            Assert.InRange((double)level["links"]![0]!["read"]!["median"]!, 30, double.MaxValue);
            Assert.InRange((double)level["throughput"]![0]!["writesPerSecond"]!, 0.1, 2 * 1000 / 30.0);
        });
        Assert.Equal(levels.Count, (await File.ReadAllTextAsync(page)).AsSpan().Count("answered calls a second by link delay"));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Keep_oldest_lets_a_minority_survive_if_it_has_the_oldest_member()
    {
        var (exit, output, error) = await Run("experiment", "resolver", "--strategy=keep-oldest", "--cut=minority", "--json");
        Assert.True(exit == 0, error);
        var result = Assert.Single(JsonNode.Parse(output)!["results"]!.AsArray())!;
        Assert.Equal(["n1", "n2"], result["survivors"]!.AsArray().Select(node => (string?)node));
    }

    private static async Task<(int Exit, string Output, string Error)> Run(params string[] arguments)
    {
        using var lab = Process.Start(OwnProgram.StartInfo(arguments))!;
        try
        {
            var (output, error) = (lab.StandardOutput.ReadToEndAsync(), lab.StandardError.ReadToEndAsync());
            await lab.WaitForExitAsync().WaitAsync(TimeSpan.FromMinutes(5));
            return (lab.ExitCode, await output, await error);
        }
        finally
        {
            lab.Kill();
        }
    }
}
