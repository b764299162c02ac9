using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>Answers and status as people see them.</summary>
internal static class MutexShow
{
    public static void Answer(string palette, OutputWriter c, JsonObject body)
    {
        if ((string?)body["inside"] is { } node)
        {
            c.Line(Cell.Good($"{node} is inside"), $" until {palette} leave --node {node}");
        }
        else if (body["lost"] is { } lost)
        {
            c.Line(
                $"{Counted.Of((long)body["increments"]!, "increment")} took the counter from {body["from"]} to {body["to"]}: ",
                (long)lost == 0 ? Cell.Good("none was lost") : Cell.Bad($"{Counted.Of((long)lost, "was", "were")} lost"));
        }
        else
        {
            c.Line("done");
        }
    }

    public static void Status(OutputWriter c, Seq<RoleReport> nodes, LeaderInTerm? leader) => c.Table(
        ["node", "state", "critical section", Column.Right("request"), "waits for", "defers", Column.Right("to do")],
        nodes.Select(node => node.Facts is { } facts
            ? new Cell[]
            {
                Cell.Strong(node.Node), node.Life, PhaseOf((string)facts["phase"]!), (long)facts["request"]!, (string?)facts["waits for"],
                (string?)facts["defers"], (long)facts["to do"]!,
            }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", "", "", "", ""]));

    private static Cell PhaseOf(string phase) => phase switch
    {
        "inside" => Cell.Good(phase),
        "waiting" => Cell.Warn(phase),
        _ => Cell.Dim(phase),
    };
}
