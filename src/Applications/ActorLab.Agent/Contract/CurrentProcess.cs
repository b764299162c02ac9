using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace ActorLab.Agent;

/// <summary>The process, real or simulated, whose code is running.</summary>
internal static class CurrentProcess
{
    /// <summary>A simulation replaces it, to end only the simulated process.</summary>
    public static Action Killer { get; set; } = () => Process.GetCurrentProcess().Kill();

    [DoesNotReturn]
    public static void Kill()
    {
        Killer();
        throw new UnreachableException();
    }
}
