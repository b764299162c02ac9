using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Where the commands of a lesson run: in a lab of real processes, or in the playground.</summary>
public interface ILessonHost
{
    /// <summary>The console commands that it knows.</summary>
    PaletteSet Palettes { get; }

    /// <summary>False if its time is simulated. A slow machine then takes longer, and sees the same.</summary>
    bool HasRealTime { get; }

    /// <summary>Runs a command of the console, or one of the program <c>lab</c>.</summary>
    /// <returns>Its output, and then its exit code.</returns>
    Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped);

    /// <summary>Lets the nodes work for a while.</summary>
    Task Wait(TimeSpan time, CancellationToken stopped);
}
