using System.Reflection;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Asks a new shard region's message extractor for the shards of a few entity ids, so that the lab can compare the nodes. Regions that
/// disagree may start an entity twice, pass its messages around for ever, or work by luck, so watching the entities is not enough.
/// </summary>
internal static class ShardSamples
{
    /// <summary>An extractor may parse its ids, so some are numbers and some are GUIDs.</summary>
    private static readonly string[] EntityIds =
    [
        .. Enumerable.Range(1, 8).Select(number => $"{number}"),
        .. Enumerable.Range(1, 8).Select(number => $"00000000-0000-0000-0000-00000000000{number}"),
    ];

    /// <param name="actor">Any actor that has just started.</param>
    public static void TellIfRegion(IActorRef actor)
    {
        if (!ActorTree.IsHostingRegion(actor))
        {
            return;
        }

        var cell = ((ActorRefWithCell)actor).Underlying;
        foreach (var argument in cell.Props.Arguments)
        {
            var extractor = argument?.GetType().GetInterface("IMessageExtractor");
            if (extractor?.GetMethod("ShardId", [typeof(string), typeof(object)]) is { } shardId)
            {
                var samples = EntityIds.Select(id => ShardOf(id, shardId, argument!) is { } shard ? $"{id} {shard}\n" : "");
                var region = $"{actor.Path.Name} {cell.System.Name} {ActorTree.RoleOf(actor)}";
                AgentEvent.Tell(AgentEventKind.Sharded, region, string.Concat(samples));
            }
        }
    }

    /// <returns>Null if the extractor does not take such an id, or needs the message too.</returns>
    private static string? ShardOf(string entityId, MethodInfo shardId, object extractor)
    {
        try
        {
            return (string?)shardId.Invoke(extractor, [entityId, null]);
        }
        catch (TargetInvocationException)
        {
            return null;
        }
    }
}
