namespace ActorLab.Lab;

/// <summary>The pictures of the runs that a lesson makes in this process.</summary>
internal interface ILessonStage
{
    /// <summary>Commands add to it as they run.</summary>
    Reel Reel { get; }

    /// <summary>Adds the shot that a step begins with. It changes no run.</summary>
    /// <returns>False if the step has no pictures here.</returns>
    bool Introduce(LessonStep step);
}
