using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Playground;

/// <summary><c>lab play</c> in a clone, where nothing is trimmed or solved beforehand.</summary>
[Trait("Tier", "CI")]
public sealed class CloneSpecs
{
    [Fact]
    public async Task A_taken_port_is_refused_before_the_build()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;

        var result = await ChildProcesses.Run(OwnProgram.StartInfo("play", $"--port={port}"), CancellationToken.None);

        Assert.Equal(1, result.ExitCode);
        Assert.StartsWith($"Port {port} cannot be used", Assert.Single(result.Errors), StringComparison.Ordinal);
    }

    [ProgramFact("chromium", "chromium")]
    public async Task It_serves_runs_and_puzzles_and_no_other_file_until_it_is_ended()
    {
        await ServedSite.Published.Value; // Two builds of the site must not run at once.
        using var lab = ChildProcesses.Start(OwnProgram.StartInfo("play", "--port=0"));
        try
        {
            var line = await lab.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(10)) ?? "";
            Assert.StartsWith("The playground is at", line, StringComparison.Ordinal);
            var address = Regex.Match(line, @"http\S+").Value;
            await using var browser = await LiveBrowser.Start();
            var page = await browser.Open($"{address}#puzzle/paxos:makes-up-a-value");
            await page.Shows("[data-phase=goal] .screen", "Break Nontriviality.");
            await page.Visit("#raft");
            await page.Shows(".headline", "leads, 3 of 3 up");
            Assert.Empty(browser.Errors);

            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync(new Uri($"{address}inputs.txt"))).StatusCode);

            Posix.Send(lab.Id, Signal.Terminate);
            await lab.WaitForExitAsync().WaitAsync(LabProcess.EndLimit);
            Assert.Equal(0, lab.ExitCode);
        }
        finally
        {
            await ChildProcesses.EndAndWait(lab);
        }
    }
}
