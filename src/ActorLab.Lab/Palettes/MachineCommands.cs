using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The part of the <c>node</c> palette that is about machines.</summary>
internal static class MachineCommands
{
    public static IEnumerable<Command> For(LabContext lab) =>
    [
        new Command("invite", "Prints the line that lets one more machine join a lab that was started with --listen.")
        {
            Example = "node invite",
            Handler = (c, _) =>
            {
                c.Line(lab.Machines.RequireDoor().Invite());
                return Task.CompletedTask;
            },
        },
        new Command("forget", "Removes a machine that has no nodes; it needs a new code to join again.")
        {
            Parameters = [Parameter.Text("machine", "its name, as node list shows it", 100)],
            Example = "node forget ada",
            Handler = async (c, _) =>
            {
                await lab.Machines.RequireDoor().Forget(c.Text("machine")).ConfigureAwait(false);
                c.Line(Cell.Strong(c.Text("machine")), " is no longer part of this lab");
            },
        },
    ];

    /// <summary>Shows nothing for a lab on one machine.</summary>
    public static void List(LabContext lab, CommandContext c)
    {
        if (lab.Machines.Door is not { } door)
        {
            return;
        }

        c.Table(
            ["machine", "address", "state", "nodes", Column.Right("cores"), "clock offset"],
            door.Machines.Select(machine => new Cell[]
            {
                Cell.Strong(machine.Name), $"{machine.Known.EndPoint}", StateOf(machine), NodesOn(machine.Name), machine.Known.Cores, OffsetOf(machine.Clock),
            }).Prepend([Cell.Strong(MachineIdentity.ConsoleName), $"{door.EndPoint}", Cell.Good("up"), NodesOn(MachineIdentity.ConsoleName), Environment.ProcessorCount, ""]));

        string NodesOn(string machine) => lab.Folder.Run.Nodes.Count == 0 ? "" : string.Join(",", NodePlacement.NodesOn(lab.Folder, machine));
    }

    private static Cell StateOf(JoinedMachine machine) =>
        machine.IsPresent ? Cell.Good("up")
        : machine.LostAt is { } lost ? Cell.Bad($"unreachable for {LabPalettes.Since(DateTimeOffset.Now - lost)}")
        : Cell.Dim("absent");

    private static string OffsetOf(ClockComparison? clock) =>
        clock is null ? "" : $"{clock.Offset.TotalMilliseconds:+#,0.0;-#,0.0;0.0} ms ± {clock.Error.TotalMilliseconds:0.0}";
}
