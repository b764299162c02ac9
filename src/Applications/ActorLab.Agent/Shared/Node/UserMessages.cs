using System.Collections.Immutable;
using System.Reflection;

namespace ActorLab.Agent;

/// <summary>Tells the user's messages from Akka's own. Safe for any thread.</summary>
internal static class UserMessages
{
    private static ImmutableDictionary<Type, PropertyInfo?> _envelopes = ImmutableDictionary<Type, PropertyInfo?>.Empty;

    /// <returns>The user's message, out of the envelopes of remoting, selections, sharding and timers; null if it is none.</returns>
    public static object? Within(object? message) => IsOfAkka(message) ? Within(ContentOf(message!)) : message;

    /// <returns>What is directly inside one of those envelopes; null for any other message.</returns>
    public static object? ContentOf(object message)
    {
        var type = message.GetType();
        if (!IsOfAkka(message))
        {
            return null;
        }

        if (type.FullName == AkkaInternals.RemoteMessage.TypeName)
        {
            return AkkaInternals.RemoteMessage.Get<object>(message);
        }

        return ImmutableInterlocked.GetOrAdd(ref _envelopes, type, ContentProperty)?.GetValue(message);
    }

    /// <summary>These are public, but most are in packages that the agent does not refer to.</summary>
    private static PropertyInfo? ContentProperty(Type type) => type.Name is "Send" or "ActorSelectionMessage" or "ShardingEnvelope"
        or "ScheduledTellMsg" or "ScheduledTellMsgNoInfluenceReceiveTimeout" or "TimerMsg" or "TimerMsgNotInfluenceReceiveTimeout"
        ? type.GetProperty("Message")
        : null;

    private static bool IsOfAkka(object? message) => message is Akka.Done or Akka.NotUsed || Exceptions.IsOfAkka(message?.GetType());
}
