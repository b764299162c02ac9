using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>Injects typed faults into the simulator, which reports them with its own random ones: see <see cref="Scene.Faults"/>.</summary>
internal sealed class SimulatorFaults(SimulationRun run, TimeSpan configuredClockBound) : IClockHost
{
    private readonly Dictionary<string, long> _typedDrifts = [];

    public Set<NodeId> Ids => [.. run.Places.Nodes.Select(node => node.Id)];

    public FaultPlan InForce => FaultPlan.None with { Cuts = run.Cuts, Links = run.Rules };

    public long ClockBound => run.Places.Nodes[0].Clock.Bound ?? (long)configuredClockBound.TotalMicroseconds;

    public Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        var node = request.Actions is [IOfNode only] ? run.Places.NodeAt(only.Node) : null;
        var wasDown = node is { IsUp: false };
        if (request.Actions is [FaultAction.Resume] && node is { IsUp: true, IsPaused: false })
        {
            return Task.FromResult(new Injected(" is not paused"));
        }

        Array.ForEach(request.Actions, Apply);
        return Task.FromResult(new Injected(wasDown && node is { IsUp: false } ? " is down" : null));
    }

    public List<ClockSkew> Clocks()
    {
        var now = (long)run.Now.TotalMicroseconds;
        return [.. run.Places.Nodes.Select(node => new ClockSkew(node.Id, node.Clock.OffsetAt(now), node.Clock.DriftPerSecond, now))];
    }

    /// <summary>A drift from a random fault does not stay, as released links expect.</summary>
    public long LastingDriftOf(NodeId node) => _typedDrifts.GetValueOrDefault(node.Name);

    public Task<Injected> SetClockBound(TimeSpan? bound, string what, CancellationToken cancellationToken)
    {
        foreach (var node in run.Places.Nodes)
        {
            node.Clock.Bound = (long?)bound?.TotalMicroseconds;
        }

        return Task.FromResult(new Injected());
    }

    private void Apply(FaultAction action)
    {
        switch (action)
        {
            case FaultAction.Reboot(var node):
                run.Strike(new FaultAction.Crash(node));
                run.Strike(new FaultAction.Restart(node));
                break;
            case FaultAction.Clock clock:
                _typedDrifts[clock.Node.Name] = (long)clock.DriftPerSecond.TotalMicroseconds;
                run.Strike(action);
                break;
            case FaultAction.Crash or FaultAction.Restart or FaultAction.Pause or FaultAction.Resume:
            case FaultAction.Cut or FaultAction.Heal or FaultAction.SetLinks:
                run.Strike(action);
                break;
            default:
                throw IFaultHost.Lacks("The simulator", action);
        }
    }
}
