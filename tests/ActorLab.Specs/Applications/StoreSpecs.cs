using ActorLab.Exhibits;
using ActorLab.Specs.Processes;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Applications;

/// <summary>What an application reaches outside the lab, with <c>StoreApp</c>. It serves HTTPS, and has startup hooks off.</summary>
[Trait("Tier", "CI")]
public sealed class StoreSpecs : IDisposable
{
    private static readonly string[] Short = ["--app", $"{Apps.Stores}#Program", "--faults=none", "--time=3s"];

    private readonly Workplace _here = new();

    [Theory]
    [InlineData("test", "stores")]
    [InlineData("simulate", "stores")]
    [InlineData("test", "systems")]
    [InlineData("simulate", "systems")]
    public async Task Every_actor_system_runs_on_the_labs_stores_and_addresses(string command, string way) =>
        Assert.DoesNotContain("--allow", await Lab(0, [command, .. Short, "--arg", way]), StringComparison.Ordinal);

    [PostgresFact]
    [Trait("Tier", "Weekly")]
    public async Task So_it_does_on_PostgreSQL_which_is_not_refused()
    {
        await using var database = await PostgresServer.Start();
        await Lab(0, ["test", .. Short, "--arg=stores", $"--store=postgres={database.Connection}", "--refuse-connections"]);
    }

    [Fact]
    public Task So_does_a_test_method() => Lab(0, ["simulate", "--app", Apps.Stores, "--test", "Ways.All"]);

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_test_that_misses_its_real_store_is_not_called_broken() => Assert.Contains(
        "has moved the data", await Lab(3, ["simulate", "--app", Apps.Stores, "--test=Looks_into_its_folder"]), StringComparison.Ordinal);

    [Fact]
    public async Task A_store_that_gets_round_the_guard_is_stopped_before_its_constructor() =>
        Assert.Contains("starts FileJournal before the lab can", await Lab(2, ["test", .. Short, "--arg=early"]), StringComparison.Ordinal);

    public void Dispose() => _here.Dispose();

    private async Task<string> Lab(int exit, string[] arguments)
    {
        var real = Directory.CreateDirectory(Path.Combine(_here.Folder, "real"));
        var output = await _here.Lab(exit, [.. arguments, "--env", $"REAL={real.FullName}", "--env", "DOTNET_STARTUP_HOOKS="]);
        Assert.Empty(real.GetFileSystemInfos());
        return output;
    }
}
