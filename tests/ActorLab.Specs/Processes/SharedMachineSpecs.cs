using System.Diagnostics;
using System.Runtime.Versioning;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Specs.Processes;

/// <summary>A lab on a machine that others use too: who may speak to its nodes, and who may read what it keeps.</summary>
[Trait("Tier", "CI")]
public sealed class SharedMachineSpecs
{
    [Fact]
    public async Task With_TLS_nodes_find_each_other_and_links_are_cut_and_healed()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--store=memory", "--tls");
        using var http = lab.Http(TimeSpan.FromSeconds(10));
        var status = (await http.GetFromJsonAsync<NodeStatus>(lab.NodeUri("n2", "status"), NodeJson.Options))!;
        Assert.StartsWith("akka.trttl.ssl.tcp://", status.SelfAddress, StringComparison.Ordinal);
        Assert.Equal(["n1", "n2", "n3"], status.Members.Select(member => member.Node));

        Assert.Equal(ExitCode.Success, (await lab.Pbm("partition isolate n2")).Exit);
        await lab.Until(async () => (await Heard(http, lab)).Count == 0, LabProcess.EndLimit, "n2 hears nobody");
        Assert.Equal(ExitCode.Success, (await lab.Pbm("partition heal")).Exit);
        await lab.Until(async () => (await Heard(http, lab)).Count == 2, LabProcess.StartLimit, "n2 hears the others again");
        Assert.Equal(ExitCode.Success, (await lab.Pbm("raft put greeting hello --node n2 --timeout 20s")).Exit);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_lab_that_runs_nothing_yet_comes_up_in_the_background()
    {
        var folder = LabProcess.NewFolder();
        var up = await LabProcess.RunToEnd(folder, "up", "--run", "none", "--detach", "--nodes=1", "--port=0");
        Assert.True(up.Exit == ExitCode.Success, up.Output + up.Error);
        Assert.Equal(ExitCode.Success, (await LabProcess.RunToEnd(folder, "down")).Exit);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public async Task Only_its_user_can_read_what_a_lab_writes()
    {
        if (OperatingSystem.IsWindows())
        {
            return; // files there have the rights of their folder
        }

        const UnixFileMode others = (UnixFileMode)0b000_111_111;
        await using var lab = await LabProcess.Start("--nodes=1");
        Assert.Equal(ExitCode.Success, (await lab.Pbm("raft put greeting hello --timeout 20s")).Exit);
        Assert.All(
            Directory.EnumerateFileSystemEntries(lab.Folder, "*", SearchOption.AllDirectories).Prepend(lab.Folder).Append(lab.Run.TokenFile),
            path => Assert.Equal(UnixFileMode.None, File.GetUnixFileMode(path) & others));
    }

    [ProgramFact("etcdctl", "etcd-client")]
    public async Task The_printed_line_for_etcdctl_works_as_it_stands_and_shows_nobody_the_token()
    {
        var folder = LabProcess.NewFolder();
        var up = await LabProcess.RunToEnd(folder, "up", "--detach", "--nodes=1", "--port=0", "--etcd=0");
        Assert.True(up.Exit == ExitCode.Success, up.Output + up.Error);
        try
        {
            var line = up.Output.Split('\n').Single(text => text.Contains("etcdctl", StringComparison.Ordinal));
            Assert.DoesNotContain("--user", line, StringComparison.Ordinal);
            using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", line]) { RedirectStandardOutput = true })!;
            Assert.Equal("OK", (await shell.StandardOutput.ReadToEndAsync()).Trim());
        }
        finally
        {
            await LabProcess.RunToEnd(folder, "down");
        }

        Directory.Delete(folder, recursive: true);
    }

    private static async Task<List<LinkStatus>> Heard(HttpClient http, LabProcess lab) =>
        [.. (await http.GetFromJsonAsync<List<LinkStatus>>(lab.NodeUri("n2", "links"), NodeJson.Options))!.Where(link => link.Reachable)];
}
