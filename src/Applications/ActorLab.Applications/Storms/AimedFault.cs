using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>What an <see cref="AimedFault"/> does.</summary>
public enum AimedAction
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
public sealed record AimedFault(TimeSpan From, Moment When, TimeSpan Delay, AimedAction Does, TimeSpan For)
{
    /// <summary>Waits for the moment, and strikes. <paramref name="struck"/> gets a clause that says what it followed.</summary>
    public async Task Strike(AgentReports reports, Set<NodeId> nodes, IFaultTarget target, Action<string> struck, CancellationToken stopped)
    {
        await Task.Delay(From, stopped).ConfigureAwait(false);
        var node = new NodeId(Agent.Twins.PlaceOf(await Await(reports, stopped).ConfigureAwait(false)));
        await Task.Delay(Delay, stopped).ConfigureAwait(false);
        var links = Partition.Isolate(nodes, node);
        (FaultAction Fault, FaultAction Repair) actions = Does switch
        {
            AimedAction.Crash => (new FaultAction.Crash(node), new FaultAction.Restart(node)),
            AimedAction.Isolate => (new FaultAction.Cut(links), new FaultAction.Heal()),
            _ => (new FaultAction.Heal(), new FaultAction.Heal()),
        };
        struck($"{Delay.TotalSeconds:0.00} s after {node} " + When switch
        {
            Moment.Decision => "decided",
            Moment.MemberChange => "changed a member's status",
            _ => "started a singleton",
        });
        await target.Strike(actions.Fault, stopped).ConfigureAwait(false);
        if (Does != AimedAction.Heal)
        {
            await Task.Delay(For, stopped).ConfigureAwait(false);
            await target.Strike(actions.Repair, stopped).ConfigureAwait(false);
        }
    }

    private async Task<string> Await(AgentReports reports, CancellationToken stopped)
    {
        var where = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        reports.Happened += Hear;
        try
        {
            return await where.Task.WaitAsync(stopped).ConfigureAwait(false);
        }
        finally
        {
            reports.Happened -= Hear;
        }

        void Hear(Moment moment, string node)
        {
            if (moment == When)
            {
                where.TrySetResult(node);
            }
        }
    }
}
