namespace ActorLab.Agent;

/// <summary>The names of the judges whose evidence an agent finds by itself.</summary>
public static class AgentJudges
{
    public const string AkkasActors = "Akka's Actors Keep Running";
    public const string Serialization = "Serialization";
    public const string RestartLoops = "No Loop of Restarts";

    /// <summary>These two stand before a claim's own name.</summary>
    public const string Always = "Always ", Sometimes = "Sometimes ";
}
