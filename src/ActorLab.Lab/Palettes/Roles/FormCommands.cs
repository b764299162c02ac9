using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Builds the palette of a scenario from what its <see cref="ClusterForm"/> declares.</summary>
internal sealed class FormCommands(
    NodeSurvey survey, NodeClient client, ScenarioBoard board, ILabNodes nodes, ScenarioPalette scenarios, OperationCommands operations,
    CrashCommands crashes)
{
    /// <summary>The palette of one scenario.</summary>
    public Palette PaletteOf(LabScenario scenario)
    {
        var commands = scenario.Commands?.Invoke(nodes) ?? Of(scenario);
        return new Palette(scenario.Name, scenario.Summary, [.. SetUp(scenario), .. commands.Select(command => command with
        {
            Handler = Handlers.OrFailed((c, stopped) =>
            {
                board.RequireRunning(scenario.Name);
                return command.Handler!(c, stopped);
            }),
        })])
        {
            Aliases = Aliases.Of(scenario.Name),
        };
    }

    /// <summary>The commands that work while the scenario is stopped.</summary>
    private IEnumerable<Command> SetUp(LabScenario scenario) =>
    [
        .. scenario.Listings.Select(listing => new Command(listing.Name, listing.Summary)
        {
            Example = $"{scenario.Name} {listing.Name}",
            Handler = Command.AtOnce(c => listing.Show(c)),
        }),
        .. scenario.Places.IsEmpty ? [] : (Command[])[Place(scenario)],
    ];

    /// <summary>The commands that need the scenario to run.</summary>
    private IEnumerable<Command> Of(LabScenario scenario) =>
    [
        .. scenario.Status is { } status ? [Status(scenario, status)]
            : scenario.Operations.Any(kind => kind.Name == "status") ? []
            : (Command[])[scenarios.Status(scenario)],
        .. scenario.Excerpts.Select(excerpt => Read(scenario, excerpt)),
        .. scenario.Leading is { Stand: not null } leading ? [new ElectCommand(survey, client).Of(scenario, leading)] : (Command[])[],
        .. scenario.Operations.Select(kind => FormSyntax.WithNodeFirst(scenario, kind, operations.For(scenario, kind))),
        .. scenario.CrashMoments.IsEmpty ? [] : crashes.Of(scenario),
    ];

    private Command Place(LabScenario scenario) =>
        new("place", $"Starts {scenario.Name} with each kind of role on the given nodes; on all nodes by default.")
        {
            Parameters =
            [
                .. scenario.Places.Select(kind => Parameter.NodeList(kind, "these nodes").AsSwitch()),
                Parameter.Flag("fresh", "start with empty disks, as a new placement requires"),
            ],
            Example = $"{scenario.Name} place --{scenario.Places[0]} n1,n2 --{scenario.Places[^1]} n1,n2,n3 --fresh",
            GoesOn = ScenarioPalette.StillStarts,
            Handler = Handlers.OrFailed((c, stopped) => scenarios.Start(
                scenario.Name,
                scenario.Places.Where(c.Has).ToDictionary(kind => kind, kind => ScenarioRequest.NumberOf(c.Nodes(kind))),
                c.Flag("fresh"), c, stopped)),
        };

    private Command Status(LabScenario scenario, StatusForm status) => FormSyntax.Status(scenario.Name, status) with
    {
        Handler = async (c, stopped) => status.Show(
            c, await survey.Reports(scenario.Name, status.Roles, stopped).ConfigureAwait(false),
            await survey.Leader(scenario.Name, stopped).ConfigureAwait(false)),
    };

    private Command Read(LabScenario scenario, Excerpt excerpt) => FormSyntax.Read(scenario, excerpt) with
    {
        Handler = async (c, stopped) =>
        {
            var node = survey.Asked(c.Node("node"));
            var from = c.IntegerOrNull("from") is { } index ? $"from={index}&" : "";
            var path = $"{scenario.Name}/{excerpt.Name}?{from}limit={c.Integer("limit")}";
            excerpt.Show(c, node, await client.Read<JsonObject>(node, path, stopped).ConfigureAwait(false));
        },
    };
}
