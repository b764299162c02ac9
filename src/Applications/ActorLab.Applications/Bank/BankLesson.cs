using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>How a lesson of the <see cref="AkkaCourse"/> begins on any host.</summary>
public static class BankLesson
{
    /// <summary>For subscriptions to reach all members of a new cluster, which no command shows.</summary>
    public static readonly TimeSpan SpreadTime = TimeSpan.FromSeconds(4);

    /// <summary>As <c>bank configure</c> takes them.</summary>
    public static string SettingsOf(LessonPlan plan) => string.Join(' ', plan.Run.Skip(1));

    public static string ConfigureLine(LessonPlan plan) => $"bank configure \"{SettingsOf(plan)}\"";
}
