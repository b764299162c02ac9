using System.Globalization;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;

namespace ActorLab.Agent;

/// <summary>Tells a run's <see cref="Trail"/> which actor each mailbox belongs to, and it and a report which messages are sent.</summary>
internal static class TrailNotes
{
    private const int MaxLetters = 40;

    public static void Introduce(Trail trail, ActorCell cell)
    {
        if (cell.Mailbox is { } mailbox && !trail.Knows(mailbox))
        {
            trail.Introduce(mailbox, NameOf(cell), () => cell.NumberOfMessages);
            MarkBody(IsUsers(cell));
        }
    }

    public static void Send(Trail trail, ActorCell to, Envelope envelope)
    {
        Introduce(trail, to);
        var isUsers = IsProbe(to) || IsUsers(to);
        MarkBody(isUsers);
        var report = isUsers ? SimulationEntry.Channel.OnLocalMessage : null;
        if (!trail.RecordsTrace && report is null)
        {
            return;
        }

        // A test's own thread counts as its test actor, which is the sender of what it tells.
        var running = InternalCurrentActorCellKeeper.Current is { } cell && !IsProbe(cell) ? cell : null;
        var handled = running?.CurrentMessage is { } message ? TextOf(message) : null;
        var from = envelope.Message is Terminated ended ? ended.ActorRef : running?.Self;
        if (running is not null && handled is null && running.Self.Equals(to.Parent) && !running.Self.Equals(envelope.Sender))
        {
            // A parent passes on what was sent to its child before that had started.
            handled = $"the start of {NameOf(to)}";
            from = null;
        }

        report?.Invoke(from?.Path.Name, to.Self.Path.Name, envelope.Message);
        if (trail.RecordsTrace)
        {
            trail.Sends(
                new Delivery(TextOf(envelope.Message), from is null ? null : NameOf(from.Path), NameOf(to), isUsers),
                running is null ? null : (NameOf(running), handled));
        }
    }

    private static bool IsProbe(ActorCell cell) => cell.Props.Type?.Name == "InternalTestActor";

    private static bool IsUsers(ActorCell cell) => cell.Self.Path.Elements is ["user", _, ..];

    private static void MarkBody(bool isUsers)
    {
        if (isUsers && World.Current.Scheduler is FirstComeScheduler scheduler)
        {
            scheduler.MarkBody();
        }
    }

    private static string NameOf(ActorCell cell) => IsProbe(cell) ? $"the probe {cell.Self.Path.Name}" : NameOf(cell.Self.Path);

    private static string NameOf(ActorPath path) => path.ToStringWithoutAddress();

    /// <summary>No <c>ToString</c> of the user's is called, because it could change the run.</summary>
    private static string TextOf(object message) => message switch
    {
        ActorSelectionMessage selection => TextOf(selection.Message),
        string text => text.Length > MaxLetters ? $"\"{text[..MaxLetters]}...\"" : $"\"{text}\"",
        int or long or bool => Convert.ToString(message, CultureInfo.InvariantCulture)!,
        _ => ObjectText.NameOf(message.GetType()),
    };
}
