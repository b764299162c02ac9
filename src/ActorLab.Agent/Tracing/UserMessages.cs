using System.Reflection;

namespace ActorLab.Agent;

/// <summary>Tells the user's messages from Akka's own, for a picture.</summary>
internal static class UserMessages
{
    private static readonly Dictionary<Type, PropertyInfo?> Envelopes = [];

    /// <returns>The user's message, out of the envelopes of remoting, selections, sharding and timers; null if it is none.</returns>
    public static object? Within(object? message)
    {
        if (message?.GetType() is not { } type || type.Namespace?.StartsWith("Akka", StringComparison.Ordinal) != true)
        {
            return message;
        }

        if (type.FullName == AkkaInternals.RemoteMessage.TypeName)
        {
            return Within(AkkaInternals.RemoteMessage.Get<object>(message));
        }

        // These are public, but most are in packages that the agent does not refer to.
        if (!Envelopes.TryGetValue(type, out var inner))
        {
            inner = Envelopes[type] = type.Name is "Send" or "ActorSelectionMessage" or "ShardingEnvelope"
                or "ScheduledTellMsg" or "ScheduledTellMsgNoInfluenceReceiveTimeout" or "TimerMsg" or "TimerMsgNotInfluenceReceiveTimeout"
                ? type.GetProperty("Message")
                : null;
        }

        return Within(inner?.GetValue(message));
    }
}
