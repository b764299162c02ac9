using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace ActorLab.Agent;

/// <summary>The process, real or simulated, whose code is running.</summary>
public static class CurrentProcess
{
    /// <summary>A simulation replaces it, to end only the simulated process.</summary>
    public static Action Killer { get; set; } = () => Process.GetCurrentProcess().Kill();

    /// <summary>Whether an assembly was built from the user's code, and is no package. Each host of nodes sets it.</summary>
    public static Func<Assembly, bool> IsOfProgram { get; set; } = _ => false;

    [DoesNotReturn]
    public static void Kill()
    {
        Killer();
        throw new UnreachableException();
    }
}
