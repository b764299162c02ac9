using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The lessons on Akka.Cluster, which run on the built-in application.</summary>
public static class AkkaCourse
{
    /// <summary>The first word of their <c>run:</c>. The others are settings.</summary>
    public const string Name = "akka";

    public static Seq<Lesson> Lessons { get; } = Lesson.Embedded(
        typeof(AkkaCourse), "akka-actors", "akka-joining", "akka-gossip", "akka-failure-detector", "akka-split-brain", "akka-singletons",
        "akka-sharding", "akka-persistence", "akka-distributed-data", "akka-rolling-update");
}
