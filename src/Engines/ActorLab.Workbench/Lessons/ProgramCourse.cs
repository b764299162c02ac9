using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The lessons that run small Akka.NET programs. Only the playground can hold their messages, so they run only there.</summary>
public static class ProgramCourse
{
    /// <summary>Their <c>run:</c>, and the palette of their commands.</summary>
    public const string Name = "program";

    public static Seq<Lesson> Lessons { get; } = Lesson.Embedded(typeof(ProgramCourse), "retries", "overload", "akka-patterns");

    /// <exception cref="BadInput">The text does not have those words.</exception>
    public static string Edit(string text, string old, string replacement) => text.Contains(old, StringComparison.Ordinal)
        ? text.Replace(old, replacement, StringComparison.Ordinal)
        : throw new BadInput($"The program does not contain \"{old}\".");
}
