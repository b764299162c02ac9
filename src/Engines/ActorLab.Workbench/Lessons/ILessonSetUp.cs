using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>What a lesson needs to know of the lab in which it runs.</summary>
public interface ILessonSetUp
{
    /// <exception cref="BadInput">The lesson has a command, a scenario, a model or a node that its lab does not know.</exception>
    void RequireKnown(LessonPlan plan, PaletteSet palettes);

    /// <returns>A sentence if what the lesson says would not be true in this lab; otherwise null.</returns>
    string? WhyNot(LessonPlan plan, bool hasNodes);

    /// <summary>The step that brings the lab into the state that the lesson begins with; null if there is nothing to do.</summary>
    LessonStep? StepFor(LessonPlan plan);
}
