using ActorLab.Applications;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

// Hands faults to the worker. Nothing waits: the next moment has what has followed.
internal sealed partial class PlayedNodes
{
    public Set<NodeId> Ids => [.. Standing.Nodes.Select(node => new NodeId(node.Name))];

    public FaultPlan InForce { get; private set; } = FaultPlan.None;

    public FaultRecord Record { get; } = new();

    public int LastRule { get; private set; }

    public LinkRule Admit(LinkRule rule)
    {
        AgentPlan.Require(rule);
        return rule with { Id = $"l{++LastRule}" };
    }

    public Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        RequireServing();
        var (actions, remark) = request.Actions is [var only] ? Resolve(only) : (request.Actions, null);
        if (actions.Length > 0)
        {
            var disarmed = actions.OfType<FaultAction.Disarm>().Select(disarm => disarm.Node.Name);
            Order(new PlayOrder.Strike([.. actions.Where(action => action is not FaultAction.Disarm)], [.. disarmed]));
        }

        return Task.FromResult(new Injected(remark));
    }

    /// <summary>What an action comes to for a node as it is now, and the <see cref="Injected.Remark"/>.</summary>
    private (FaultAction[] Actions, string? Remark) Resolve(FaultAction action)
    {
        var life = Array.Find(Standing.Nodes, node => node.Name == (action as IOfNode)?.Node.Name)?.Life;
        return action switch
        {
            FaultAction.Restart when life != NodeState.Down => ([], $" is {life?.ToWord()} already"),
            FaultAction.Restart => ([action], " is starting"),
            FaultAction.Reboot(var node) => ([new FaultAction.Crash(node), new FaultAction.Restart(node)], " is starting"),
            FaultAction.Crash or FaultAction.Stop or FaultAction.Pause or FaultAction.Resume when life == NodeState.Down =>
                ([], " is down"),
            FaultAction.Stop(var node) => ([new FaultAction.Resume(node), action], " is shutting down"),
            FaultAction.Resume when life != NodeState.Paused => ([], " is not paused"),
            _ => ([action], null),
        };
    }
}
