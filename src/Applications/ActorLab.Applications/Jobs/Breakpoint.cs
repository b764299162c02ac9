using System.Text.Json.Serialization;

namespace ActorLab.Applications;

/// <summary>What interrupts a run. Times count from the start of its storm or test.</summary>
[JsonDerivedType(typeof(Stop), "stop")]
[JsonDerivedType(typeof(Fork), "fork")]
[JsonDerivedType(typeof(Debug), "debug")]
public abstract record Breakpoint
{
    /// <summary>The run ends, and its sentence says what the nodes are doing.</summary>
    /// <param name="At">When it ends.</param>
    /// <param name="Question">A route that each node is asked then; null for none.</param>
    public sealed record Stop(TimeSpan At, string? Question = null) : Breakpoint;

    /// <summary>The run goes on with the random numbers of another seed.</summary>
    public sealed record Fork(TimeSpan At, long Seed) : Breakpoint;

    /// <summary>The worker waits for a debugger before the run.</summary>
    /// <param name="At">When the run breaks into the debugger; null for never.</param>
    public sealed record Debug(TimeSpan? At) : Breakpoint;
}
