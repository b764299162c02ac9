using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Tickets;

/// <summary>The commands and the status of the dispensers.</summary>
internal static class TicketsOnCluster
{
    private const int MaxListed = 8;

    private static readonly OperationParameter Key = new("key", "which dispenser", EntityKind.MaxKeyLength, Example: "bakery");

    public static Seq<OperationKind> Operations { get; } =
    [
        Operation("take", "Takes the next ticket of a dispenser, which is created if it is new.", TicketClient.RoleName, key => new TicketCommand(key, true)),
        Operation("last", "Shows the last ticket of a dispenser.", TicketClient.RoleName, key => new TicketCommand(key, false)),
        Operation("move", "Moves a dispenser to the node given with --node.", Dispenser.Kind.RegionRole, key => new MoveHere(key)),
    ];

    public static ClusterForm Form { get; } = new(
        TicketsScenario.Name,
        "Ticket dispensers that are created by key and move between nodes.",
        request => request.Parameters.IsEmpty
            ? TicketsScenario.OnNodes(request.Nodes.ToSet())
            : throw new FormatException("tickets takes no parameters on a cluster: it runs on all nodes."))
    {
        FirstCommand = "tickets take bakery",
        Operations = Operations,
        Inspectors = Map.Of<string, Inspector>((Dispenser.Kind.RegionRole, Inspect)),
        Reads = command => command is TicketCommand { Takes: false },
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = reply is Owner ? $"now on {reply}" : $"ticket {reply}" }),
        Status = new StatusForm("Which dispensers each node believes it owns.", Dispenser.Kind.RegionRole, Status),
        Live = new LiveForm
        {
            Legend = "Each dispenser has a colour. The journal decides who owns it; a node that was cut off may still believe that it does.",
            Rows = RowsOf,
            Caption = state => state is JournalState<DispenserDisk> ? "journal" : null,
        },
    };

    private static OperationKind Operation(string name, string summary, string role, Func<string, object> command) =>
        new(name, summary, [Key], role, given => command(EntityKind.ValidKey(given.FindOr(Key.Name, ""))))
        {
            WhenLate = _ => "A dispenser answers only while it can reach the journal, which is on the first node.",
        };

    private static Seq<StateRow> RowsOf(object state) => state switch
    {
        RegionState<DispenserState, DispenserDisk, TicketMessage> region =>
        [
            new("believes that it owns", [.. region.Slots.Values.Where(slot => slot.Resident is not null).Take(MaxListed)
                .Select(slot => CellOf(slot.Key, slot.Resident!.State.Disk, $"epoch {slot.Owner.Epoch}"))]),
        ],
        JournalState<DispenserDisk> journal =>
            [new("journal", [.. journal.Disk.Rows.Take(MaxListed).Select(row => CellOf(row.Key, row.Value.Disk, $"{row.Value.Owner}"))])],
        _ => [],
    };

    private static StateCell CellOf(string key, DispenserDisk? disk, string owner) =>
        new($"{SafeText.Shorten(key, 20)}: ticket {disk?.Last ?? 0}, {owner}", key.Sum(letter => letter));

    private static Seq<Fact> Inspect(object state)
    {
        var here = ((RegionState<DispenserState, DispenserDisk, TicketMessage>)state).Slots.Values.Where(slot => slot.Resident is not null).ToList();
        var listed = here.Take(MaxListed).Select(slot => $"{slot.Key} (epoch {slot.Owner.Epoch})").Concat(here.Count > MaxListed ? ["..."] : []);
        return [new("dispensers", here.Count), new("keys", here.Count == 0 ? null : string.Join(", ", listed))];
    }

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader) => output.Table(
        ["node", "state", Column.Right("dispensers"), "keys"],
        nodes.Select(node => node.Facts is { } facts
            ? new Cell[] { Cell.Strong(node.Node), node.Life, (long)facts["dispensers"]!, (string?)facts["keys"] }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", ""]));
}
