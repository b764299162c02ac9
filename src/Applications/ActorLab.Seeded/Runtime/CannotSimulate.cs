using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>The simulation cannot be done here. The message is a sentence for the user.</summary>
public sealed class CannotSimulate(string sentence) : Exception(sentence)
{
    /// <summary>Whether the program has crashed the real process, as it would its own.</summary>
    public bool IsCrashOfProgram { get; init; }

    public static CannotSimulate Without(string member) => new(
        $"{RuntimeInformation.FrameworkDescription} lacks {member}, which the simulation relies on: "
        + "use a newer ActorLab, or lab test --app, which needs no hooks.");
}
