using System.Collections;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Reads how a node deals with silent peers: its failure detectors, and whom remoting refuses.</summary>
internal sealed class FailureReader(Akka.Cluster.Cluster cluster, Func<Akka.Actor.Address, string> nameOf)
{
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
}
