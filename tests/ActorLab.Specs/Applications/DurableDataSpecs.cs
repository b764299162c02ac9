using ActorLab.Specs.Processes;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Applications;

/// <summary>Durable keys and remembered entities outlive their nodes, and the program's real store is never opened.</summary>
[Trait("Tier", "CI")]
public sealed class DurableDataSpecs : IDisposable
{
    private const string Remember = "akka.cluster.sharding.remember-entities=on";

    private static readonly string[] Quick = ["--threads=1", "--shrink-time=0"];
    private static readonly string[] LosesPower =
        ["simulate", "--app", $"{Apps.Stores}#OneDisk", "--faults=power.loss=5s", "--time=20s", "--rate=5", "--runs=3", .. Quick];

    private readonly Workplace _here = new();

    [Fact]
    public Task Keys_and_entities_come_back_after_all_nodes_are_killed() =>
        Lab(0, ["simulate", "--app", $"{Apps.Stores}#AllRestart", .. Quick]);

    [Fact]
    [Trait("Tier", "Weekly")]
    public Task So_they_do_on_processes() => Lab(0, ["test", "--app", $"{Apps.Stores}#AllRestart"]);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task With_port_0_they_are_lost_as_with_LMDB() => Assert.Contains(
        "the key is back",
        await Lab(1, ["simulate", "--app", $"{Apps.Stores}#AllRestart", "--settings=akka.remote.dot-netty.tcp.port=0", .. Quick]),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public Task A_test_method_has_durable_keys() =>
        Lab(0, ["simulate", "--app", Apps.Stores, "--test=Survives_its_system", "--runs=2", "--threads=1"]);

    [Fact]
    public Task A_loss_of_power_takes_no_acknowledged_write() => Lab(0, LosesPower);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Unless_the_store_writes_behind() => Assert.Contains(
        "is lost",
        await Lab(1, [.. LosesPower, "--settings", "akka.cluster.distributed-data.durable.lmdb.write-behind-interval=2s"]),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Writes_fail_once_the_map_is_full() => Assert.Contains(
        "StoreFailure",
        await Lab(3, [
            "simulate", "--app", $"{Apps.Stores}#OneDisk", "--faults=none", "--time=30s", "--rate=10", .. Quick,
            "--settings=akka.cluster.distributed-data.durable.lmdb.map-size=200B"]),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_account_of_the_bank_is_running_again_in_the_next_lab()
    {
        string[] bank = ["--run=akka", "--nodes=1", "--settings", Remember];
        await using var lab = await LabProcess.Start(bank);
        await lab.Shows("bank deposit zed 5", "the new balance is");
        Assert.Equal(0, await lab.End());
        await lab.UntilNoNodeIsLeft();

        await using var next = await LabProcess.StartOn(lab.Folder, bank);
        await next.Shows("cluster-sharding show-entities accounts", "zed");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task So_is_an_entity_of_the_labs_own_nodes()
    {
        string[] store = ["--run=tx", "--nodes=2", "--settings", Remember];
        await using var lab = await LabProcess.Start(store);
        await lab.Shows("tx run \"write alice 100\"", "ommitted");
        Assert.Equal(0, await lab.End());
        await lab.UntilNoNodeIsLeft();

        await using var next = await LabProcess.StartOn(lab.Folder, store);
        await next.Shows("cluster-sharding show-regions", @"(?m)^entities +n\d +\d+ +[1-9]");
    }

    public void Dispose() => _here.Dispose();

    private async Task<string> Lab(int exit, string[] arguments)
    {
        var real = Directory.CreateDirectory(Path.Combine(_here.Folder, "real"));
        var output = await _here.Lab(exit, [.. arguments, "--env", $"REAL={real.FullName}"]);
        Assert.Empty(real.GetFileSystemInfos());
        return output;
    }
}
