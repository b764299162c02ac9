namespace ActorLab.Workbench;

/// <summary>The pictures of the runs that a lesson makes in this process.</summary>
public interface ILessonStage
{
    /// <summary>Commands add to it as they run.</summary>
    Reel Reel { get; }

    /// <summary>Adds the shot that a step begins with. It changes no run.</summary>
    /// <returns>False if the step has no pictures here.</returns>
    bool Introduce(LessonStep step);

    /// <summary>Adds a shot of the present moment, with what the reader can do there towards the step's goal.</summary>
    void Pose(LessonState state);

    /// <summary>Until it is called with null, the checker keeps to its run, and to the steps that this state's goal allows.</summary>
    void Confine(LessonState? state);

    /// <returns>What brings the step's run back to the present moment; null if it cannot go back.</returns>
    Action? Bookmark(LessonStep step);

    /// <returns>Null if only the solution's own commands can tell the way to the goal.</returns>
    GoalOutlook? Ponder(LessonState state);
}
