using System.Collections;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Reads how a node deals with silent peers: its failure detectors, its split-brain resolver, and whom remoting refuses.</summary>
internal sealed class FailureReader(Akka.Cluster.Cluster cluster, Func<Akka.Actor.Address, string> nameOf)
{
    private readonly string _strategyName =
        cluster.System.Settings.Config.GetString("akka.cluster.split-brain-resolver.active-strategy", "").ToLowerInvariant();

    private ResolverView? _resolver;
    private (object? Deadline, object? Reachability, object? SeenBy) _decidedFrom;
    private string? _wouldDecide;

    public HeartbeatView[] ReadHeartbeats()
    {
        if (cluster.IsTerminated
            || Inspected.Detectors.Peek(cluster.FailureDetector) is not IReadOnlyDictionary<Akka.Actor.Address, FailureDetector> detectors)
        {
            return [];
        }

        var heartbeats = new List<HeartbeatView>();
        foreach (var (peer, detector) in detectors)
        {
            if (Inspected.LastHeartbeat.Peek(Inspected.DetectorState.Peek(detector)) is long last
                && Inspected.DetectorClock.Peek(detector) is Akka.Remote.Clock clock
                && Inspected.Phi.Peek(detector) is double phi)
            {
                var shown = phi > 0 ? Math.Round(Math.Min(phi, HeartbeatView.MaxPhi), 2) : 0;
                heartbeats.Add(new HeartbeatView(nameOf(peer), clock() - last, shown));
            }
        }

        heartbeats.Sort((a, b) => Views.CompareNames(a.Peer, b.Peer));
        return [.. heartbeats];
    }

    public ResolverView? ReadResolver(object? resolver)
    {
        if (Inspected.Strategy.Peek(resolver) is not { } strategy
            || Inspected.StableAfter.Peek(resolver) is not TimeSpan stableAfter
            || Inspected.IsResponsible.Peek(resolver) is not bool isResponsible)
        {
            return null;
        }

        if (_resolver?.IsResponsible != isResponsible)
        {
            _resolver = new ResolverView(_strategyName, (long)stableAfter.TotalMilliseconds, isResponsible)
            {
                Role = Inspected.StrategyRole.Peek(strategy) is string { Length: > 0 } role ? role : null,
            };
        }

        if (Inspected.IsSettled.Peek(strategy) is not false || Inspected.StableDeadline.Peek(resolver) is not Deadline deadline)
        {
            return _resolver;
        }

        return _resolver with
        {
            DecidesInMillis = Views.MillisUntil(deadline.When),
            DownsAllInMillis = UnstableInMillis(resolver, stableAfter),
            WouldDecide = DecisionOf(strategy, deadline),
        };
    }

    /// <returns>Null if the endpoint manager changed its table meanwhile.</returns>
    public List<RefusedPeer>? ReadRefused(object? endpointManager)
    {
        var refused = new List<RefusedPeer>();
        if (Inspected.Policies.Peek(Inspected.Endpoints.Peek(endpointManager)) is not IDictionary policies)
        {
            return refused;
        }

        try
        {
            foreach (DictionaryEntry policy in policies)
            {
                if (policy.Key is not Akka.Actor.Address peer)
                {
                    return null;
                }

                if (Inspected.QuarantinedUid.Peek(policy.Value) is int uid)
                {
                    refused.Add(new RefusedPeer(nameOf(peer), QuarantinedUid: uid));
                }
                else if (Inspected.GatedUntil.Peek(policy.Value) is Deadline { HasTimeLeft: true } gate)
                {
                    refused.Add(new RefusedPeer(nameOf(peer), GatedMillis: Views.MillisUntil(gate.When)));
                }
            }

            return refused;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    private static long? UnstableInMillis(object? resolver, TimeSpan stableAfter)
    {
        var changes = Inspected.Changes.Peek(resolver);
        return Inspected.ChangeCount.Peek(changes) is > 0L
            && Inspected.FirstChange.Peek(changes) is DateTime first
            && Inspected.UnstableAfter.Peek(resolver) is TimeSpan { Ticks: > 0 } margin
                ? Views.MillisUntil(first + stableAfter + margin)
                : null;
    }

    /// <summary>A strategy only computes its decision, from immutable sets. It is the resolver that acts on one.</summary>
    private string? DecisionOf(object strategy, object deadline)
    {
        var inputs = (deadline, Inspected.StrategyReachability.Peek(strategy), Inspected.StrategySeenBy.Peek(strategy));
        if (inputs != _decidedFrom)
        {
            _decidedFrom = inputs;
            _wouldDecide = Inspected.Decide.Peek(strategy)?.GetType().Name;
        }

        return _wouldDecide;
    }
}
