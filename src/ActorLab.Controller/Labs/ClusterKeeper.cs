using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Watches the nodes that are not in the Akka cluster yet, and does what <see cref="Founding"/> decides.</summary>
internal sealed class ClusterKeeper(LabParts lab)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Nodes answer at different moments and gossip takes time, so a remedy has to be right for a while.</summary>
    private static TimeSpan PatienceFor(Remedy remedy) => TimeSpan.FromSeconds(remedy switch
    {
        Remedy.Found => 1,
        Remedy.Restart => 5,
        _ => 12, // the resolver comes first
    });

    private readonly Dictionary<string, int> _retried = new(StringComparer.Ordinal);
    private (Remedy? Remedy, Seq<(int Starts, NodeLife Life)> Processes) _plan;
    private long _plannedAt;

    public async Task Run(CancellationToken stopped)
    {
        while (!stopped.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(Pause, stopped).ConfigureAwait(false);
                await RestartJoiners().ConfigureAwait(false);
                await Look(stopped).ConfigureAwait(false);
            }
            catch (Exception e) when (e is NodeSilent or CommandFailed or OperationCanceledException)
            {
                // The next look tries again, unless the lab is ending.
            }
        }
    }

    /// <summary>A node that knocks at a dying cluster is ended with it, although its user has only just started it.</summary>
    private async Task RestartJoiners()
    {
        foreach (var node in lab.Supervisor.Nodes.Where(node => node.EndedBecause?.Contains(Downing.ByResolver, StringComparison.Ordinal) == true))
        {
            if (MayEnd && !lab.Setup.HasJoined(node) && _retried.GetValueOrDefault(node.Name) != node.Starts)
            {
                _retried[node.Name] = node.Starts;
                await lab.Supervisor.StartAgain(node, "because it was ended before it had become a member").ConfigureAwait(false);
            }
        }
    }

    private bool MayEnd => lab.HasResolver && lab.Options.Shape.Store != "memory";

    private Seq<(int Starts, NodeLife Life)> Processes => [.. lab.Supervisor.Nodes.Select(node => (node.Starts, node.Life))];

    private async Task Look(CancellationToken stopped)
    {
        if (lab.Supervisor.Nodes.All(node => node.Life != NodeLife.Running || lab.Setup.HasJoined(node)))
        {
            return;
        }

        var before = Processes;
        var living = (await lab.Survey.Statuses(stopped).ConfigureAwait(false))
            .Where(one => one.Node.Life is not (NodeLife.Stopped or NodeLife.Failed))
            .ToDictionary(one => one.Node.Name);
        foreach (var (node, _) in living.Values.Where(one => one.Answer?.ClusterStatus == "Up"))
        {
            lab.Setup.Joined(node);
        }

        var remedy = Founding.Next([.. living.Values.Select(one => CandidateOf(one.Node, one.Answer))], lab.Supervisor.Names, lab.Faults.Current, MayEnd);
        if (_plan != (remedy, before) || Processes != before)
        {
            (_plan, _plannedAt) = ((remedy, before), Stopwatch.GetTimestamp());
        }
        else if (remedy is not null && Stopwatch.GetElapsedTime(_plannedAt) >= PatienceFor(remedy))
        {
            await Apply(remedy, living, stopped).ConfigureAwait(false);
        }
    }

    private async Task Apply(Remedy remedy, Dictionary<string, (NodeInfo Node, NodeStatus? Answer)> living, CancellationToken stopped)
    {
        switch (remedy)
        {
            case Remedy.Found(var name):
                lab.Log.Information("{Node} founds a new Akka cluster, because no member of the last one is left", name);
                lab.Setup.Appoint(living[name].Node); // first: the request may take effect although no answer comes
                await lab.Nodes.Found(name, living[name].Answer!.Incarnation, stopped).ConfigureAwait(false);
                break;
            case Remedy.Restart(var names):
                await EndAll(names, "the cluster that it was joining is gone or has dropped it").ConfigureAwait(false);
                foreach (var name in names)
                {
                    await lab.Supervisor.StartAgain(living[name].Node, "because a process can join only one cluster").ConfigureAwait(false);
                }

                break;
            default:
                var (minority, majority) = (Remedy.End)remedy;
                await EndAll(minority, $"the majority {string.Join(", ", majority)} could not reach it, and may not form a second cluster beside it")
                    .ConfigureAwait(false);
                break;
        }

        Task EndAll(Set<string> names, string reason) => Task.WhenAll(names.Select(name => lab.Supervisor.End(living[name].Node, reason)));
    }

    private Candidate CandidateOf(NodeInfo node, NodeStatus? status) => new(
        node.Name,
        node.Life,
        status is null ? Membership.Unknown
            : status.ClusterStatus == "Joining" ? Membership.Joining
            : status.Members.Count > 0 || lab.Setup.HasJoined(node) ? Membership.Member
            : lab.Setup.IsFounder(node) ? Membership.Founder
            : Membership.Outside,
        status?.Members.Select(member => member.Node).ToSet() ?? []);
}
