using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>A message in a mailbox, a stash or a buffer. It is known again by its identity.</summary>
/// <param name="message">As it was told.</param>
/// <param name="content">The same out of Akka's envelopes.</param>
/// <param name="hop">That has brought it.</param>
/// <param name="receiver">Who has it.</param>
public sealed class PostedMessage(object message, object content, Hop hop, WatchedActor receiver)
{
    public object Message => message;

    public object Content => content;

    public Hop Hop => hop;

    public WatchedActor Receiver => receiver;
}

/// <summary>What a <see cref="MessageRecorder"/> keeps about a living actor.</summary>
public sealed class WatchedActor(ActorPlace place, IActorRef self)
{
    public ActorPlace Place => place;

    public IActorRef Self => self;

    public PlaceKind Kind { get; } = place.Kind;

    /// <summary>Whether it is the actor of remoting that delivers what has arrived.</summary>
    public bool IsReader { get; } = place is { Kind: PlaceKind.Plumbing, Type: "EndpointReader" };

    /// <summary>Null until it has started, or has taken a message.</summary>
    public ActorCell? Cell { get; set; }

    /// <summary>Null where the host does not see it start.</summary>
    public ActorBase? Instance { get; set; }

    public bool HasStarted { get; set; }

    public bool HasStopped { get; set; }

    /// <summary>The oldest first.</summary>
    public FrontList<PostedMessage> Mailbox { get; } = [];

    /// <summary>The oldest first. A message stays here until it is taken again.</summary>
    public FrontList<PostedMessage> Stash => field ??= [];

    /// <summary>The program's messages that an actor of Akka's has taken, and has not handed on.</summary>
    public List<PostedMessage> Kept => field ??= [];

    /// <summary>Null between messages, and for one that was not recorded.</summary>
    public PostedMessage? InHand { get; set; }

    /// <summary>Whether it is within a handler, as opposed to its constructor or its supervision.</summary>
    public bool IsHandling { get; set; }

    public bool IsAwaiting { get; set; }

    public bool HasHandedOn { get; set; }

    /// <summary>How the present turn ends, unless its handler simply returns.</summary>
    public (HopEvent What, string? Text)? Outcome { get; set; }

    /// <summary>Of the exception that it has last thrown; null if that has not passed through the program's code.</summary>
    public ThrowSite? ThrownAt { get; set; }

    /// <summary>A clause on the restart that is about to happen; null if no reason is known.</summary>
    public string? WhyRestarts { get; set; }

    /// <summary>The same for a stop.</summary>
    public string? WhyStops { get; set; }

    /// <summary>The last one that it has handled, or at which it has thrown.</summary>
    public Hop? LastHop { get; set; }

    /// <summary>The first method of the program's in this turn; null until one has begun.</summary>
    public CodeLine? Handler { get; set; }

    /// <summary>The newest is last.</summary>
    public List<string?> Behaviours => field ??= [];

    public string? Behaviour => Behaviours.Count == 0 ? null : Behaviours[^1];

    /// <summary>Null until it persists or recovers.</summary>
    public JournalTraffic? Journal { get; set; }

    /// <summary>Of a stream: as they were last recorded.</summary>
    public StreamStage[] Stages { get; set; } = [];

    /// <returns>Null for a message that was not recorded.</returns>
    public PostedMessage? Take(object message) => Mailbox.First?.Message == message ? Mailbox.RemoveFirst() : TakeOutOfTurn(message);

    /// <summary>A stashed message may come back without its envelope.</summary>
    private PostedMessage? TakeOutOfTurn(object message)
    {
        if (Stash.First is { } oldest && IsBack(oldest))
        {
            return Stash.RemoveFirst();
        }

        return Mailbox.Count + Stash.Count == 0 ? null : Mailbox.Remove(posted => posted.Message == message) ?? Stash.Remove(IsBack);

        bool IsBack(PostedMessage stashed) => stashed.Message == message || stashed.Content == message;
    }
}
