using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Lab;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>The browser's commands against the cluster's. No handler of the cluster runs, so its palettes get no lab.</summary>
public sealed class SharedCommandTests
{
    [Theory]
    [MemberData(nameof(WatchingTests.Scenarios), MemberType = typeof(WatchingTests))]
    public void An_algorithms_commands_have_the_clusters_definitions(string name)
    {
        var browser = BrowserOf(name).Palettes[0];

        // A cluster's "paxos" is Multi-Paxos. Its "decree" asks clients, which the simulated "paxos" does not have.
        var onCluster = name switch { "paxos" => null, "multi-paxos" => "paxos", _ => browser.Name };
        var scenarios = new ScenarioPalette(null!, null!, null!, null!);
        var forms = new FormCommands(
            null!, null!, null!, null!, scenarios, new(null!, null!, null!, null!, null!), new(null!, null!, null!, null!));

        Assert.All(
            from form in AlgorithmIndex.Forms
            where form.Name == onCluster
            from real in forms.PaletteOf(form).Commands
            join simulated in browser.Commands on real.Name equals simulated.Name
            select (real, simulated),
            pair => Assert.Equal(DefinitionOf(pair.real), DefinitionOf(pair.simulated)));
    }

    [Fact]
    public async Task A_general_command_has_the_clusters_definition_or_says_that_it_needs_a_cluster()
    {
        await using var supervisor = new Supervisor(["n1"], null!, node => node, TimeSpan.FromSeconds(1));
        var survey = new NodeSurvey(supervisor, null!, null!, null!);
        var network = new NetworkFaultCommands(null!, null!, null!);
        Palette[] cluster =
        [
            new AkkaNodePalette(supervisor, null!, null!, new(null!, null!), null!).Palette,
            new PartitionPalette(survey, null!, null!, network) { Footnote = "" }.Palette,
            new LinkPalette(survey, null!, null!, network) { Summary = "" }.Palette,
            new ClocksPalette(supervisor, survey, null!, new(null!, null!)).Palette,
            new RoleTimePalette(null!, null!, null!, null!).Palette,
            new RoleLivePalette(null!, survey, null!, null!, null!).Palette,
        ];
        var browser = BrowserOf("raft");

        Assert.All(cluster, palette => Assert.All(palette.Commands, real =>
        {
            if (browser.Find(palette.Name).Commands.FirstOrDefault(command => command.Name == real.Name) is { } simulated)
            {
                Assert.Equal(DefinitionOf(real), DefinitionOf(simulated));
            }
            else
            {
                var refusal = Assert.Throws<BadInput>(() => Commands.Parse(real.Example, browser, []));
                Assert.Contains("a cluster", refusal.Message, StringComparison.Ordinal);
            }
        }));
    }

    private static PaletteSet BrowserOf(string name) => Page.RunOf(new JsonObject { ["name"] = name }).Palettes;

    /// <summary>Each host has its own numbers for messages, and the simulator cannot crash a node at every point.</summary>
    private static string DefinitionOf(Command command) => command.Description + JsonSerializer.Serialize(command.Parameters.Select(
        parameter => parameter.Name switch
        {
            "message" => parameter with { Minimum = null, Maximum = null },
            "point" => parameter with { Allowed = [] },
            _ => parameter,
        }));
}
