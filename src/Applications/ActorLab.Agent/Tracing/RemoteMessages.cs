using ActorLab.Seeded;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Follows messages from one process to another. What arrives is a new object, so only its looks tell which one it is.</summary>
/// <param name="log">Has the messages that are under way.</param>
/// <param name="nameOf">Names the node at an address.</param>
internal sealed class RemoteMessages(ActLog log, Func<Address, string> nameOf)
{
    /// <summary>Of two messages that look the same, one that left longer ago than this is taken for the lost one.</summary>
    private static readonly TimeSpan UsualTrip = TimeSpan.FromSeconds(1);

    /// <param name="sending">Its act.</param>
    /// <param name="message">Unwrapped.</param>
    /// <param name="sender">Null for none.</param>
    /// <param name="to">On another node.</param>
    /// <param name="mayBeMissed">Whether the story says so if it does not arrive.</param>
    public void Leaves(Act sending, object message, IActorRef? sender, IActorRef to, bool mayBeMissed)
    {
        var (node, peer) = (World.Current.Process.Name, nameOf(to.Path.Address));
        sending.LeftFor = peer;
        if (mayBeMissed)
        {
            sending.Fate = () => $"it left {node} for {peer}, and never arrived";
        }

        TracedMessages.Keep(log.InFlight, (sending, message.GetType().Name, SenderOf(sender), $"{peer} {PathOf(to)}"));
    }

    /// <param name="message">Unwrapped.</param>
    /// <param name="sender">Null for none.</param>
    /// <param name="to">On this node.</param>
    /// <param name="isUsers">Whether it is a message of the user's. A serializer may give it another type.</param>
    /// <returns>Its sending; null if that was not traced.</returns>
    public Act? Arrives(object message, IActorRef? sender, IActorRef to, bool isUsers)
    {
        var here = $"{World.Current.Process.Name} ";
        var (type, from, recipient) = (message.GetType().Name, SenderOf(sender), here + PathOf(to));
        var alike = log.InFlight.FindAll(one => one.Type == type && one.Sender == from
            && (isUsers || from.Length > 0 || one.Recipient == recipient));
        if (alike.Count == 0 && (isUsers || TracedMessages.IsPromise(to)))
        {
            alike = log.InFlight.FindAll(one => one.Sender == from && one.Recipient == recipient);
        }

        if (alike.Count == 0)
        {
            return null;
        }

        var text = alike.Count > 1 ? ObjectText.Of(message) : null;
        var found = alike.OrderByDescending(one => one.Recipient == recipient)
            .ThenByDescending(one => one.Recipient.StartsWith(here, StringComparison.Ordinal))
            .ThenByDescending(one => one.Sending.Text == text)
            .ThenByDescending(one => World.Current.Now - one.Sending.At < UsualTrip).First();
        log.InFlight.RemoveAt(log.InFlight.FindIndex(one => one.Sending == found.Sending && one.Recipient == found.Recipient));
        foreach (var (twin, _, _, _) in alike.Where(one => one.Recipient == found.Recipient && one.Sending.Text == found.Sending.Text))
        {
            if (twin.Fate is not null)
            {
                twin.Fate = () => $"it left for {here.TrimEnd()}, where fewer messages like it arrived than were sent";
            }
        }

        return found.Sending;
    }

    private static string PathOf(IActorRef? actor) =>
        actor?.Path.ToStringWithoutAddress() is { } path and not ("/deadLetters" or "/Nobody") ? path : "";

    /// <summary>Each node numbers its questions from the start, so their paths alone do not tell them apart.</summary>
    private string SenderOf(IActorRef? sender)
    {
        var path = PathOf(sender);
        if (!path.StartsWith("/temp/", StringComparison.Ordinal))
        {
            return path;
        }

        var address = sender!.Path.Address;
        return (address.HasLocalScope ? World.Current.Process.Name : nameOf(address).Split('.')[0]) + path;
    }
}
