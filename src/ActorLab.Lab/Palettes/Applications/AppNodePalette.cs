using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>node</c> for an application, whose nodes can come back with another program.</summary>
internal sealed class AppNodePalette(
    AppNodes app, Supervisor supervisor, DataFolder folder, IFaultHost host, NodeStarter starter, NodeAdder adder,
    MachineCommands machines, ILogger log)
    : AkkaNodePalette(supervisor, folder, host, machines, log)
{
    protected override string ClientPort => "http";

    protected override IEnumerable<Command> OwnCommands => [adder.Command, .. base.OwnCommands];

    protected override Command Stop => base.Stop with
    {
        Handler = (c, stopped) =>
        {
            foreach (var node in c.Nodes("nodes"))
            {
                c.Progress($"{node} has {Durations.Format(Supervisor.StopLimit)} to exit");
            }

            return base.Stop.Handler!(c, stopped);
        },
    };

    protected override Command Restart => base.Restart with
    {
        Parameters =
        [
            .. base.Restart.Parameters,
            Parameter.Text("app", "the project or dll to run from now on; a relative path begins where lab up ran", 1_000).AsSwitch(),
        ],
        TimeLimit = TimeSpan.FromMinutes(20),
        Handler = (c, stopped) => c.TextOrNull("app") is { } path ? Upgrade(c, path, stopped) : base.Restart.Handler!(c, stopped),
        GoesOn = "A node that is restarting still starts again: node list shows what each node runs.",
    };

    protected override void List(CommandContext c)
    {
        base.List(c);
        foreach (var same in Supervisor.Names.GroupBy(node => app.ProgramOf(node).Path))
        {
            c.Line($"{string.Join(", ", same)}: {same.Key}", Tone.Dim);
        }
    }

    /// <summary>The program is built first, so a mistake stops no node.</summary>
    private async Task Upgrade(CommandContext c, string path, CancellationToken stopped)
    {
        var built = await AppBuild.Of(path, c.Progress, stopped).ConfigureAwait(false);
        if (built.IsDescription)
        {
            throw new BadInput($"{path} is a description: name the program itself.");
        }

        foreach (var node in c.Nodes("nodes"))
        {
            Log.Information("node restart {Node} with {Library}", node, built.Library);
            app.Replace(node, built.Library);
            await starter.Start(c, node, Supervisor.Restart).ConfigureAwait(false);

            // If the next node left before this one is back, an upgrade could take the cluster's last member away.
            await starter.UntilUp(c, node, stopped).ConfigureAwait(false);
        }
    }
}
