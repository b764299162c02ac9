using System.Reflection;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>What a <see cref="MessageRecorder"/> has to know about a class of messages. It is worked out once.</summary>
internal sealed class MessageClass
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public MessageClass(Type type, IRecordedHost host)
    {
        var generic = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
        var isPromise = generic == typeof(FutureActorRef<>) || generic == typeof(WatchedPromise<>) || generic == typeof(RecordedPromise<>);
        Promised = isPromise ? type.GenericTypeArguments[0] : null;
        IsOfLab = type.Assembly == typeof(MessageClass).Assembly;
        IsOfProgram = host.IsOfProgram(type.Assembly);
        IsOfDotNet = !IsOfProgram && type.Namespace?.StartsWith("System", StringComparison.Ordinal) == true;
        if (IsOfProgram || !Exceptions.IsOfAkka(type))
        {
            return;
        }

        IsOfAkka = true;
        IsRemoteSend = type.FullName == AkkaInternals.RemoteMessage.TypeName;
        IsOfPersistence = type.Namespace == "Akka.Persistence";
        IsOfReplicator = type.Namespace == "Akka.DistributedData";
        IsTimer = type.Name.StartsWith("ScheduledTellMsg", StringComparison.Ordinal) || type == typeof(ReceiveTimeout);
        IsNoise = typeof(LogEvent).IsAssignableFrom(type) || typeof(AllDeadLetters).IsAssignableFrom(type)
            || typeof(IActorTelemetryEvent).IsAssignableFrom(type) || type.Namespace == "Akka.Event"
            || type.Namespace?.StartsWith("Akka.Streams", StringComparison.Ordinal) == true;
        for (var owner = type; owner is not null && Content is null; owner = owner.BaseType)
        {
            Content = owner.GetField("<Message>k__BackingField", Declared);
        }
    }

    /// <summary>Of the reference that waits for the answer to an <c>Ask</c>: the type that it expects.</summary>
    public Type? Promised { get; }

    public bool IsOfLab { get; }

    public bool IsOfProgram { get; }

    /// <summary>Such as a text or a number.</summary>
    public bool IsOfDotNet { get; }

    public bool IsOfAkka { get; }

    /// <summary>Whether it is the envelope in which remoting queues a message.</summary>
    public bool IsRemoteSend { get; }

    public bool IsOfPersistence { get; }

    public bool IsOfReplicator { get; }

    public bool IsTimer { get; }

    /// <summary>Whether it is a line of the log, a notice about another message, or a signal within a stream.</summary>
    public bool IsNoise { get; }

    /// <summary>Of one of Akka's envelopes: the field with the message in it.</summary>
    public FieldInfo? Content { get; }

    /// <returns>Null if it is no envelope. Most have Akka's interface, which is quicker than their field.</returns>
    public object? ContentOf(object message) =>
        Content is null ? null : message is IWrappedMessage wrapped ? wrapped.Message : Content.GetValue(message);
}
