using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The commands of <c>clocks</c> that change what <c>turn.Clock</c> shows.</summary>
internal sealed class SkewCommands(ProcessFaults host, ScenarioBoard board)
{
    private const string Local = "local";

    private readonly ClockFaultCommands _clocks = new(() => host);

    public IReadOnlyList<Command> All =>
    [
        .. _clocks.All,
        new("source", "Lets a running time service correct the clocks of all other scenarios.")
        {
            Parameters = [Parameter.Text("scenario", $"the time service, or {Local} for each node's own clock", 100)],
            Example = $"clocks source {Local}",
            Handler = Source,
        },
    ];

    private Task Source(CommandContext c, CancellationToken stopped)
    {
        var name = c.Text("scenario");
        if (name == Local)
        {
            return Change(c, "each node reads its own clock", plan => plan with { Source = null }, stopped);
        }

        board.RequireRunning(name);
        return board.Build(name).Placements.Any(placement => placement.Role.StateType.IsAssignableTo(typeof(ITimeSource)))
            ? Change(c, $"{name} corrects the clocks", plan => plan with { Source = name }, stopped)
            : throw new BadInput($"{name} is not a time service: none of its roles has a state that is an {nameof(ITimeSource)}.");
    }

    private Task Change(CommandContext c, string what, Func<ClockPlan, ClockPlan> edit, CancellationToken stopped) =>
        _clocks.Report(c, what, host.ConfigureClocks(what, edit, stopped));
}
