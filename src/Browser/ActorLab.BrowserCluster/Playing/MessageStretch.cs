using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserCluster;

/// <summary>The part of the record that leads to one moment. Its steps and actors go when the page forgets it.</summary>
public sealed class MessageStretch(MessageStep[] steps, ActorsState after, AkkaLogLine[] printed)
{
    public MessageStep[] Steps { get; private set; } = steps;

    /// <summary>Null once it is forgotten.</summary>
    public ActorsState? After { get; private set; } = after;

    /// <summary>What the program has printed or logged.</summary>
    public AkkaLogLine[] Printed { get; private set; } = printed;

    public void ForgetSteps()
    {
        Steps = [];
        After = null;
    }

    public void ForgetPrinted() => Printed = [];
}
