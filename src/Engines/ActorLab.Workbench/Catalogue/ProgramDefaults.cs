using System.Reflection;

namespace ActorLab.Lab;

/// <summary>
/// Only for released members that take no algorithms, such as <c>SimulationRequest.Build()</c>: they mean those of the running program,
/// which the assembly <c>lab</c> knows. It lies above this one and may not be loaded yet, so it is asked by name. Everything else gets an
/// <see cref="AlgorithmSet"/> as an argument, and an architecture test holds it to that.
/// </summary>
internal static class ProgramDefaults
{
    public static AlgorithmSet Algorithms => field ??= Read<AlgorithmSet>("Known");

    /// <summary>A static property of <c>AlgorithmIndex</c>.</summary>
    public static T Read<T>(string property) => (T)Type.GetType("ActorLab.Lab.AlgorithmIndex, lab", throwOnError: true)!
        .GetProperty(property, BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)!
        .GetValue(null, BindingFlags.DoNotWrapExceptions, null, null, null)!;
}
