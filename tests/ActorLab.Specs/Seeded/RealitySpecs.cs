using System.Diagnostics;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>The programs of <c>tests/fixtures/Reality</c> run by <c>dotnet</c> and from seeds, and must observe the same.</summary>
[Trait("Tier", "CI")]
public sealed class RealitySpecs : IDisposable
{
    private static readonly (string Name, string Value)[] Variables = [("LC_ALL", "de_DE.UTF-8"), ("TZ", "Asia/Tokyo")];

    private readonly Workplace _here = new();

    [Fact]
    public async Task Every_seed_observes_what_a_real_process_does()
    {
        var real = new ProcessStartInfo("dotnet", [Apps.Reality]) { Environment = { ["DOTNET_PROCESSOR_COUNT"] = "4" } };
        foreach (var (name, value) in Variables)
        {
            real.Environment[name] = value;
        }

        var observed = Path.Combine(_here.Folder, "observed.txt");
        await File.WriteAllTextAsync(observed, await _here.Run(0, real));
        var output = await _here.Lab(
            0,
            [
                "simulate", "--app", Apps.Reality, "--test", "Program.Agrees", "--runs", "20", "--threads", "1",
                $"--env=REAL={observed}",
                .. Variables.Select(one => $"--env={one.Name}={one.Value}"),
            ]);
        Assert.Contains("20 runs: all hold", output, StringComparison.Ordinal);
    }

    public void Dispose() => _here.Dispose();
}
