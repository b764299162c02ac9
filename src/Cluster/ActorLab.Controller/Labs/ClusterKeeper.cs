using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Controller;

/// <summary>Watches the nodes that are not in the Akka cluster yet, and does what <see cref="Founding"/> decides.</summary>
internal sealed class ClusterKeeper(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, NodePreparation setup, FaultPlans faults, ILogger log)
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
        foreach (var node in supervisor.Nodes.Where(node => node.EndedBecause?.By == EndedBy.Resolver))
        {
            if (MayEnd && !setup.HasJoined(node) && _retried.GetValueOrDefault(node.Name) != node.Starts)
            {
                _retried[node.Name] = node.Starts;
                await supervisor.StartAgain(node, "because it was ended before it had become a member").ConfigureAwait(false);
            }
        }
    }

    /// <summary>Whether nodes may be ended to form one cluster: the lab has a resolver, and their data outlives them.</summary>
    public bool MayEnd { get; init; }

    private Seq<(int Starts, NodeLife Life)> Processes => [.. supervisor.Nodes.Select(node => (node.Starts, node.Life))];

    private async Task Look(CancellationToken stopped)
    {
        if (supervisor.Nodes.All(node => node.Life != NodeLife.Running || setup.HasJoined(node)))
        {
            return;
        }

        var before = Processes;
        var living = (await survey.Statuses(stopped).ConfigureAwait(false))
            .Where(one => one.Node.Life is not (NodeLife.Stopped or NodeLife.Failed))
            .ToDictionary(one => one.Node.Name);
        foreach (var (node, _) in living.Values.Where(one => one.Answer?.ClusterStatus == "Up"))
        {
            setup.Joined(node);
        }

        var remedy = Founding.Next([.. living.Values.Select(one => CandidateOf(one.Node, one.Answer))], supervisor.Names, faults.Current, MayEnd);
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
                log.Information("{Node} founds a new Akka cluster, because no member of the last one is left", name);
                setup.Appoint(living[name].Node); // first: the request may take effect although no answer comes
                await client.Found(name, living[name].Answer!.Incarnation, stopped).ConfigureAwait(false);
                break;
            case Remedy.Restart(var names):
                await EndAll(names, "the cluster that it was joining is gone or has dropped it").ConfigureAwait(false);
                foreach (var name in names)
                {
                    await supervisor.StartAgain(living[name].Node, "because a process can join only one cluster").ConfigureAwait(false);
                }

                break;
            default:
                var (minority, majority) = (Remedy.End)remedy;
                await EndAll(minority, $"the majority {string.Join(", ", majority)} could not reach it, and may not form a second cluster beside it")
                    .ConfigureAwait(false);
                break;
        }

        Task EndAll(Set<string> names, string reason) => Task.WhenAll(names.Select(name => supervisor.End(living[name].Node, reason)));
    }

    private Candidate CandidateOf(NodeInfo node, NodeStatus? status) => new(
        node.Name,
        node.Life,
        status is null ? Membership.Unknown
            : status.ClusterStatus == "Joining" ? Membership.Joining
            : status.Members.Count > 0 || setup.HasJoined(node) ? Membership.Member
            : setup.IsFounder(node) ? Membership.Founder
            : Membership.Outside,
        status?.Members.Select(member => member.Node).ToSet() ?? []);
}
