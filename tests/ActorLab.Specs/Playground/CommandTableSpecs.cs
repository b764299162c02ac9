using System.Diagnostics;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Specs.Applications;
using ActorLab.Specs.Pages;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Playground;

/// <summary>Asks each host for its commands, and generates the manual's table. <c>ACTORLAB_REWRITE=1</c> writes the page.</summary>
[Trait("Tier", "CI")]
public sealed class CommandTableSpecs
{
    private const string FirstRow = "| palette |";

    [ProgramFact("chromium", "chromium")]
    public async Task The_manual_has_the_commands_of_every_host()
    {
        await using var site = await ServedSite.Start();
        (string Name, Command[] Commands)[] hosts =
        [
            ("roles", await OfLab(LabProcess.Start("--nodes=1", "--store=memory"))),
            ("application", await OfLab(LabProcess.Start("--nodes=1", "--app", Apps.Plain, "--messages"))),
            ("program", await OfLab(LabProcess.StartWith(AsEcho, "--nodes=1", $"--bin={Apps.ProgramNodes}", "-w", "echo"))),
            ("Watch", await OfPage("#raft", """{"name": "raft"}""")),
            ("Be the network", await OfPage("#raft", """{"name": "raft", "steered": true}""")),
            ("Akka", await OfPage("#akka", """{"name": "akka"}""")),
            ("replay", CommandsIn(new StoppedPrompt(new StoppedRun(pool: null!, job: null!, []), []).Palettes)),
        ];

        var path = Path.Combine(PageSpecs.Root, "docs", "reference", "console-commands.md");
        var page = (await File.ReadAllTextAsync(path)).ReplaceLineEndings("\n");
        var expected = page[..page.IndexOf(FirstRow, StringComparison.Ordinal)] + TableOf(hosts);
        if (Environment.GetEnvironmentVariable("ACTORLAB_REWRITE") == "1")
        {
            await File.WriteAllTextAsync(path, page = expected);
        }

        Assert.Equal(expected, page);

        async Task<Command[]> OfPage(string address, string setup)
        {
            var tab = await site.Open(address);
            await tab.WaitForSelectorAsync("run-player.running");
            var frame = await tab.AskEngine($$"""{"do": "open", "saved": {"setup": {{setup}} } }""");
            await tab.CloseAsync();
            var commands = from palette in frame["about"]!["palettes"]!.AsArray()
                           from command in palette!["commands"]!.AsArray()
                           select new Command($"{palette["name"]}", $"{command!["name"]}");
            return [.. commands];
        }
    }

    private static void AsEcho(ProcessStartInfo lab)
    {
        lab.ArgumentList.Add("--");
        lab.ArgumentList.Add("echo");
    }

    private static async Task<Command[]> OfLab(Task<LabProcess> starting)
    {
        await using var lab = await starting;
        using var client = new PbmClient(new PbmAddress("127.0.0.1", lab.Run.Port), () => LabToken.Read(lab.Run.TokenFile));
        return CommandsIn(await client.FetchDefinitions(CancellationToken.None));
    }

    private static Command[] CommandsIn(PaletteSet set) =>
        [.. set.Palettes.SelectMany(palette => palette.Commands.Select(command => new Command(palette.Name, command.Name)))];

    /// <summary>The commands of a palette that the same hosts have share a row. An algorithm's own are left out.</summary>
    private static string TableOf((string Name, Command[] Commands)[] hosts)
    {
        string[] own = [.. AlgorithmIndex.FormNames, "bank", "echo", OperationPalettes.Client];
        var rows = from command in hosts.SelectMany(host => host.Commands).Distinct()
                   where !own.Contains(command.Palette)
                   let marks = string.Join(" | ", hosts.Select(host => host.Commands.Contains(command) ? "✓" : ""))
                   group $"`{command.Name}`" by (command.Palette, Marks: marks) into same
                   orderby same.Key.Palette
                   select $"| `{same.Key.Palette}` | {string.Join(", ", same)} | {same.Key.Marks} |\n";
        return $"{FirstRow} commands | {string.Join(" | ", hosts.Select(host => host.Name))} |\n"
            + $"|---|---|{string.Concat(hosts.Select(_ => ":-:|"))}\n{string.Concat(rows)}";
    }

    private sealed record Command(string Palette, string Name);
}
