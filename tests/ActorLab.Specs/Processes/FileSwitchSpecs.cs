using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Machines;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Processes;

/// <summary>Switches that name a file of the user's, and that no test of a larger feature types.</summary>
[Trait("Tier", "CI")]
public sealed class FileSwitchSpecs : IDisposable
{
    private readonly Workplace _here = new();

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Maelstrom_takes_its_nodes_and_its_faults_from_files()
    {
        _here.Write("nodes.txt", "left\r\nright\r\n");
        _here.Write("plan.json", """{"schedule": [{"at": "00:00:01", "action": {"do": "pause", "node": "right"}}]}""");

        await _here.Lab(
            0, "maelstrom", "test", "-w=unique-ids", "--bin", Apps.ProgramNodes, "--nodes-file=nodes.txt", "--plan=plan.json",
            "--time-limit=2", "--", "unique-ids");

        var result = await File.ReadAllTextAsync(Directory.GetFiles(_here.Folder, "result.json", SearchOption.AllDirectories)[0]);
        Assert.Matches("pause.*right", JsonNode.Parse(result)!["faults"]!.ToJsonString());
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Under_Maelstrom_a_node_that_stays_silent_after_a_planned_kill_is_undecided()
    {
        const int unknown = 2;
        _here.Write("plan.json", """{"schedule": [{"at": "00:00:01", "action": {"do": "crash", "node": "n1"}}]}""");

        var output = await _here.Lab(
            unknown, "maelstrom", "test", "-w=unique-ids", "--bin", Apps.ProgramNodes, "--node-count=2", "--plan=plan.json",
            "--time-limit=2", "--", "unique-ids", "stuck");

        Assert.Contains("n1 did not serve", output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task The_bank_takes_its_settings_and_its_token_from_files()
    {
        const string token = "0123456789abcdef0123456789abcdef";
        var tokenFile = Path.Combine(_here.Folder, "own.token");
        PrivateFile.Write(tokenFile, System.Text.Encoding.UTF8.GetBytes(token));
        _here.Write("bank.hocon", "include \"more.hocon\"");
        _here.Write("more.hocon", "akka.cluster.roles = [teller]");

        await using var lab = await LabProcess.Start(
            "--run=akka", "--nodes=1", "--hocon", Path.Combine(_here.Folder, "bank.hocon"), "--token-file", tokenFile);

        var members = await _here.Lab(0, "pbm", $"127.0.0.1:{lab.Run.Port}", "--token-file=own.token", "cluster", "show");
        Assert.Contains("teller", members, StringComparison.Ordinal);
        Assert.Equal(token, await File.ReadAllTextAsync(tokenFile));
    }

    [LoopbackAddressesFact]
    public async Task A_machine_joins_with_the_code_in_a_file()
    {
        var codes = Path.Combine(_here.Folder, "codes");
        await using var lab = await LabProcess.Start("--listen=127.0.0.2", "--machines=1", $"--codes={codes}", "--nodes=1", "--run=none");
        var machine = new HostProcess(OwnProgram.StartInfo(
        [
            "join", $"127.0.0.2:{lab.Run.Port}", "--listen=127.0.0.3", $"--port={lab.Run.Port}", "--name=ada",
            $"--code-file={codes}/1.code", $"--data={_here.Folder}/ada",
        ]));
        try
        {
            await lab.Shows("node list", "(?m)^ada .* up");
        }
        finally
        {
            await machine.Kill();
        }
    }

    public void Dispose() => _here.Dispose();

    private sealed class LoopbackAddressesFactAttribute : FactAttribute
    {
        public LoopbackAddressesFactAttribute() => Skip = OperatingSystem.IsMacOS() ? "needs more addresses than 127.0.0.1" : null;
    }
}
