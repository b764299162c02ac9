using ActorLab.Seeded;
using Akka.Actor;
using Akka.Routing;

namespace ActorLab.Agent;

/// <summary>One of the user's actors in a traced process, and the message that it is handling.</summary>
internal sealed class TracedActor(ActorCell cell, ActLog log)
{
    /// <summary>What its handler's act will be, if a handler runs. A stashed or ignored message has none.</summary>
    private Arrival? _arrival;

    public ActorCell Cell => cell;

    /// <summary>Such as <c>Basket basket-1</c>.</summary>
    public string Name { get; } = NameOf(cell.Self);

    /// <summary>The cause of what it does now; null between messages.</summary>
    public Act? Turn { get; private set; }

    /// <summary>Null until it persists or recovers.</summary>
    public TracedEvents? Events { get; set; }

    public bool HasStopped { get; private set; }

    /// <summary>Its class and its name, unless they are the same. A router is known by its kind, such as <c>RoundRobinPool</c>.</summary>
    public static string NameOf(IActorRef actor)
    {
        var name = Uri.UnescapeDataString(actor.Path.Name);
        var props = (actor as ActorRefWithCell)?.Underlying.Props;
        var type = props?.RouterConfig is { } router and not NoRouter ? router.GetType() : props?.Type;
        return type is null || type == typeof(ActorBase) ? name // Akka forgets the class of an actor that has stopped
            : type.Name.Equals(name, StringComparison.OrdinalIgnoreCase) ? type.Name
            : $"{ObjectText.NameOf(type)} {name}";
    }

    /// <summary>A message is taken from its mailbox.</summary>
    public void Takes(string message, Act? sending) => Arrives(new(ActKind.Receive, message, null, sending));

    /// <summary>The same, for the journal's answer to a write.</summary>
    public void TakesConfirmation(ActDetail answer, Act write) => Arrives(new(ActKind.Confirmation, "", answer, write));

    /// <summary>The same, for a message that is Akka's business.</summary>
    public void TakesOther() => Arrives(null);

    /// <summary>Akka puts the message aside, and no handler has seen it.</summary>
    /// <param name="clause">Says what became of it, if the actor never takes it again.</param>
    public void Skips(Func<string> clause) => _arrival?.Cause?.Fate = clause;

    /// <param name="handler">Null if Akka handles the message itself.</param>
    /// <returns>Whether this is the start of its turn.</returns>
    public bool Handles(SourceLine? handler)
    {
        if (_arrival is not var (kind, text, detail, cause))
        {
            return false;
        }

        _arrival = null;
        cause?.Fate = null;
        World.Current.Cause = Turn = log.Add(new Act(kind, text) { Actor = Name, Source = handler, Cause = cause, Detail = detail });
        return true;
    }

    public Act Does(ActKind kind, string text, SourceLine? source) =>
        log.Add(new Act(kind, text) { Actor = Name, Source = source, Cause = Turn });

    /// <summary>Its start, recovery, failure or end. Those are told for every actor that takes part, whatever caused them.</summary>
    public void Lives(ActDetail detail, SourceLine? source = null) =>
        log.Add(new Act(ActKind.Life, "") { Actor = Name, Source = source, Detail = detail });

    public void Stops()
    {
        HasStopped = true;
        Lives(new ActDetail.Stopped());
    }

    private void Arrives(Arrival? arrival)
    {
        _arrival = arrival;
        Turn = null;
    }

    private sealed record Arrival(ActKind Kind, string Text, ActDetail? Detail, Act? Cause);
}
