using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary><c>live</c> for an application, which is judged by what its agents report.</summary>
internal sealed class AppLivePalette(AgentReports reports, LiveLab live) : LivePalette(live)
{
    public Palette Palette => new("live", "The live page: its link and its verdict.",
    [
        Link,
        Close,
        Plan,
        Actor,
        new Command("verdict", "Judges the application so far. Fails if an entity or singleton has lived on two nodes.")
        {
            Example = "live verdict",
            Handler = Handlers.AtOnce(c => Show(c, [AppFrame.VerdictOf(reports, TraceRing.Now)])),
        },
    ]);
}
