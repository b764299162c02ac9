using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Inspection;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Playground;
using ActorLab.Specs.Processes;
using Microsoft.Playwright;

namespace ActorLab.Specs.ThreeHosts;

/// <summary>Plays a <see cref="FaultScript"/> on each of the bank's hosts.</summary>
internal static class ScriptHosts
{
    /// <summary>The browser's clock also runs while the cluster forms.</summary>
    private static readonly TimeSpan FirstFaultInBrowser = TimeSpan.FromSeconds(5) + FaultScript.Calm;

    public static async Task<ScriptOutcome> InBrowser(FaultScript script, IPage page)
    {
        static string Move(TimeSpan at, string line) => $"@{(long)(FirstFaultInBrowser + at).TotalMicroseconds} {line}".TrimEnd();
        var moves = script.Faults.Select(fault => Move(fault.At, FaultScript.CommandFor(fault.Action)))
            .Append(Move(TimeSpan.FromSeconds(script.Seconds), ""));
        var hocon = string.Join('\n', script.SettingLines.Prepend(BankSources.Files[BankSources.Settings]));
        var setup = new { name = "akka", values = new { nodes = script.Nodes, rate = 0 }, hocon };
        var frame = await page.AskEngine(JsonSerializer.Serialize(new { @do = "open", saved = new { setup, branches = new[] { moves } } }));
        Assert.Null(frame["trouble"]);

        var report = await page.AskEngine("""{"do": "report"}""");
        var decisions = report["events"]!.AsArray().Where(told => (string?)told!["kind"] == "decision")
            .Select(told => ($"{told!["text"]}", ((long)told["at"]! / 1e6) - FirstFaultInBrowser.TotalSeconds));
        var living = frame["akka"]!["nodes"]!.AsArray().Where(node => (string?)node!["life"] != "down");
        return new ScriptOutcome("browser", decisions, living.Select(node => node!["view"]!["gossip"]!["members"]!.AsArray()));
    }

    public static Task<WorkerLauncher> SimulatorFor(FaultScript script) => WorkerLauncher.Prepare(
        new AppRequest([BuiltInApp.Name]) { Settings = script.Settings.ToDictionary() }, script.Nodes, _ => { }, CancellationToken.None);

    /// <summary>The run is stopped before its faults are healed.</summary>
    public static async Task<ScriptOutcome> Simulated(FaultScript script, WorkerPool pool)
    {
        var end = FaultScript.Calm + TimeSpan.FromSeconds(script.Seconds);
        var plan = FaultPlan.None with { Schedule = [.. script.Faults.Select(fault => fault with { At = FaultScript.Calm + fault.At })] };
        var job = new StormJob(Seed: 1, new StormOptions("none"))
        {
            Storm = new Storm(Seed: 1, Time: 2 * end, plan, Aims: [], Operations: []),
            Breakpoint = new Breakpoint.Stop(end, "status"),
        };
        var run = await pool.Do(job, CancellationToken.None);
        Assert.True(run.Answers is not null, $"{script.Name}: {run.Record.Sentence}");

        var decisions = run.Record.Application!.Decisions.Select(line => line.Split(" s: ", 2))
            .Select(parts => (parts[1], double.Parse(parts[0], CultureInfo.InvariantCulture) - FaultScript.Calm.TotalSeconds));

        // Like an orchestrator, a simulation restarts a node that was downed. Such a node is not a survivor.
        var statuses = run.Answers.Values.OfType<string>().Select(json => JsonNode.Parse(json)!).ToList();
        var restarted = statuses.Where(status => (int)status["incarnation"]! > 1).Select(status => $"{status["node"]}").ToList();
        bool IsOriginal(JsonNode? entry) => !restarted.Contains($"{entry!["node"]}");
        var views = statuses.Where(IsOriginal).Select(status => status["members"]!.AsArray().Where(IsOriginal));
        return new ScriptOutcome("simulation", decisions, views);
    }

    public static async Task<ScriptOutcome> OnProcesses(FaultScript script)
    {
        await using var lab = await LabProcess.Start(
            ["--run", "akka", "--nodes", $"{script.Nodes}", .. script.SettingLines.SelectMany(line => new[] { "--settings", line })]);
        await lab.Shows("live verdict", "Whole Cluster +holds");

        var firstFault = TraceRing.Now + (long)FaultScript.Calm.TotalMicroseconds;
        Task Reach(TimeSpan time) =>
            lab.Until(() => TraceRing.Now >= firstFault + time.TotalMicroseconds, TimeSpan.MaxValue, $"the script is at {time}");
        foreach (var fault in script.Faults)
        {
            await Reach(fault.At);
            await lab.Succeeds(FaultScript.CommandFor(fault.Action));
        }

        await Reach(TimeSpan.FromSeconds(script.Seconds));
        var decisions = DecisionsIn(lab).Select(decision => (decision.Sentence, (decision.At - firstFault) / 1e6));
        var views = await ViewsIn(lab);
        var outcome = new ScriptOutcome("processes", decisions, views.Values);

        // So soon after a downing, a graceful shutdown can take longer than a spec waits for its lab.
        foreach (var survivor in views.Keys)
        {
            await lab.Succeeds($"node kill {survivor}");
        }

        return outcome;
    }

    private static IEnumerable<ActorLab.Inspection.Decision> DecisionsIn(LabProcess lab)
    {
        var namesByPort = lab.Run.Nodes.ToDictionary(node => $"{node.RemotingPort}", node => node.Name);
        return from node in namesByPort.Values
               from line in LogFiles.Read(LogFiles.FolderIn(Path.Combine(lab.Folder, node)), after: 0).Lines
               where line.Source == "akka"
               let decision = ResolverWords.Read(node, line.At, line.Text, port => namesByPort[port])
               where decision is { Downed.Count: > 0 }
               select decision;
    }

    private static async Task<Dictionary<string, JsonArray>> ViewsIn(LabProcess lab)
    {
        using var http = lab.Http(TimeSpan.FromSeconds(10));
        var report = JsonNode.Parse(await http.GetStringAsync(new Uri($"http://127.0.0.1:{lab.Run.Port}/lab")))!;
        var views = new Dictionary<string, JsonArray>();
        foreach (var node in report["nodes"]!.AsArray().Where(node => node!["pid"] is not null))
        {
            var status = JsonNode.Parse(await http.GetStringAsync(lab.NodeUri($"{node!["name"]}", "status")))!;
            views.Add($"{node["name"]}", status["members"]!.AsArray());
        }

        return views;
    }
}
