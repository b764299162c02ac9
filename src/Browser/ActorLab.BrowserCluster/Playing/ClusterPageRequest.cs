using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The requests that only Akka's engine answers. <see cref="PageRequest"/> has the others.</summary>
public static class ClusterPageRequest
{
    public sealed record NextMessage : FrameRequest;

    public sealed record PreviousMessage : FrameRequest;

    /// <summary>Goes to a line that a search has found.</summary>
    public sealed record GoToStep(int Moment = 0, int? Step = null) : FrameRequest;

    /// <summary>Goes to a step of the request that is followed.</summary>
    public sealed record GoInTrail(int Step = 0) : FrameRequest;

    public sealed record Search(string Words, WantedSteps Show) : EngineRequest;

    /// <summary>Asks which keys of a text of settings take effect.</summary>
    public sealed record Settings(string? Hocon = null) : EngineRequest;

    public sealed record Report : EngineRequest;
}
