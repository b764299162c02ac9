using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The part of the <c>node</c> palette that is about machines.</summary>
internal sealed class MachineCommands(LabMachines machines, DataFolder folder)
{
    public IEnumerable<Command> All =>
    [
        new Command("invite", "Prints the line that lets one more machine join a lab that was started with --listen.")
        {
            Example = "node invite",
            Handler = Command.AtOnce(c => c.Line(machines.RequireDoor().Invite())),
        },
        new Command("forget", "Removes a machine that has no nodes; it needs a new code to join again.")
        {
            Parameters = [Parameter.Text("machine", "its name, as node list shows it", 100)],
            Example = "node forget ada",
            Handler = async (c, _) =>
            {
                await machines.RequireDoor().Forget(c.Text("machine")).ConfigureAwait(false);
                c.Line(Cell.Strong(c.Text("machine")), " is no longer part of this lab");
            },
        },
    ];

    /// <summary>Shows nothing for a lab on one machine.</summary>
    public void List(CommandContext c)
    {
        if (machines.Door is not { } door)
        {
            return;
        }

        c.Table(
            ["machine", "address", "state", "nodes", Column.Right("cores"), "clock offset"],
            door.Machines.Select(machine => new Cell[]
            {
                Cell.Strong(machine.Name), $"{machine.Known.EndPoint}", StateOf(machine), NodesOn(machine.Name), machine.Known.Cores, OffsetOf(machine.Clock),
            }).Prepend([Cell.Strong(MachineIdentity.ConsoleName), $"{door.EndPoint}", Cell.Good("up"), NodesOn(MachineIdentity.ConsoleName), Environment.ProcessorCount, ""]));

        string NodesOn(string machine) => folder.Run.Nodes.Count == 0 ? "" : string.Join(",", NodePlacement.NodesOn(folder, machine));
    }

    private static Cell StateOf(JoinedMachine machine) =>
        machine.IsPresent ? Cell.Good("up")
        : machine.LostAt is { } lost ? Cell.Bad($"unreachable for {Uptime.Text(DateTimeOffset.Now - lost)}")
        : Cell.Dim("absent");

    private static string OffsetOf(ClockComparison? clock) =>
        clock is null ? "" : $"{clock.Offset.TotalMilliseconds:+#,0.0;-#,0.0;0.0} ms ± {clock.Error.TotalMilliseconds:0.0}";
}
