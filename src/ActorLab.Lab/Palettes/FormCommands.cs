using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands that an algorithm has by what it says of itself.</summary>
internal static class FormCommands
{
    /// <summary>Those that want no running scenario.</summary>
    public static IEnumerable<Command> SetUp(LabContext lab, LabScenario scenario) =>
    [
        .. scenario.Listings.Select(listing => new Command(listing.Name, listing.Summary)
        {
            Example = $"{scenario.Name} {listing.Name}",
            Handler = (c, _) =>
            {
                listing.Show(c);
                return Task.CompletedTask;
            },
        }),
        .. scenario.Places.IsEmpty ? [] : (Command[])[Place(lab, scenario)],
    ];

    /// <summary>Those of a running one.</summary>
    public static IEnumerable<Command> Of(LabContext lab, LabScenario scenario) =>
    [
        .. scenario.Status is { } status ? [Status(lab, scenario, status)]
            : scenario.Operations.Any(kind => kind.Name == "status") ? []
            : (Command[])[ScenarioPalette.Status(lab, scenario)],
        .. scenario.Excerpts.Select(excerpt => Read(lab, scenario, excerpt)),
        .. scenario.Leading is { Stand: not null } leading ? [ElectCommand.Of(lab, scenario, leading)] : (Command[])[],
        .. scenario.Operations.Select(kind => Operation(lab, scenario, kind)),
        .. scenario.CrashMoments.IsEmpty ? [] : CrashCommands.Of(lab, scenario),
    ];

    private static Command Operation(LabContext lab, LabScenario scenario, OperationKind kind)
    {
        var command = OperationCommands.For(lab, scenario, kind);
        return !kind.NamesNode ? command : command with
        {
            Parameters = [Parameter.Node("node", "the node that does it"), .. command.Parameters.Where(parameter => parameter.Name != "node")],
            Example = command.Example.Insert($"{scenario.Name} {kind.Name}".Length, " n1"),
        };
    }

    private static Command Place(LabContext lab, LabScenario scenario) =>
        new("place", $"Starts {scenario.Name} with each kind of role on the given nodes; on all nodes by default.")
        {
            Parameters =
            [
                .. scenario.Places.Select(kind => Parameter.NodeList(kind, "these nodes").AsSwitch()),
                Parameter.Flag("fresh", "start with empty disks, as a new placement requires"),
            ],
            Example = $"{scenario.Name} place --{scenario.Places[0]} n1,n2 --{scenario.Places[^1]} n1,n2,n3 --fresh",
            GoesOn = ScenarioPalette.StillStarts,
            Handler = LabPalettes.OrFailed((c, stopped) => ScenarioPalette.Start(
                lab, scenario.Name,
                scenario.Places.Where(c.Has).ToDictionary(kind => kind, kind => ScenarioRequest.NumberOf(c.Nodes(kind))),
                c.Flag("fresh"), c, stopped)),
        };

    private static Command Status(LabContext lab, LabScenario scenario, StatusForm status) => new("status", status.Summary)
    {
        Example = $"{scenario.Name} status",
        Handler = async (c, stopped) => status.Show(
            c, await lab.Reports(scenario.Name, status.Roles, stopped).ConfigureAwait(false), await lab.Leader(scenario.Name, stopped).ConfigureAwait(false)),
    };

    private static Command Read(LabContext lab, LabScenario scenario, Excerpt excerpt) => new(excerpt.Name, excerpt.Summary)
    {
        Parameters =
        [
            Parameter.Node("node", "whose"),
            Parameter.Integer("from", "the first index; the end if omitted").AsSwitch().Between(1, long.MaxValue),
            Parameter.Integer("limit", "how many entries").AsSwitch().Between(1, FormRoutes.MostEntries).Or(FormRoutes.UsualEntries),
        ],
        Example = $"{scenario.Name} {excerpt.Name} n1 --limit=10",
        Handler = async (c, stopped) =>
        {
            var node = lab.Asked(c.Node("node"));
            var from = c.IntegerOrNull("from") is { } index ? $"from={index}&" : "";
            var path = $"{scenario.Name}/{excerpt.Name}?{from}limit={c.Integer("limit")}";
            excerpt.Show(c, node, await lab.Nodes.Read<JsonObject>(node, path, stopped).ConfigureAwait(false));
        },
    };
}
