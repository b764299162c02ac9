using Google.Protobuf;

namespace ActorLab.Agent;

/// <summary>
/// Notices when the two connections with a peer are crossed. Once a peer has connected, Akka reads only that connection, and no longer
/// its own. If the peer has abandoned it and writes to the other one, this node is deaf, and heartbeats keep both open for good.
/// A race between two threads here only delays the report.
/// </summary>
/// <param name="peer">Its name.</param>
public sealed class CrossingWatch(string peer)
{
    /// <summary>Once can be chance, when a connection is being replaced.</summary>
    private const int Heartbeats = 2;

    private bool _hasUnread;
    private int _idleBeats;

    /// <param name="packet">It has arrived from the peer.</param>
    /// <param name="isOutbound">Whether it came on a connection that this node opened.</param>
    public void Hear(ByteString packet, bool isOutbound)
    {
        if (AkkaPackets.IsMessage(packet))
        {
            _hasUnread = isOutbound;
            _idleBeats = isOutbound ? _idleBeats : 0;
        }
        else if (!isOutbound && _hasUnread && AkkaPackets.IsHeartbeat(packet))
        {
            _hasUnread = false;
            if (++_idleBeats % Heartbeats == 0)
            {
                AgentEvent.Tell(AgentEventKind.Crossed, peer);
            }
        }
    }
}
