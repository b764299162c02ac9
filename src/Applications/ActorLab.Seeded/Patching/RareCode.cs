using Mono.Cecil;

namespace ActorLab.Seeded;

/// <summary>
/// Keeps the precompiler off the parts of .NET's core library that a simulated program seldom calls. It would compile each vector type for
/// every kind of number. A marked method is still inlined, and is compiled when it is first called.
/// </summary>
internal static class RareCode
{
    private const string Mark = "System.Runtime.BypassReadyToRunAttribute";

    /// <summary>Prefixes of the full names of types.</summary>
    private static readonly string[] Types =
    [
        "System.Runtime.Intrinsics.", "System.Numerics.Vector", "System.Numerics.Matrix", "System.Numerics.Quaternion",
        "System.Numerics.Plane", "System.Numerics.Decimal", "System.Numerics.BFloat16", "System.Half", "System.Int128", "System.UInt128",
        "System.Runtime.InteropServices.NFloat", "System.TupleExtensions", "System.CodeDom.",
    ];

    /// <summary>Does nothing on a .NET that lacks the attribute.</summary>
    public static void MarkIn(ModuleDefinition core)
    {
        if (core.GetType(Mark)?.Methods.FirstOrDefault(method => method.IsConstructor && !method.HasParameters) is not { } constructor)
        {
            return;
        }

        var rare = core.GetTypes().Where(type => Types.Any(prefix => type.FullName.StartsWith(prefix, StringComparison.Ordinal)));
        foreach (var method in rare.SelectMany(type => type.Methods).Where(method => method.HasBody))
        {
            method.CustomAttributes.Add(new CustomAttribute(constructor));
        }
    }
}
