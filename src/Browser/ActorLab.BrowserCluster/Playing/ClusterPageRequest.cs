using System.Text.Json.Nodes;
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

    /// <summary>Takes the moves of a branch from the start of the run, and shows its end.</summary>
    public sealed record Restore(List<string> Moves) : FrameRequest;

    public sealed record Search(string Words, WantedSteps Show) : EngineRequest;

    /// <summary>Asks which keys of a text of settings take effect.</summary>
    public sealed record Settings(string? Hocon = null) : EngineRequest;

    public sealed record Report : EngineRequest;

    /// <summary>Prepares "Find a bug", from the start of the run or from the moment that is shown.</summary>
    public sealed record PlanSearch(bool FromHere = false) : EngineRequest;

    /// <summary>Tries one seed of such a search, in an engine that has no open run.</summary>
    public sealed record TrySeed(JsonObject Setup, SearchPlan Plan, int Seed, bool Shrinks = false) : EngineRequest;
}
