using System.Diagnostics;
using ActorLab.Console;

namespace ActorLab.Specs.Processes;

/// <summary>Claim: a recorded run of a transactional algorithm is judged for the level that the algorithm guarantees.</summary>
[Trait("Tier", "Weekly")]
public sealed class IsolationSpecs
{
    [Fact]
    public async Task Write_skew_on_processes_breaks_a_claim_of_serializability()
    {
        await using var lab = await LabProcess.StartToyLab("--nodes=2", "--store=memory", "--record", "--run=none");
        string[] lines = ["scenario start toy --set serializable=on", "toy update x y 1 --node n1 --timeout 60s", "toy update y x 2 --node n2 --timeout 60s"];
        foreach (var line in lines)
        {
            var (exit, said) = await lab.Pbm(line);
            Assert.True(exit == ExitCode.Success, $"{line}: {said}");
        }

        Assert.Contains("write skew", (await lab.Pbm("live verdict toy")).Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Success, await lab.End());

        using var replay = Process.Start(LabProcess.ToyLab(["replay", lab.Folder]))!;
        var text = await replay.StandardOutput.ReadToEndAsync().WaitAsync(LabProcess.StartLimit);
        await replay.WaitForExitAsync().WaitAsync(LabProcess.EndLimit);
        Assert.Contains("Isolation is violated: G2-item (write skew) rules out serializable.", text, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Failed, replay.ExitCode);
    }
}
