using System.Reflection;

namespace ActorLab.Agent;

/// <summary>Tells the user's messages from Akka's own, for a picture.</summary>
internal static class UserMessages
{
    private static readonly Dictionary<Type, PropertyInfo?> Envelopes = [];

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

        // These are public, but most are in packages that the agent does not refer to.
        if (!Envelopes.TryGetValue(type, out var inner))
        {
            inner = Envelopes[type] = type.Name is "Send" or "ActorSelectionMessage" or "ShardingEnvelope"
                or "ScheduledTellMsg" or "ScheduledTellMsgNoInfluenceReceiveTimeout" or "TimerMsg" or "TimerMsgNotInfluenceReceiveTimeout"
                ? type.GetProperty("Message")
                : null;
        }

        return inner?.GetValue(message);
    }

    private static bool IsOfAkka(object? message) => message?.GetType().Namespace?.StartsWith("Akka", StringComparison.Ordinal) == true;
}
