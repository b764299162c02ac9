using System.Diagnostics;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>
/// A shard region registers up to some seconds after its node is up. Operations that come sooner put all shards on the first node,
/// and leave the faults of the other nodes nothing to strike.
/// </summary>
public static class RegionWait
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    /// <summary>Also ends after the limit: a region that never registers, or a node that has ended, is left to the judges.</summary>
    public static async Task UntilRegistered(
        NodeClient client, IEnumerable<string> nodes, Action<string> progress, Action<string> warn, CancellationToken stopped)
    {
        var clock = Stopwatch.StartNew();
        foreach (var node in nodes)
        {
            while (await IsPending(client, node, stopped).ConfigureAwait(false))
            {
                if (clock.Elapsed > Limit)
                {
                    warn($"The shard regions of {node} have not all registered after {Limit.TotalSeconds} s. The test begins anyway.");
                    return;
                }

                progress($"waiting for the shard regions of {node} to register");
                await Task.Delay(Poll, stopped).ConfigureAwait(false);
            }
        }
    }

    private static async Task<bool> IsPending(NodeClient client, string node, CancellationToken stopped)
    {
        try
        {
            return !await client.Read<bool>(node, "regions-registered", stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e)
        {
            return !e.NeverAsked; // it is busy, not down
        }
    }
}
