using System.Text.Json;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live</c>: the link to the live page, and what the page can do that no other palette does.</summary>
internal abstract class LivePalette(LiveLab live)
{
    private const string LoadSummary = "Sends a scenario's commands to its nodes at a steady rate.";

    protected static readonly Parameter Scenario = Parameter.Text("scenario", "a running scenario", 100);

    protected LiveLab Live => live;

    protected Command Link => new("link", "Prints a new link to the live page. It works once, within an hour.")
    {
        Parameters = [Parameter.Flag("watch", "a link for a class instead: it only watches, in any number of browsers, for twelve hours")],
        Example = "live link",
        Handler = Command.AtOnce(c => c.Line(live.NewLink(c.Flag("watch")))),
    };

    protected Command Close => new("close", "Ends the sessions of all open pages, and all unused links.")
    {
        Example = "live close",
        Handler = Command.AtOnce(c =>
        {
            live.Access.CloseAll();
            c.Line("all sessions and links are closed");
        }),
    };

    protected Command Plan => new("plan", "Prints the lab's faults so far, with their times, as a plan for fault run.")
    {
        Example = "live plan",
        Handler = Command.AtOnce(c => c.Data(live.Record.ToPlan() is { Schedule.IsEmpty: false } plan
            ? JsonSerializer.SerializeToNode(plan, FaultJson.Options)!.AsObject()
            : throw new CommandFailed("There has been no fault yet: kill a node or cut a link first."))),
    };

    protected static Command Load(string example, Action<string, int> setRate) => Load(example, (scenario, rate, _) =>
    {
        setRate(scenario, rate);
        return Task.CompletedTask;
    });

    protected static Command Load(string example, Func<string, int, CancellationToken, Task> setRate) => new("load", LoadSummary)
    {
        Parameters = [Scenario, Parameter.Integer("rate", "commands a second; 0 stops the load").Between(0, SteadyLoads.MaxRate)],
        Example = $"live load {example} 10",
        Handler = async (c, stopped) =>
        {
            var rate = (int)c.Integer("rate");
            await setRate(c.Text("scenario"), rate, stopped).ConfigureAwait(false);
            c.Line(rate == 0 ? "the load is off" : $"{Counted.Of(rate, "command")} a second");
        },
    };

    protected static void Show(CommandContext c, IReadOnlyList<RunFinding> verdicts) => VerdictTable.Show(c, verdicts, LivePicture.TimeOf);
}
