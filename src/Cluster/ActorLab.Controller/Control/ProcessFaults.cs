using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Starts a node with the given call of the supervisor, and waits until it is ready.</summary>
/// <returns>The words that follow its name in the answer.</returns>
public delegate Task<string> AwaitedStart(Action<string> progress, string node, Func<string, Task> start);

/// <summary>Injects faults into real processes. The supervisor and the plans write them to <see cref="Supervisor.Record"/>.</summary>
public sealed class ProcessFaults(Supervisor supervisor, FaultPlans plans) : IClockHost
{
    /// <summary>Null if a start is done as soon as there is a process.</summary>
    public AwaitedStart? AwaitedStart { get; init; }

    public TimeSpan ConfiguredClockBound { get; init; }

    public Set<NodeId> Ids => [.. supervisor.Names.Select(name => new NodeId(name))];

    public FaultPlan InForce => plans.Current;

    public long ClockBound => (long)(InForce.Clocks.Bound ?? ConfiguredClockBound).TotalMicroseconds;

    public async Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        switch (request.Actions)
        {
            case [FaultAction.Crash(var node)]:
                var pid = supervisor[node.Name].Pid;
                await supervisor.Kill(node.Name).ConfigureAwait(false);
                return new(AnswerText.Killed(node.Name, pid));
            case [FaultAction.Stop(var node)]:
                var limit = Durations.Format(supervisor.StopLimit);
                return new(await supervisor.Stop(node.Name).ConfigureAwait(false) ? null : $" did not stop within {limit} and was killed");
            case [FaultAction.Restart(var node)]:
                return await Start(request, node, supervisor.Start).ConfigureAwait(false);
            case [FaultAction.Reboot(var node)]:
                return await Start(request, node, supervisor.Restart).ConfigureAwait(false);
            case [FaultAction.Pause(var node)]:
                await supervisor.Pause(node.Name).ConfigureAwait(false);
                return new();
            case [FaultAction.Resume(var node)]:
                await supervisor.Resume(node.Name).ConfigureAwait(false);
                return new();
            case [FaultAction.Starve(var node, var share)]:
                await supervisor.Starve(node.Name, share).ConfigureAwait(false);
                return new();
            default:
                var what = request.What ?? string.Join("; ", request.Actions.Select(FaultWords.Of));
                var applying = request.Actions is [FaultAction.Flap flap]
                    ? plans.Flap(what, new Flapping(flap.Links, [], flap.Period), cancellationToken)
                    : plans.Apply(what, _ => request.Actions, cancellationToken);
                return new() { Unconfirmed = (await applying.ConfigureAwait(false)).Missing };
        }
    }

    public List<ClockSkew> Clocks()
    {
        var now = TraceRing.Now;
        return [.. Ids.Select(InForce.Clocks.SkewOf).Select(skew => skew with { Offset = skew.OffsetAt(now), Since = now })];
    }

    public long LastingDriftOf(NodeId node) => InForce.Clocks.SkewOf(node).Drift;

    public Task<Injected> SetClockBound(TimeSpan? bound, string what, CancellationToken cancellationToken) =>
        ConfigureClocks(what, clocks => clocks with { Bound = bound, Source = bound is null ? null : clocks.Source }, cancellationToken);

    /// <summary>Changes what the roles assume about their clocks, which is no fault.</summary>
    public async Task<Injected> ConfigureClocks(string what, Func<ClockPlan, ClockPlan> edit, CancellationToken cancellationToken)
    {
        var changing = plans.Change(what, plan => plan with { Clocks = edit(plan.Clocks) }, cancellationToken);
        return new() { Unconfirmed = (await changing.ConfigureAwait(false)).Missing };
    }

    private async Task<Injected> Start(FaultRequest request, NodeId node, Func<string, Task> start)
    {
        if (AwaitedStart is not null)
        {
            return new(await AwaitedStart(request.Progress, node.Name, start).ConfigureAwait(false));
        }

        await start(node.Name).ConfigureAwait(false);
        return new();
    }
}
