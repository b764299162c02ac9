using System.Reflection;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The version of the lab's packages, which can be replaced on disk while a lab runs.</summary>
public static class LabVersion
{
    private static readonly Assembly Own = typeof(LabVersion).Assembly;

    /// <summary>The version that this process runs.</summary>
    public static string Running { get; } = Own.GetName().Version!.ToString(3);

    /// <summary>The version and the code of the algorithms. Machines must agree on both, or a seed would mean different runs.</summary>
    public static string WithBuild(AlgorithmSet algorithms) => $"{Running} (build {algorithms.SimulatorBuild})";

    /// <summary>A new node would run what is on disk now, and nodes of different versions may misread each other's messages.</summary>
    /// <exception cref="CommandFailed">The installed lab is gone or has another version.</exception>
    public static void RequireInstalled() => RequireInstalled(Own.Location);

    /// <inheritdoc cref="RequireInstalled()"/>
    public static void RequireInstalled(string library)
    {
        var installed = VersionOf(library);
        if (installed != Running)
        {
            throw new CommandFailed(
                $"This lab runs ActorLab {Running}, which has since been {(installed is null ? "updated or uninstalled" : $"replaced by {installed}")}: "
                + "end the lab and start it again, so that all nodes run one version.");
        }
    }

    private static string? VersionOf(string library)
    {
        try
        {
            return AssemblyName.GetAssemblyName(library).Version?.ToString(3);
        }
        catch (Exception e) when (e is IOException or BadImageFormatException)
        {
            return null;
        }
    }
}
