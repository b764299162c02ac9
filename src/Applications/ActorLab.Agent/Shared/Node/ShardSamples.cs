using System.Reflection;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Asks a new shard region's message extractor for the shards of a few entity ids, so that the lab can compare the nodes. Regions that
/// disagree may start an entity twice, pass its messages around for ever, or work by luck, so watching the entities is not enough.
/// </summary>
public static class ShardSamples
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
        if (ShardIdOf(actor) is { } shardOf)
        {
            var samples = EntityIds.Select(id => shardOf(id) is { } shard ? $"{id} {shard}\n" : "");
            var region = $"{actor.Path.Name} {((ActorRefWithCell)actor).Underlying.System.Name} {ActorTree.RoleOf(actor)}";
            AgentEvent.Tell(AgentEventKind.Sharded, region, string.Concat(samples));
        }
    }

    /// <summary>How a region that hosts entities finds the shard of an entity id; null for any other actor.</summary>
    public static Func<string, string?>? ShardIdOf(IActorRef actor)
    {
        foreach (var argument in ActorTree.IsHostingRegion(actor) ? ((ActorRefWithCell)actor).Underlying.Props.Arguments : [])
        {
            var extractor = argument?.GetType().GetInterface("IMessageExtractor");
            if (extractor?.GetMethod("ShardId", [typeof(string), typeof(object)]) is { } shardId)
            {
                return entityId => ShardOf(entityId, shardId, argument!);
            }
        }

        return null;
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
