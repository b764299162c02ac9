using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Machines;

/// <summary>A machine of a <see cref="TestNetwork"/>, with its own address, firewall and home folder.</summary>
internal sealed class TestHost(string name, string address, string space, string folder)
{
    private readonly ConcurrentQueue<HostProcess> _started = [];

    public string Name => name;

    public string Address => address;

    public string Folder => folder;

    public HostProcess Start(params IEnumerable<string> command)
    {
        var start = new ProcessStartInfo("ip", ["netns", "exec", space, .. command]) { WorkingDirectory = folder };
        start.Environment["DOTNET_ROOT"] = OwnProgram.StartInfo().Environment["DOTNET_ROOT"];
        start.Environment["XDG_RUNTIME_DIR"] = folder;
        var process = new HostProcess(start);
        _started.Enqueue(process);
        return process;
    }

    public HostProcess Lab(string arguments) => Start([OwnProgram.StartInfo().FileName, .. arguments.Split(' ')]);

    public Task<string> Pbm(string line) => Lab($"pbm {line}").Output();

    /// <summary>Repeats a console command until it succeeds and its output matches.</summary>
    public async Task<string> PbmUntil(string line, string pattern = "")
    {
        using var tick = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var watch = Stopwatch.StartNew(); ; await tick.WaitForNextTickAsync())
        {
            var pbm = Lab($"pbm {line}");
            if (await pbm.Exit() == 0 && pbm.Find(pattern).Count > 0)
            {
                return pbm.Text;
            }

            Assert.True(watch.Elapsed < LabProcess.StartLimit, $"pbm {line} never showed {pattern}:\n{pbm.Text}");
        }
    }

    /// <summary>Appends to a key through a node's control port, as a user of the console's machine does.</summary>
    /// <returns>As in <see cref="Scribe.History"/>.</returns>
    public async Task<HttpStatusCode?> Append(string node, string key, string value)
    {
        const int couldNotConnect = 7;
        var run = RunFile.Read(Path.Combine(folder, UpOptions.DefaultData))!;
        var curl = Start(
            "curl", "-s", "--noproxy", "*", "-m", "5", "-o", "/dev/null", "-w", "%{http_code}", "-H", $"Authorization: Bearer {LabToken.Read(run.TokenFile)}",
            "-H", "Content-Type: application/json", "-d", $$"""{"value":"{{value}}"}""",
            $"http://127.0.0.1:{run.Nodes.First(ports => ports.Name == node).ControlPort}/kv/{key}/append?timeout=3s");
        return await curl.Exit() switch
        {
            0 => (HttpStatusCode)int.Parse(curl.Text, CultureInfo.InvariantCulture),
            couldNotConnect => HttpStatusCode.ServiceUnavailable,
            _ => null,
        };
    }

    /// <summary>Drops the incoming packets that match an nftables expression.</summary>
    public Task Block(string match) => Drop("input", $"iifname eth0 {match}");

    public async Task CutOff()
    {
        await Block("");
        await Drop("output", "oifname eth0");
    }

    public Task Unblock() => Start("nft", "delete table ip spec").Output();

    /// <summary>Kills all that was started here.</summary>
    public Task PowerOff() => Task.WhenAll(_started.Select(process => process.Kill()));

    private Task<string> Drop(string hook, string match) => Start(
        "nft", $"add table ip spec; add chain ip spec {hook} {{ type filter hook {hook} priority 0; }}; add rule ip spec {hook} {match} drop").Output();
}
