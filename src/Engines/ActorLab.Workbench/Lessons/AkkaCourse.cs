using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The lessons that run on the built-in bank, and how such a lesson begins on any host.</summary>
internal static class AkkaCourse
{
    /// <summary>The first word of their <c>run:</c>. The others are settings.</summary>
    public const string Name = "akka";

    /// <summary>For subscriptions to reach all members of a new cluster, which no command shows.</summary>
    public static readonly TimeSpan SpreadTime = TimeSpan.FromSeconds(4);

    public static Seq<Lesson> Lessons { get; } = Lesson.Embedded(
        typeof(AkkaCourse), "akka-actors", "akka-joining", "akka-gossip", "akka-failure-detector", "akka-split-brain", "akka-singletons",
        "akka-sharding", "akka-persistence", "akka-distributed-data", "akka-rolling-update");

    /// <summary>As <c>bank configure</c> takes them.</summary>
    public static string SettingsOf(LessonPlan plan) => string.Join(' ', plan.Run.Skip(1));

    public static string ConfigureLine(LessonPlan plan) => $"bank configure \"{SettingsOf(plan)}\"";
}
