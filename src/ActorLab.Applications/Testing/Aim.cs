using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>What an <see cref="Aim"/> does.</summary>
internal enum Blow
{
    /// <summary>Ends all cuts.</summary>
    Heal,

    /// <summary>Kills the node where the moment happened.</summary>
    Crash,

    /// <summary>Cuts that node off.</summary>
    Isolate,
}

/// <summary>A fault that strikes just as the cluster decides something. Faults at random times seldom meet such a moment.</summary>
/// <param name="From">It waits for the first such moment after this time.</param>
/// <param name="When">Which kind of moment.</param>
/// <param name="Delay">How long after the moment it strikes.</param>
/// <param name="Does">What it does.</param>
/// <param name="For">How long a crash or a cut lasts.</param>
internal sealed record Aim(TimeSpan From, Moment When, TimeSpan Delay, Blow Does, TimeSpan For)
{
    /// <param name="reports">Tells of the moments.</param>
    /// <param name="nodes">All of them.</param>
    /// <param name="target">Is struck.</param>
    /// <param name="struck">Told of the strike, as a clause.</param>
    /// <param name="stopped">Ends the waiting.</param>
    public async Task Strike(AgentReports reports, Set<NodeId> nodes, IFaultTarget target, Action<string> struck, CancellationToken stopped)
    {
        await Task.Delay(From, stopped).ConfigureAwait(false);
        var node = new NodeId(await Await(reports, stopped).ConfigureAwait(false));
        await Task.Delay(Delay, stopped).ConfigureAwait(false);
        var links = nodes.Remove(node).SelectMany(other => new[] { new Link(node, other), new Link(other, node) }).ToSet();
        (FaultAction Fault, FaultAction Repair) blow = Does switch
        {
            Blow.Crash => (new FaultAction.Crash(node), new FaultAction.Restart(node)),
            Blow.Isolate => (new FaultAction.Cut(links), new FaultAction.Heal()),
            _ => (new FaultAction.Heal(), new FaultAction.Heal()),
        };
        struck($"{Delay.TotalSeconds:0.00} s after {node} " + When switch
        {
            Moment.Decision => "decided",
            Moment.MemberChange => "changed a member's status",
            _ => "started a singleton",
        });
        await target.Strike(blow.Fault, stopped).ConfigureAwait(false);
        if (Does != Blow.Heal)
        {
            await Task.Delay(For, stopped).ConfigureAwait(false);
            await target.Strike(blow.Repair, stopped).ConfigureAwait(false);
        }
    }

    private async Task<string> Await(AgentReports reports, CancellationToken stopped)
    {
        var where = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        void Hear(Moment moment, string node) => _ = moment == When && where.TrySetResult(node);
        reports.Happened += Hear;
        try
        {
            return await where.Task.WaitAsync(stopped).ConfigureAwait(false);
        }
        finally
        {
            reports.Happened -= Hear;
        }
    }
}
