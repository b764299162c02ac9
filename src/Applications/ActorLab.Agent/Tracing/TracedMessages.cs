using ActorLab.Seeded;
using Akka.Actor;
using Akka.Routing;

namespace ActorLab.Agent;

/// <summary>
/// Follows the user's messages through one process: past routers, regions, shards and proxies, which hand on the same object. A message
/// has a <see cref="Act.Fate"/> only while there is evidence that it is stuck. It keeps lists, because a hash code would be a draw of
/// the run's dice.
/// </summary>
/// <param name="remote">Takes over what leaves the process.</param>
/// <param name="log">Gets the receipts of answers.</param>
/// <param name="isUsers">Whether a type is of the user's own projects.</param>
internal sealed class TracedMessages(RemoteMessages remote, ActLog log, Func<Type, bool> isUsers)
{
    private const int MaxKept = 2_000, MaxUnwrapped = 100;

    /// <summary>These only hand messages on, so one that they have not handed on is in their buffer, or dropped.</summary>
    private static readonly string[] Carriers = ["ShardRegion", "Shard", "ClusterSingletonProxy"];

    private readonly List<(object Message, IActorRef To, Act Sending, bool IsTaken)> _told = [];
    private readonly List<(IActorRef Promise, Act Question)> _asked = [];

    /// <summary>What each of the <see cref="Carriers"/> is dealing with.</summary>
    private readonly List<(ActorCell Carrier, Act Sending)> _inHand = [];

    /// <summary>The message that a router is about to tell a routee.</summary>
    private object? _routed;

    /// <summary>Null until a message has been told.</summary>
    public (object Message, Act Sending)? LastSent { get; private set; }

    /// <summary>Whether it is the reference that <c>Ask</c> makes for the answer.</summary>
    public static bool IsPromise(IActorRef? actor) => actor?.Path.Parent?.Name == "temp";

    public static void Keep<T>(List<T> list, T item)
    {
        list.RemoveRange(0, list.Count < MaxKept ? 0 : MaxKept / 2);
        list.Add(item);
    }

    /// <summary>The message out of Akka's envelopes. It may be one of Akka's own.</summary>
    public static object Unwrap(object message) => message switch
    {
        RouterEnvelope { Message: { } inner } => Unwrap(inner),
        _ when UserMessages.ContentOf(message) is { } inner => Unwrap(inner),
        _ when message.GetType().Name.StartsWith("ScheduledTellMsg", StringComparison.Ordinal) =>
            ObjectText.FieldsOf(message).First().Value!,
        _ => message,
    };

    /// <summary>Whether an unwrapped message is not Akka's own. The user's namespace may begin with Akka too.</summary>
    public bool IsUsers(object message) => UserMessages.Within(message) is not null || isUsers(message.GetType());

    public void Asks(IActorRef promise, Act question) => Keep(_asked, (promise, question));

    /// <returns>Null unless the user's code has asked with this promise.</returns>
    public Act? QuestionOf(IActorRef promise) => _asked.FindLast(one => ReferenceEquals(one.Promise, promise)).Question;

    /// <returns>Null if no code of the user's has sent it.</returns>
    public Act? SendingOf(object message) => _told.FindLast(one => ReferenceEquals(one.Message, message)).Sending;

    /// <summary>
    /// A router has no mailbox: it tells its routees on the thread of the code that has told it. The stack does not show that, because
    /// optimized code drops the router's frames.
    /// </summary>
    public void Routes(object message) => _routed = Unwrap(message);

    /// <summary>The sending of a message that is being told, if it is a router that tells it; otherwise null.</summary>
    public Act? TakeRouted(object message)
    {
        if (!ReferenceEquals(_routed, message))
        {
            return null;
        }

        _routed = null;
        return SendingOf(message);
    }

    /// <summary>The sending of an answer that has last gone to a promise of Akka's, such as a router's; otherwise null.</summary>
    public Act? Relayed(object message) =>
        _told.FindLast(one => ReferenceEquals(one.Message, message)) is var last && IsPromise(last.To) ? last.Sending : null;

    /// <summary>The sending of what one of Akka's actors hands on. An extractor may have taken it out of the user's envelope.</summary>
    public Act? HandedOn(ActorCell by, object message) => SendingOf(message)
        ?? _inHand.Find(one => one.Carrier == by).Sending
        ?? _told.TakeLast(IsCarrier(by) ? MaxUnwrapped : 0)
            .LastOrDefault(one => ObjectText.FieldsOf(one.Message).Any(field => ReferenceEquals(field.Value, message))).Sending;

    /// <summary>The sending of what an actor takes from its mailbox. It takes a stashed message again.</summary>
    public Act? Take(object message, IActorRef by)
    {
        var place = _told.FindIndex(one => !one.IsTaken && ReferenceEquals(one.Message, message) && one.To.Path.Uid == by.Path.Uid);
        if (place < 0)
        {
            return SendingOf(message);
        }

        _told[place] = _told[place] with { IsTaken = true };
        return _told[place].Sending;
    }

    /// <summary>An actor of Akka or of a package takes a message. No probe sees what it does with that.</summary>
    public void TakenByLibrary(ActorCell cell, Envelope envelope)
    {
        _inHand.RemoveAll(one => one.Carrier == cell);
        var message = Unwrap(envelope.Message);
        var place = !IsUsers(message) && !IsPromise(envelope.Sender) ? -1
            : _told.FindLastIndex(one => ReferenceEquals(one.Message, message));
        if (place < 0 || _told[place].To.Path.Uid != cell.Self.Path.Uid)
        {
            return;
        }

        if (IsCarrier(cell))
        {
            Keep(_inHand, (cell, _told[place].Sending));
        }
        else
        {
            _told[place].Sending.Fate = null;
        }
    }

    /// <summary>The message is told to its next actor, which may be its last.</summary>
    public void Passes(Act sending, object message, IActorRef? sender, IActorRef to)
    {
        LastSent = (message, sending);
        sending.Fate = null;

        // Akka's own actors handle Akka's own messages where no probe sees it.
        var isFollowed = sending.IsQuestion || sending.IsAnswer || IsUsers(message);
        if (to is IInternalActorRef { IsLocal: false })
        {
            remote.Leaves(sending, message, sender, to, mayBeMissed: isFollowed);
        }
        else if (QuestionOf(to) is { } question)
        {
            question.Fate = null;
            World.Current.Cause = log.Add(
                new Act(ActKind.Receive, sending.Text) { Actor = question.Actor, Cause = sending, Question = question });
        }
        else
        {
            if (isFollowed && FateAt(to, sending) is { } fate)
            {
                sending.Fate = () => fate;
            }

            Keep(_told, (message, to, sending, false));
        }
    }

    private static bool IsCarrier(ActorCell cell) => Carriers.Contains(cell.Props.Type?.Name);

    /// <returns>What to say if nothing more is heard of it; null if that would prove nothing.</returns>
    private static string? FateAt(IActorRef to, Act sending) => to switch
    {
        EmptyLocalActorRef when sending.IsAnswer => "nobody was waiting for it any more",
        ActorRefWithCell or EmptyLocalActorRef => $"it got no further than {TracedActor.NameOf(to)} on {World.Current.Process.Name}",
        _ => null, // a promise, a stage of a stream, or another reference that deals with it at once
    };
}
