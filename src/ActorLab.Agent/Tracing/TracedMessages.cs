using ActorLab.Seeded;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Follows the user's messages through one process: past regions, shards and proxies, which hand on the same object, and to other nodes.
/// It keeps lists, because a hash code would be a draw of the run's dice.
/// </summary>
internal sealed class TracedMessages(ActLog log)
{
    private const int MaxKept = 2_000;

    private readonly List<(object Message, IActorRef To, Act Sending, bool IsTaken)> _told = [];
    private readonly List<(IActorRef Promise, Act Question)> _asked = [];

    /// <summary>Null until a message has been told.</summary>
    public (object Message, Act Sending)? LastSent { get; private set; }

    /// <summary>Whether it is the reference that <c>Ask</c> makes for the answer.</summary>
    public static bool IsPromise(IActorRef? actor) => actor?.Path.Parent?.Name == "temp";

    /// <summary>The user's message out of Akka's envelopes, or else Akka's own.</summary>
    public static object Unwrap(object message) => UserMessages.Within(message)
        ?? (message.GetType().Name.StartsWith("ScheduledTellMsg", StringComparison.Ordinal)
            ? ObjectText.FieldsOf(message).First().Value!
            : message);

    public void Asks(IActorRef promise, Act question) => Keep(_asked, (promise, question));

    /// <returns>Null unless the user's code has asked with this promise.</returns>
    public Act? QuestionOf(IActorRef promise) => _asked.FindLast(one => ReferenceEquals(one.Promise, promise)).Question;

    /// <returns>Null if no code of the user's has sent it.</returns>
    public Act? SendingOf(object message) => _told.FindLast(one => ReferenceEquals(one.Message, message)).Sending;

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

    /// <summary>The sending of what has come from another node. It is a new object, so only its looks tell.</summary>
    public Act? Arrives(object message, IActorRef? sender, IActorRef to)
    {
        var (type, from, recipient) = (message.GetType().Name, PathOf(sender), PathOf(to));
        var alike = log.InFlight.FindAll(one => one.Type == type && one.Sender == from);
        var text = alike.Count > 1 ? ObjectText.Of(message) : null;
        var found = alike.OrderByDescending(one => one.Recipient == recipient).ThenByDescending(one => one.Sending.Text == text)
            .FirstOrDefault();
        log.InFlight.RemoveAll(one => one.Sending == found.Sending);
        return found.Sending;
    }

    /// <summary>The message is told to its next actor, which may be its last.</summary>
    public void Passes(Act sending, object message, IActorRef? sender, IActorRef to, Func<Address, string> nameOf)
    {
        var node = World.Current.Process.Name;
        LastSent = (message, sending);
        if (to is IInternalActorRef { IsLocal: false })
        {
            var peer = nameOf(to.Path.Address);
            sending.Fate = () => $"it left {node} for {peer}, and never arrived";
            Keep(log.InFlight, (sending, message.GetType().Name, PathOf(sender), PathOf(to)));
        }
        else if (QuestionOf(to) is { } question)
        {
            sending.Fate = null;
            World.Current.Cause = log.Add(
                new Act(ActKind.Receive, sending.Text) { Actor = question.Actor, Cause = sending, Question = question });
        }
        else
        {
            var fate = IsPromise(to) || (sending.IsAnswer && to.Path.Name == "deadLetters")
                ? "nobody was waiting for it any more"
                : $"it got no further than {TracedActor.NameOf(to)} on {node}";

            // Akka's own actors handle Akka's own messages where no probe sees it.
            sending.Fate = sending.IsQuestion || sending.IsAnswer || UserMessages.Within(message) is not null ? () => fate : null;
            Keep(_told, (message, to, sending, false));
        }
    }

    private static string PathOf(IActorRef? actor) =>
        actor?.Path.ToStringWithoutAddress() is { } path and not ("/deadLetters" or "/Nobody") ? path : "";

    private static void Keep<T>(List<T> list, T item)
    {
        list.RemoveRange(0, list.Count < MaxKept ? 0 : MaxKept / 2);
        list.Add(item);
    }
}
