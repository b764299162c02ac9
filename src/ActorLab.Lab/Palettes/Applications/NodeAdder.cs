using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>node add</c>. The new node's ports were set aside when the lab started, so the running agents know it already.</summary>
internal sealed class NodeAdder(
    AppNodes app, Supervisor supervisor, NodePreparation setup, DataFolder folder, FaultPlans faults, NodeStarter starter)
{
    private readonly Lock _gate = new();

    public Command Command => AkkaSyntax.Add with { GoesOn = "The node still starts: node list shows the progress.", Handler = Add };

    private async Task Add(CommandContext c, CancellationToken stopped)
    {
        var node = Register();
        if (faults.Current is not { Links.IsEmpty: true, Messages.IsEmpty: true })
        {
            // Agents have their rules peer by peer, so they need the same plan again.
            await faults.Change($"{node} is added", plan => plan, CancellationToken.None).ConfigureAwait(false);
        }

        if (!faults.Current.Cuts.IsEmpty)
        {
            c.Line($"The present partition does not name {node}, so it reaches every node.", Tone.Warn);
        }

        await starter.Start(c, node, supervisor.Start).ConfigureAwait(false);
    }

    private string Register()
    {
        lock (_gate)
        {
            if (folder.Run.State != LabState.Ready)
            {
                throw new CommandFailed("The lab is still starting: add a node when it is ready.");
            }

            if (app.Application.WhyCannotGrow() is { } reason)
            {
                throw new CommandFailed(reason);
            }

            var node = $"n{supervisor.Names.Count + 1}";
            folder.Update(run => run with { AddedNodes = run.AddedNodes + 1, Nodes = [.. run.Nodes, setup.Ports[node]] });
            supervisor.Add(node);
            app.Grow();
            return node;
        }
    }
}
