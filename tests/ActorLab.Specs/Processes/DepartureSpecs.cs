using ActorLab.Console;

namespace ActorLab.Specs.Processes;

/// <summary>A node that goes from the Akka cluster ends its process, and says so.</summary>
[Trait("Tier", "Weekly")]
public sealed class DepartureSpecs
{
    [Fact]
    public async Task Leave_and_down_end_a_process_and_say_that_it_has_ended()
    {
        await using var lab = await LabProcess.Start("--nodes=4", "--store=memory");
        Assert.Equal((ExitCode.Success, "n4 left the Akka cluster, and its process ended; node start n4 brings it back"), await Say(lab, "cluster leave n4"));
        Assert.Equal(3, (await lab.NodePids()).Count);
        Assert.Contains("Not in the cluster: n4 (down)", (await Say(lab, "cluster show")).Output, StringComparison.Ordinal);

        Assert.Equal(
            (ExitCode.Success, "n3 was marked as down by n1, and its process ended; node start n3 brings it back"), await Say(lab, "cluster down n3"));
        Assert.Equal(2, (await lab.NodePids()).Count);
        Assert.Equal((ExitCode.Failed, "n3 is not in the Akka cluster: cluster show has the members."), await Say(lab, "cluster down n3"));
    }

    private static async Task<(int Exit, string Output)> Say(LabProcess lab, string line)
    {
        var (exit, output) = await lab.Pbm(line);
        return (exit, output.Trim());
    }
}
