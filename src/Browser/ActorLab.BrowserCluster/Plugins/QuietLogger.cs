using Akka.Event;

namespace ActorLab.BrowserCluster;

/// <summary>Akka's own logger sets the console's colour, which throws in a browser.</summary>
internal sealed class QuietLogger : MinimalLogger
{
    protected override void Log(object message)
    {
        // The inspector shows the log.
    }
}
